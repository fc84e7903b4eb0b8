import { AuthError } from '../errors.js';
import type { Access, AuthContent, Identity, Key, Permission } from '../types.js';

interface NaiveUser {
  readonly name: string;
  readonly noPassword: boolean;
  hash: string;
  roles: string[];
}

interface NaiveRole {
  readonly name: string;
  permissions: Permission[];
}

/** Access to a single key. */
interface Right {
  readonly access: Access;
  readonly key: Key;
}

/**
 * The reference model of `AuthState`: lists that are searched completely, and a small set of keys that are checked one by one.
 */
export class NaiveAuth {
  /** All possible keys. */
  readonly #keys: readonly Key[];
  enabled = false;
  revision = 1;
  #users: NaiveUser[] = [];
  #roles: NaiveRole[] = [];

  constructor(keys: readonly Key[]) {
    this.#keys = keys;
  }

  enable(): void {
    if (this.enabled) return;
    if (!this.#users.some(({ name }) => name === 'root')) throw authError('ROOT_USER_MISSING');
    if (!this.#isRoot('root')) throw authError('ROOT_ROLE_MISSING');
    this.enabled = true;
  }

  disable(): void {
    if (this.enabled) this.revision++;
    this.enabled = false;
  }

  addUser(name: string, credential: { passwordHash?: string; noPassword?: boolean }): void {
    if (name === '') throw authError('USER_EMPTY');
    if (this.#users.some((user) => user.name === name)) throw authError('USER_EXISTS');
    const { passwordHash = '', noPassword = false } = credential;
    this.#users.push({ name, hash: passwordHash, noPassword, roles: [] });
    this.revision++;
  }

  deleteUser(name: string): void {
    if (this.enabled && name === 'root') throw authError('INVALID_MANAGEMENT');
    this.#user(name);
    this.#users = this.#users.filter((user) => user.name !== name);
    this.revision++;
  }

  changePassword(name: string, passwordHash: string): void {
    const user = this.#user(name);
    if (!user.noPassword) user.hash = passwordHash;
    this.revision++;
  }

  grantRole(userName: string, roleName: string): void {
    const user = this.#user(userName);
    if (roleName !== 'root') this.#role(roleName);
    if (user.roles.includes(roleName)) return;
    user.roles.push(roleName);
    this.revision++;
  }

  revokeRole(userName: string, roleName: string): void {
    if (this.enabled && userName === 'root' && roleName === 'root') throw authError('INVALID_MANAGEMENT');
    const user = this.#user(userName);
    if (!user.roles.includes(roleName)) throw authError('ROLE_NOT_GRANTED');
    user.roles = user.roles.filter((role) => role !== roleName);
    this.revision++;
  }

  addRole(name: string): void {
    if (name === '') throw authError('ROLE_EMPTY');
    if (this.#roles.some((role) => role.name === name)) throw authError('ROLE_EXISTS');
    this.#roles.push({ name, permissions: [] });
    this.revision++;
  }

  deleteRole(name: string): void {
    if (this.enabled && name === 'root') throw authError('INVALID_MANAGEMENT');
    this.#role(name);
    this.#roles = this.#roles.filter((role) => role.name !== name);
    for (const user of this.#users) user.roles = user.roles.filter((role) => role !== name);
    this.revision++;
  }

  grantPermission(roleName: string, permission: Permission): void {
    if (permission.key === '' || (permission.rangeEnd > '\0' && permission.rangeEnd <= permission.key)) {
      throw authError('INVALID_MANAGEMENT');
    }
    const role = this.#role(roleName);
    role.permissions = role.permissions.filter((one) => !isSame(one, permission));
    role.permissions.push(permission);
    this.revision++;
  }

  revokePermission(roleName: string, pair: Pick<Permission, 'key' | 'rangeEnd'>): void {
    const role = this.#role(roleName);
    if (!role.permissions.some((one) => isSame(one, pair))) throw authError('PERMISSION_NOT_GRANTED');
    role.permissions = role.permissions.filter((one) => !isSame(one, pair));
    this.revision++;
  }

  /** Checks each possible key from `start` up to `end`. */
  checkPermission(identity: Identity | undefined, access: Access, range: { start: Key; end: Key | null }): void {
    if (!this.enabled) return;
    this.#mustBeKnown(identity);
    const { user } = identity!;
    if (this.#isRoot(user)) return;
    const rights = this.#rightsOf(user);
    for (const key of this.#keys) {
      if (key < range.start || (range.end !== null && key >= range.end)) continue;
      if (!rights.some((right) => right.access === access && right.key === key)) throw authError('DENIED');
    }
  }

  checkAdmin(identity: Identity | undefined): void {
    if (!this.enabled) return;
    if (identity === undefined || identity.user === '') throw authError('ANONYMOUS');
    this.#user(identity!.user);
    if (!this.#isRoot(identity!.user)) throw authError('DENIED');
  }

  /** Roles, users and permissions in no particular order. */
  content(): AuthContent {
    const users = this.#users.map(({ name, hash, noPassword, roles }) => ({
      name,
      passwordHash: hash,
      noPassword,
      roles,
    }));
    return { enabled: this.enabled, revision: this.revision, users, roles: this.#roles };
  }

  #mustBeKnown(identity: Identity | undefined): void {
    if (identity === undefined || identity.user === '') throw authError('ANONYMOUS');
    if (identity.revision < this.revision) throw authError('OLD_REVISION');
  }

  #rightsOf(userName: string): readonly Right[] {
    const rights: Right[] = [];
    const roles = this.#users.find(({ name }) => name === userName)?.roles ?? [];
    for (const { name, permissions } of this.#roles) {
      if (!roles.includes(name)) continue;
      for (const { type, key: start, rangeEnd } of permissions) {
        for (const key of this.#keys) {
          const isIn = rangeEnd === '' ? key === start : key >= start && (rangeEnd === '\0' || key < rangeEnd);
          if (!isIn) continue;
          if (type !== 'write') rights.push({ access: 'read', key });
          if (type !== 'read') rights.push({ access: 'write', key });
        }
      }
    }
    return rights;
  }

  #isRoot(userName: string): boolean {
    return this.#users.some(({ name, roles }) => name === userName && roles.includes('root'));
  }

  #user(name: string): NaiveUser {
    const user = this.#users.find((one) => one.name === name);
    if (user === undefined) throw authError('USER_NOT_FOUND');
    return user;
  }

  #role(name: string): NaiveRole {
    const role = this.#roles.find((one) => one.name === name);
    if (role === undefined) throw authError('ROLE_NOT_FOUND');
    return role;
  }
}

function isSame(a: Pick<Permission, 'key' | 'rangeEnd'>, b: Pick<Permission, 'key' | 'rangeEnd'>): boolean {
  return a.key === b.key && a.rangeEnd === b.rangeEnd;
}

function authError(code: AuthError['code']): AuthError {
  return new AuthError(code, 'refused by the reference model');
}
