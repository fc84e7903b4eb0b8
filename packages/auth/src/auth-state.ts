import { assert, checkOptionNames, synchronous } from '@kontiki/std';
import {
  type Credential,
  checkHash,
  checkPermissionFields,
  checkRange,
  checkText,
  type HashOptions,
  passwordOf,
} from './check-arguments.js';
import { AuthError } from './errors.js';
import { KeyRanges, rangeOf } from './key-ranges.js';
import { compareNames } from './names.js';
import { type AuthStore, noStore } from './store.js';
import type { Access, AuthContent, Identity, KeyRange, Permission, Role, User } from './types.js';

/** The name of the administrator, which must exist before auth is enabled, and of the role with all permissions. */
export const ROOT = 'root';

/** The keys to which a role gives each access. */
type Rights = Readonly<Record<Access, KeyRanges>>;

/** The rights of each role of a user. Their union would be a copy for every user. */
interface UserRights extends Readonly<Record<Access, readonly KeyRanges[]>> {
  readonly isRoot: boolean;
}

/** See {@link AuthState.onChange}. */
type Concerns = (user: string) => boolean;

const EVERYONE: Concerns = () => true;

/**
 * Users, roles and permissions, with the semantics of etcd. Deterministic: the same calls in the same order result in the same state
 * on all members.
 *
 * Invariants: every change increments `revision`, after which callers must authenticate again; all roles of a user exist, except for
 * `root`; while auth is enabled, the user `root` exists and has the role `root`.
 */
export class AuthState {
  #enabled = false;
  #revision = 1;
  #users = new Map<string, User>();
  #roles = new Map<string, Role>();
  /** Cache, cleared with every change. */
  readonly #rights = new Map<string, UserRights>();
  /** Cache. A role is replaced when it changes. */
  readonly #roleRights = new WeakMap<Role, Rights>();
  readonly #store: AuthStore;
  /** The revision at which a user was created or got its password. For restored users, it is an upper bound. */
  readonly #credentialRevisions = new Map<string, number>();
  readonly #listeners = new Set<(concerns: Concerns) => void>();
  /** The users and roles that the current change has saved or removed. */
  #touched = { users: new Set<string>(), roles: new Set<string>() };

  /** @param store receives every change; its content is passed to {@link restore} at the next start */
  constructor(store: AuthStore = noStore) {
    this.#store = store;
  }

  get enabled(): boolean {
    return this.#enabled;
  }

  /** Starts at 1. */
  get revision(): number {
    return this.#revision;
  }

