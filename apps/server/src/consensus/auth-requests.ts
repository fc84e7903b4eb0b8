/*
 * Checks of requests about users and roles, before they are proposed. etcd logs all of these fields unchecked. The
 * entries would then let the wrong people in, stop a member, or have different effects on etcd and on Kontiki.
 */
import { RpcError } from '@kontiki/daemon/grpc';
import { auth, errors } from '@kontiki/proto';
import type { Request } from '@kontiki/rules';

/** A name is a key of etcd's database, and a longer key crashes etcd. */
const MAX_NAME_BYTES = 32_768;

const BCRYPT_HASH = /^\$2[aby]\$(\d\d)\$[./A-Za-z0-9]{53}$/;
const MIN_COST = 4;
/** All logins of a member share one thread. A check at this cost takes seconds, and each step doubles that. */
const MAX_COST = 16;

/** @throws RpcError InvalidArgument */
export function checkAuthRequest(request: Request): void {
  const { authUserAdd, authRoleAdd, authUserChangePassword: change, authRoleGrantPermission } = request;
  if (Buffer.byteLength((authUserAdd ?? authRoleAdd)?.name ?? '') > MAX_NAME_BYTES) {
    throw invalid(`the name of a user or role is too long: use at most ${MAX_NAME_BYTES} bytes`);
  }
  if (change !== undefined && isEmptyPassword(change.password) && change.hashedPassword === '') {
    throw emptyPasswordError();
  }
  const type = authRoleGrantPermission?.perm?.permType ?? auth.Permission_Type.READ;
  if (type < auth.Permission_Type.READ || type > auth.Permission_Type.READWRITE) {
    throw invalid(`unknown permission type ${type}: use READ, WRITE or READWRITE`);
  }
}

/** bcrypt gives a password of zero bytes the same hash as the empty one. */
export function isEmptyPassword(password: string): boolean {
  return password.replaceAll('\0', '') === '';
}

export function emptyPasswordError(): RpcError {
  return invalid('the new password is empty, so anyone could log in: send a password that is not empty');
}

/**
 * Decodes the field `hashedPassword`.
 * @returns undefined if it is empty
 * @throws RpcError InvalidArgument
 */
export function givenHash(hashedPassword: string): string | undefined {
  if (hashedPassword === '') return undefined;
  const hash = Buffer.from(hashedPassword, 'base64').toString('latin1');
  const cost = Number(BCRYPT_HASH.exec(hash)?.[1]);
  // Node skips invalid characters when it decodes.
  if (btoa(hash) === hashedPassword && cost >= MIN_COST && cost <= MAX_COST) return hash;
  throw invalid(
    `hashedPassword is invalid: send a password, or the base64 of a bcrypt hash with a cost from ${MIN_COST} to ${MAX_COST}`,
  );
}

function invalid(message: string): RpcError {
  return new RpcError(errors.GrpcCode.InvalidArgument, message);
}
