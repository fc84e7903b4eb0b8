/*
 * Log lines about logins, users and roles with etcd's messages, because alerts search for them. etcd writes those about changes on every
 * member; here the member that received the request writes them, and who sent it.
 */
import { AuthError, type Identity } from '@kontiki/auth';
import { auth, type rpc } from '@kontiki/proto';
import type { Request } from '@kontiki/rules';
import type { LogFields, Logger } from '@kontiki/std';

/** A name that does not exist can have any length. */
const MAX_NAME_LENGTH = 100;

/** Logs a login with a wrong name or password. Other errors are not the client's. */
export function logFailedLogin(
  { name }: Pick<rpc.AuthenticateRequest, 'name'>,
  peer: string,
  error: unknown,
  logger: Logger,
  userExists = false,
): void {
  if (!(error instanceof AuthError) || error.code !== 'AUTHENTICATION_FAILED') return;
  // Nothing slows repetitions down, so they are left to the `RefusalLog`, which limits its lines.
  if (error.reason === 'repeated-password') return;
  logger.warn('invalid authentication was requested', {
    user: name.slice(0, MAX_NAME_LENGTH),
    // Unlike `user`, this field is shown among the recent warnings.
    ...(userExists && { account: name.slice(0, MAX_NAME_LENGTH) }),
    'remote-addr': peer,
    error,
  });
}

/** Logs a successful change of users or roles. */
export function logManagement(request: Request, by: Identity | undefined, logger: Logger): void {
  const change = changeOf(request);
  if (change !== undefined) logger.info(change[0], { ...change[1], 'requested-by': by?.user });
}

function changeOf(request: Request): readonly [message: string, fields: LogFields] | undefined {
  const { authUserAdd, authUserDelete, authUserChangePassword, authUserGrantRole, authUserRevokeRole } = request;
  if (authUserAdd) return ['added a user', { 'user-name': authUserAdd.name }];
  if (authUserDelete) return ['deleted a user', { 'user-name': authUserDelete.name }];
  if (authUserChangePassword) return ['changed a password of a user', { 'user-name': authUserChangePassword.name }];
  if (authUserGrantRole) {
    const { user, role } = authUserGrantRole;
    return ['granted a role to a user', { 'user-name': user, 'added-role-name': role }];
  }
  if (authUserRevokeRole) {
    const { name, role } = authUserRevokeRole;
    return ['revoked a role from a user', { 'user-name': name, 'revoked-role-name': role }];
  }
  const { authRoleAdd, authRoleDelete, authRoleGrantPermission, authRoleRevokePermission } = request;
  if (authRoleAdd) return ['created a role', { 'role-name': authRoleAdd.name }];
  if (authRoleDelete) return ['deleted a role', { 'role-name': authRoleDelete.role }];
  if (authRoleGrantPermission) {
    const { name, perm } = authRoleGrantPermission;
    const type = Object.entries(auth.Permission_Type).find(([, value]) => value === perm?.permType)?.[0];
    const fields = { 'role-name': name, 'permission-name': type, key: perm?.key, 'range-end': perm?.rangeEnd };
    return ['granted/updated a permission to a user', fields];
  }
  if (authRoleRevokePermission) {
    const { role, key, rangeEnd } = authRoleRevokePermission;
    return ['revoked a permission on range', { 'role-name': role, key, 'range-end': rangeEnd }];
  }
  return undefined;
}
