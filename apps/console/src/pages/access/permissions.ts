import { endOfPrefix, type Key, type Permission } from '@kontiki/transfer';
import { ROOT } from '../../api/rights.js';

export interface Role {
  readonly name: string;
  readonly permissions: readonly Permission[];
}

export interface User {
  readonly name: string;
  readonly roles: readonly string[];
}

export function covers({ key, end }: Permission, wanted: Key): boolean {
  if (end === '') return wanted === key;
  return wanted >= key && (end === '\0' || wanted < end);
}

/** A permission with the rights that a role has for exactly the same keys. */
export function withHeld(permission: Permission, held: readonly Permission[]): Permission {
  const same = [permission, ...held.filter(({ key, end }) => key === permission.key && end === permission.end)];
  return {
    ...permission,
    canRead: same.some(({ canRead }) => canRead),
    canWrite: same.some(({ canWrite }) => canWrite),
  };
}

/** What a user may do with a key, and the roles that allow it. */
export interface Explanation {
  readonly user: string;
  readonly readRoles: readonly string[];
  readonly writeRoles: readonly string[];
}

/** Explains for each user which roles allow to read and to write a key. */
export function explainAccess(users: readonly User[], roles: readonly Role[], key: Key): readonly Explanation[] {
  const allowing = (allows: (permission: Permission) => boolean): ReadonlySet<string> =>
    new Set([
      ROOT,
      ...roles
        .filter(({ permissions }) => permissions.some((each) => allows(each) && covers(each, key)))
        .map(({ name }) => name),
    ]);
  const reading = allowing(({ canRead }) => canRead);
  const writing = allowing(({ canWrite }) => canWrite);
  return users.map(({ name, roles: granted }) => ({
    user: name,
    readRoles: granted.filter((role) => reading.has(role)),
    writeRoles: granted.filter((role) => writing.has(role)),
  }));
}

/** The keys of a permission: one key, a prefix, or a range. */
export type Scope =
  | { readonly kind: 'key' | 'prefix'; readonly key: Key }
  | { readonly kind: 'range'; readonly key: Key; readonly end: Key };

export function scopeOf({ key, end }: Permission): Scope {
  if (end === '') return { kind: 'key', key };
  // All keys are also a range from the first possible one.
  if (end === '\0' && (key === '\0' || key === '')) return { kind: 'prefix', key: '' };
  return end === endOfPrefix(key) ? { kind: 'prefix', key } : { kind: 'range', key, end };
}
