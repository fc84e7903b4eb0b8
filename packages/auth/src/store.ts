import type { Synchronous } from '@kontiki/std';
import type { Role, User } from './types.js';

/**
 * The port for persistence. Called synchronously for every change. Must write the change in the same batch as all other effects of
 * its log entry, and may throw only if the disk fails.
 */
export interface AuthStore {
  saveUser(user: User): Synchronous<void>;
  removeUser(name: string): Synchronous<void>;
  saveRole(role: Role): Synchronous<void>;
  removeRole(name: string): Synchronous<void>;
  saveState(enabled: boolean, revision: number): Synchronous<void>;
}

/** For who keeps nothing, or all at once. */
export const noStore: AuthStore = {
  saveUser() {},
  removeUser() {},
  saveRole() {},
  removeRole() {},
  saveState() {},
};
