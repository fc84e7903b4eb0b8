/**
 * A reference model of etcd's documented permission rules. It compares keys by prefix, and shares no code with the
 * server's own rules.
 */

/** `read a/` is every key that begins with `a/`; `read ` is every key. */
export type Need = 'no void token' | 'a login' | 'to be known' | 'to manage' | `read ${string}` | `write ${string}`;

export interface Person {
  /** The caller's credentials: none, an invalid token, or valid ones. */
  readonly shows: 'nothing' | 'a void token' | 'himself';
  /** The user does not exist. A certificate can name such a user. */
  readonly isMissing?: boolean;
  /** Permissions for whole prefixes, or the role `root`. */
  readonly rights: 'root' | readonly (`read ${string}` | `write ${string}`)[];
}

export const ANONYMOUS = '3 etcdserver: user name is empty';
export const VOID = '16 etcdserver: invalid auth token';
export const DENIED = '7 etcdserver: permission denied';
export const MISSING = '9 etcdserver: user name not found';

/** The status code and text of the rejection, or `undefined` if the call is authorized. */
export function refusalOf({ shows, isMissing = false, rights }: Person, needs: readonly Need[]): string | undefined {
  if (needs.length === 0) return undefined;
  if (shows === 'a void token') return VOID;
  if (needs.every((need) => need === 'no void token')) return undefined;
  if (shows === 'nothing') return ANONYMOUS;
  if (rights === 'root' || needs.every((need) => need === 'a login')) return undefined;
  if (isMissing) return needs.includes('to manage') ? MISSING : DENIED;
  const lacks = needs.some((need) => need !== 'to be known' && !rights.some((right) => need.startsWith(right)));
  return lacks ? DENIED : undefined;
}
