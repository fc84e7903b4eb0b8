import type { Permission } from '@kontiki/transfer';

export interface Login {
  readonly user: string;
  readonly token: string;
  /** `undefined` for root. They are kept because they cannot be read without a leader. */
  readonly permissions: readonly Permission[] | undefined;
}

const NAME = 'kontiki.login';
/** A reload takes less. */
const MAX_AGE_MS = 30_000;

/** The `sessionStorage` of the tab. Browsers can forbid it, and then throw. */
type TabStorage = () => Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>;

/** Keeps a login while the page is replaced. As long as a page runs, the token is in its memory only. */
export function keepLogin(storage: TabStorage, login: Login, nowMs: number): void {
  try {
    storage().setItem(NAME, JSON.stringify({ login, atMs: nowMs }));
  } catch {
    // The login then ends with the page.
  }
}

/**
 * Removes what {@link keepLogin} has kept.
 * @returns the login, but only to the reload that it was kept for: not to a tab that was closed and is opened again
 */
export function takeLogin(storage: TabStorage, isReload: boolean, nowMs: number): Login | undefined {
  try {
    const kept = storage().getItem(NAME);
    if (kept === null) return undefined;
    storage().removeItem(NAME);
    const { login, atMs } = JSON.parse(kept) as { readonly login: Login; readonly atMs: number };
    return isReload && Math.abs(nowMs - atMs) <= MAX_AGE_MS ? login : undefined;
  } catch {
    return undefined;
  }
}
