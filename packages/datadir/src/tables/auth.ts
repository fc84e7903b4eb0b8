import type { AuthContent, AuthStore, Role, User } from '@kontiki/auth';
import type { Backend } from '@kontiki/mvcc';
import { auth } from '@kontiki/proto';
import { fromProtoPermission, toProtoPermission } from '@kontiki/rules/internal';
import { viewOf } from '@kontiki/std';
import { decodeText, encodeText, TextPreservingWriter } from '../encoding/text.js';
import { TolerantReader } from '../encoding/tolerant-reader.js';

const STATE = 'auth';
const USERS = 'authUsers';
const ROLES = 'authRoles';
const ENABLED = encodeText('authEnabled');
const REVISION = encodeText('authRevision');

/** The `auth`, `authUsers` and `authRoles` tables: whether it is enabled, its revision, and an `authpb` message per name. */
export class AuthTable implements AuthStore {
  readonly #backend: Backend;

  constructor(backend: Backend) {
    this.#backend = backend;
  }

  async load(): Promise<AuthContent> {
    const enabled = this.#backend.get(STATE, ENABLED)?.[0] === 1;
    const revision = this.#backend.get(STATE, REVISION);
    const users: User[] = [];
    for await (const chunk of this.#backend.scan(USERS)) {
      for (const [, value] of chunk) users.push(toUser(auth.User.decode(new TolerantReader(value))));
    }
    const roles: Role[] = [];
    for await (const chunk of this.#backend.scan(ROLES)) {
      for (const [, value] of chunk) roles.push(toRole(auth.Role.decode(value)));
    }
    return { enabled, revision: revision === undefined ? 1 : Number(viewOf(revision).getBigUint64(0)), users, roles };
  }

  saveUser({ name, passwordHash, noPassword, roles }: User): void {
    const user = {
      name: encodeText(name),
      password: encodeText(passwordHash),
      roles: [...roles],
      options: { noPassword },
    };
    this.#backend.put(USERS, user.name, auth.User.encode(user, new TextPreservingWriter()).finish());
  }

  removeUser(name: string): void {
    this.#backend.delete(USERS, encodeText(name));
  }

  saveRole({ name, permissions }: Role): void {
    const role = { name: encodeText(name), keyPermission: permissions.map(toProtoPermission) };
    this.#backend.put(ROLES, role.name, auth.Role.encode(role).finish());
  }

  removeRole(name: string): void {
    this.#backend.delete(ROLES, encodeText(name));
  }

  saveState(enabled: boolean, revision: number): void {
    this.#backend.put(STATE, ENABLED, Uint8Array.of(enabled ? 1 : 0));
    const bytes = new Uint8Array(8);
    viewOf(bytes).setBigUint64(0, BigInt(revision));
    this.#backend.put(STATE, REVISION, bytes);
  }
}

function toUser({ name, password, roles, options }: auth.User): User {
  return {
    name: decodeText(name),
    passwordHash: decodeText(password),
    noPassword: options?.noPassword ?? false,
    roles,
  };
}

function toRole({ name, keyPermission }: auth.Role): Role {
  return { name: decodeText(name), permissions: keyPermission.map(fromProtoPermission) };
}