  /** No effect if auth is already enabled. @throws AuthError ROOT_USER_MISSING, ROOT_ROLE_MISSING */
  enable(): void {
    if (this.#enabled) return;
    const root = this.#users.get(ROOT);
    if (root === undefined) throw new AuthError('ROOT_USER_MISSING', 'there is no user root');
    if (!isRoot(root)) throw new AuthError('ROOT_ROLE_MISSING', 'the user root does not have the role root');
    this.#enabled = true;
    synchronous(this.#store.saveState(true, this.#revision), 'AuthStore.saveState');
    this.#notify(EVERYONE);
  }

  disable(): void {
    if (!this.#enabled) return;
    this.#enabled = false;
    this.#changed(EVERYONE);
  }

  find(name: string): User | undefined {
    return this.#users.get(name);
  }

  /** @throws AuthError USER_NOT_FOUND */
  user(name: string): User {
    const user = this.#users.get(name);
    if (user === undefined) throw new AuthError('USER_NOT_FOUND', `there is no user ${name}`);
    return user;
  }

  /** Sorted by name. */
  users(): readonly User[] {
    return sortedByName(this.#users);
  }

  /** @throws AuthError USER_EMPTY, USER_EXISTS */
  addUser(name: string, credential: Credential): void {
    checkText(name, 'the name of a user');
    if (name === '') throw new AuthError('USER_EMPTY', 'a user needs a name');
    if (this.#users.has(name)) throw new AuthError('USER_EXISTS', `the user ${name} already exists`);
    this.#saveUser({ name, ...passwordOf(credential), roles: [] });
    this.#credentialRevisions.set(name, this.#revision + 1);
    this.#changed();
  }

  /** @throws AuthError INVALID_MANAGEMENT, USER_NOT_FOUND */
  deleteUser(name: string): void {
    if (this.#enabled && name === ROOT) throw new AuthError('INVALID_MANAGEMENT', 'the user root is needed');
    this.user(name);
    this.#users.delete(name);
    this.#touched.users.add(name);
    synchronous(this.#store.removeUser(name), 'AuthStore.removeUser');
    this.#changed();
  }

  /** Takes the result of `Passwords.hash`. A user with `noPassword` gets no password. @throws AuthError USER_NOT_FOUND */
  changePassword(name: string, passwordHash: string, options: HashOptions = {}): void {
    const user = this.user(name);
    checkOptionNames('changePassword', options, { anyFormat: true });
    checkHash(passwordHash, options);
    this.#saveUser({ ...user, passwordHash: user.noPassword ? '' : passwordHash });
    this.#credentialRevisions.set(name, this.#revision + 1);
    this.#changed();
  }

  /** No effect if the user already has the role. @throws AuthError USER_NOT_FOUND, ROLE_NOT_FOUND */
  grantRole(userName: string, roleName: string): void {
    const user = this.user(userName);
    if (roleName !== ROOT) this.role(roleName);
    if (user.roles.includes(roleName)) return;
    this.#saveUser({ ...user, roles: [...user.roles, roleName].sort(compareNames) });
    this.#changed();
  }

  /** @throws AuthError INVALID_MANAGEMENT, USER_NOT_FOUND, ROLE_NOT_GRANTED */
  revokeRole(userName: string, roleName: string): void {
    if (this.#enabled && userName === ROOT && roleName === ROOT) {
      throw new AuthError('INVALID_MANAGEMENT', 'the user root needs the role root');
    }
    const user = this.user(userName);
    if (!user.roles.includes(roleName)) {
      throw new AuthError('ROLE_NOT_GRANTED', `the user ${userName} does not have the role ${roleName}`);
    }
    this.#saveUser(withoutRole(user, roleName));
    this.#changed();
  }

  /** @throws AuthError ROLE_NOT_FOUND */
  role(name: string): Role {
    const role = this.#roles.get(name);
    if (role === undefined) throw new AuthError('ROLE_NOT_FOUND', `there is no role ${name}`);
    return role;
  }

  /** Sorted by name. */
  roles(): readonly Role[] {
    return sortedByName(this.#roles);
  }

  /** In no particular order, and therefore faster than {@link roles}. */
  roleNames(): Iterable<string> {
    return this.#roles.keys();
  }

  /** @throws AuthError ROLE_EMPTY, ROLE_EXISTS */
  addRole(name: string): void {
    checkText(name, 'the name of a role');
    if (name === '') throw new AuthError('ROLE_EMPTY', 'a role needs a name');
    if (this.#roles.has(name)) throw new AuthError('ROLE_EXISTS', `the role ${name} already exists`);
    this.#saveRole({ name, permissions: [] });
    this.#changed();
  }

  /** Deletes a role and revokes it from all users. @throws AuthError INVALID_MANAGEMENT, ROLE_NOT_FOUND */
  deleteRole(name: string): void {
    if (this.#enabled && name === ROOT) throw new AuthError('INVALID_MANAGEMENT', 'the role root is needed');
    this.role(name);
    this.#roles.delete(name);
    synchronous(this.#store.removeRole(name), 'AuthStore.removeRole');
    for (const user of this.#users.values()) {
      if (user.roles.includes(name)) this.#saveUser(withoutRole(user, name));
    }
    this.#changed();
  }

  /**
   * Grants a permission, which replaces one with the same `key` and `rangeEnd`.
   * @throws AuthError INVALID_MANAGEMENT (the range is empty), ROLE_NOT_FOUND
   */
  grantPermission(roleName: string, permission: Permission): void {
    checkPermissionFields(permission);
    if (!namesKeys(permission)) throw new AuthError('INVALID_MANAGEMENT', 'the permission contains no key');
    const role = this.role(roleName);
    const permissions = role.permissions.filter((one) => !isSamePair(one, permission));
    // After others with the same key: these are in the order in which they were granted.
    const next = permissions.findIndex(({ key }) => key > permission.key);
    const index = next < 0 ? permissions.length : next;
    this.#saveRole({ ...role, permissions: permissions.toSpliced(index, 0, permission) });
    this.#changed();
  }

  /** @throws AuthError ROLE_NOT_FOUND, PERMISSION_NOT_GRANTED */
  revokePermission(roleName: string, pair: Pick<Permission, 'key' | 'rangeEnd'>): void {
    const role = this.role(roleName);
    const permissions = role.permissions.filter((one) => !isSamePair(one, pair));
    if (permissions.length === role.permissions.length) {
      throw new AuthError('PERMISSION_NOT_GRANTED', `the role ${roleName} does not have this permission`);
    }
    this.#saveRole({ ...role, permissions });
    this.#changed();
  }

  /**
   * Checks that the user has access to every key of the range. Does nothing while auth is disabled.
   * @throws AuthError ANONYMOUS, OLD_REVISION, DENIED
   */
  checkPermission(identity: Identity | undefined, access: Access, range: KeyRange): void {
    if (!this.#enabled) return;
    checkRange(range);
    this.checkRevision(identity);
    const rights = this.#rights.get(identity!.user) ?? this.#collectRights(identity!.user);
    if (rights !== undefined && (rights.isRoot || KeyRanges.cover(rights[access], range))) return;
    throw new AuthError('DENIED', `the user ${identity!.user} has no ${access} permission for this range`);
  }

  /**
   * Checks that the user has the role `root`, regardless of the revision of its authentication. Does nothing while auth is disabled.
   * To refuse a signed token from before a password change, also call {@link checkSession} when the request arrives.
   * @throws AuthError ANONYMOUS, USER_NOT_FOUND, DENIED
   */
  checkAdmin(identity: Identity | undefined): void {
    if (!this.#enabled) return;
    if (!isRoot(this.user(nameOf(identity)))) throw new AuthError('DENIED', 'this requires the role root');
  }

  /**
   * Checks that users and roles have not changed since the authentication. Does nothing while auth is disabled.
   * @throws AuthError ANONYMOUS, OLD_REVISION
   */
  checkRevision(identity: Identity | undefined): void {
    if (!this.#enabled) return;
    nameOf(identity);
    const { revision } = identity!;
    if (revision >= this.#revision) return;
    throw new AuthError(
      'OLD_REVISION',
      `authenticated at revision ${revision}, but the current one is ${this.#revision}`,
    );
  }

  /**
   * Checks that the credentials of a long-lived session, such as a stream, are still valid. Unlike {@link checkRevision} it ignores
   * changes of other users and of roles. After {@link restore}, it also refuses older identities for which it cannot rule out such a
   * change. Members can therefore disagree, so never call it while applying a replicated request.
   * @throws AuthError ANONYMOUS, INVALID_TOKEN (the user was deleted, created again or has a new password)
   */
  checkSession(identity: Identity | undefined): void {
    if (!this.#enabled) return;
    const user = nameOf(identity);
    if (this.#users.has(user) && identity!.revision >= (this.#credentialRevisions.get(user) ?? 0)) return;
    throw new AuthError('INVALID_TOKEN', `the credentials of the user ${user} are no longer valid`);
  }

  /** Like {@link checkPermission} for a long-lived session. @throws AuthError as {@link checkSession}, and DENIED */
  checkSessionPermission(identity: Identity | undefined, access: Access, range: KeyRange): void {
    if (!this.#enabled) return;
    this.checkSession(identity);
    this.checkPermission({ user: identity!.user, revision: this.#revision }, access, range);
  }

  /**
   * Calls `listener` synchronously after every change. During the call, its argument tells whether the change may have
   * altered the credentials or the permissions of a user.
   * @returns removes the listener
   */
  onChange(listener: (concerns: (user: string) => boolean) => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  content(): AuthContent {
    return { enabled: this.#enabled, revision: this.#revision, users: this.users(), roles: this.roles() };
  }

  /** Replaces the whole state. */
  restore({ enabled, revision, users, roles }: AuthContent): void {
    assert(revision > 0, 'an auth revision must be at least 1');
    const before = this.#users;
    const hasMissedChanges = revision !== this.#revision;
    this.#enabled = enabled;
    this.#revision = revision;
    this.#users = new Map(users.map((user) => [user.name, user]));
    this.#roles = new Map(roles.map((role) => [role.name, role]));
    for (const { name, passwordHash } of users) {
      // Without a salted hash, nothing shows whether the user was deleted and created again.
      const isUncertain = passwordHash === '' && hasMissedChanges;
      if (isUncertain || before.get(name)?.passwordHash !== passwordHash) this.#credentialRevisions.set(name, revision);
    }
    this.#rights.clear();
    this.#notify(EVERYONE);
  }

  /** Fills the cache. @returns undefined for an unknown user */
  #collectRights(userName: string): UserRights | undefined {
    const user = this.#users.get(userName);
    if (user === undefined) return undefined;
    const all = user.roles.flatMap((name) => this.#roles.get(name) ?? []).map((role) => this.#rightsOf(role));
    const rights = { isRoot: isRoot(user), read: all.map(({ read }) => read), write: all.map(({ write }) => write) };
    this.#rights.set(userName, rights);
    return rights;
  }

  #rightsOf(role: Role): Rights {
    const to = (access: Access): KeyRanges =>
      new KeyRanges(role.permissions.filter(({ type }) => type === access || type === 'readwrite').map(rangeOf));
    const rights = this.#roleRights.get(role) ?? { read: to('read'), write: to('write') };
    this.#roleRights.set(role, rights);
    return rights;
  }

  #saveUser(user: User): void {
    this.#users.set(user.name, user);
    this.#touched.users.add(user.name);
    synchronous(this.#store.saveUser(user), 'AuthStore.saveUser');
  }

  #saveRole(role: Role): void {
    this.#roles.set(role.name, role);
    this.#touched.roles.add(role.name);
    synchronous(this.#store.saveRole(role), 'AuthStore.saveRole');
  }

  #notify(concerns: Concerns): void {
    for (const listener of this.#listeners) listener(concerns);
  }

  /** A deleted role concerns the users that had it, and those were saved. */
  #takeConcerns(): Concerns {
    const { users, roles } = this.#touched;
    this.#touched = { users: new Set(), roles: new Set() };
    return (name) => users.has(name) || (this.#users.get(name)?.roles.some((role) => roles.has(role)) ?? false);
  }

  #changed(concerns: Concerns = this.#takeConcerns()): void {
    this.#revision++;
    this.#rights.clear();
    synchronous(this.#store.saveState(this.#enabled, this.#revision), 'AuthStore.saveState');
    this.#notify(concerns);
  }
}

/** @throws AuthError ANONYMOUS */
function nameOf(identity: Identity | undefined): string {
  if (identity === undefined || identity.user === '')
    throw new AuthError('ANONYMOUS', 'the caller is not authenticated');
  return identity.user;
}

function isRoot(user: User): boolean {
  return user.roles.includes(ROOT);
}

function withoutRole(user: User, name: string): User {
  return { ...user, roles: user.roles.filter((role) => role !== name) };
}

function isSamePair(a: Pick<Permission, 'key' | 'rangeEnd'>, b: Pick<Permission, 'key' | 'rangeEnd'>): boolean {
  return a.key === b.key && a.rangeEnd === b.rangeEnd;
}

function namesKeys(permission: Permission): boolean {
  const { start, end } = rangeOf(permission);
  return start !== '' && (end === null || start < end);
}

function sortedByName<T>(named: ReadonlyMap<string, T>): readonly T[] {
  return [...named].sort(([a], [b]) => compareNames(a, b)).map(([, value]) => value);
}
