import type { RawCallOptions } from '@kontiki-tools/harness';

/** The user of the test itself, with all permissions, whatever a history does to other users. */
export const TEST_ADMIN = 'difftest';
/** Histories never change the password of root, because the test logs in with it. */
export const ROOT_PASSWORD = 'x';

const FORGED = 'abcdefghijklmnop.1';

/** The last token of each user on one server. */
export class Tokens {
  readonly #last = new Map<string, string>([['forged', FORGED]]);

  remember(person: string, token: string): void {
    this.#last.set(person, token);
  }

  /** Users without a token send none. */
  shownBy(person: string | undefined): Pick<RawCallOptions, 'metadata'> {
    const token = person === undefined ? undefined : this.#last.get(person);
    return token === undefined ? {} : { metadata: { token } };
  }

  /** Removes the tokens of the run, except for that of the test. */
  forget(): void {
    for (const person of this.#last.keys()) if (person !== TEST_ADMIN && person !== 'forged') this.#last.delete(person);
  }
}
