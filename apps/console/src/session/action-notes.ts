import type { Write } from '@kontiki/transfer';

/** How far an action has come. It has no value. A note that is kept has no key but those in its subject. */
export interface ActionNote {
  readonly kind: 'import' | 'delete' | 'move' | 'duplicate' | 'restore' | 'undo';
  /** A file, a folder or a key, as it is shown. */
  readonly subject: string;
  readonly done: number;
  readonly total: number;
  /** Whether its page or its login ended before it did. Then more than `done` keys may be done. */
  readonly isCut: boolean;
  /** Present if the action can be undone. */
  readonly writes?: readonly Write[] | undefined;
}

/** The `localStorage`, which outlives a tab. Browsers can forbid it, and then throw. */
export type NoteStorage = () => Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>;

const MAX_NOTES = 10;

const nameFor = (user: string): string => `kontiki.unfinished.${user}`;

/** Keeps notes for the next page of a user, with those of other tabs. */
export function keepNotes(storage: NoteStorage, user: string, notes: readonly ActionNote[]): void {
  if (notes.length === 0) return;
  try {
    storage().setItem(nameFor(user), JSON.stringify([...takeNotes(storage, user), ...notes].slice(-MAX_NOTES)));
  } catch {
    // The browser has asked before it closed the page.
  }
}

/** Removes what {@link keepNotes} has kept, and returns it. */
export function takeNotes(storage: NoteStorage, user: string): readonly ActionNote[] {
  try {
    const kept = storage().getItem(nameFor(user));
    storage().removeItem(nameFor(user));
    return JSON.parse(kept ?? '[]') as readonly ActionNote[];
  } catch {
    return [];
  }
}
