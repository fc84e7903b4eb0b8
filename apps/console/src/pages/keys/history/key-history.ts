import { type ReadonlySignal, signal } from '@preact/signals';
import type { KeyEvent } from '../../../api/key-store.js';
import type { KeyValue } from '../../../api/range-response.js';

/** A state of the key, from its revision to that of the next one. */
export interface Version {
  readonly revision: number;
  /** `undefined`: the key was deleted. */
  readonly value: Uint8Array<ArrayBuffer> | undefined;
  /** Whether the key did not exist before. */
  readonly isCreation: boolean;
}

/** So many versions are kept at first, and so many more for each request of the user. */
export const PAGE_VERSIONS = 200;

/** The versions of one key, newest first. */
export class KeyHistory {
  readonly #versions = signal<readonly Version[]>([]);
  readonly #hasMore = signal(false);
  readonly #maxVersions: number;

  /**
   * @param oldest  the key at the oldest available revision, if it existed
   * @param maxVersions  older ones are left out
   */
  constructor(oldest: KeyValue | undefined, maxVersions: number = PAGE_VERSIONS) {
    this.#maxVersions = maxVersions;
    if (oldest !== undefined) this.add([{ type: 'put', kv: oldest }]);
  }

  get versions(): ReadonlySignal<readonly Version[]> {
    return this.#versions;
  }

  /** Whether there were more than are kept. */
  get hasMore(): ReadonlySignal<boolean> {
    return this.#hasMore;
  }

  /** @param events  in the order of their revisions; those that are known already are ignored */
  add(events: readonly KeyEvent[]): void {
    const newest = this.#versions.value[0]?.revision ?? 0;
    const added = events
      .filter(({ kv }) => kv.modRevision > newest)
      .map(
        ({ type, kv }): Version => ({
          revision: kv.modRevision,
          value: type === 'put' ? kv.value : undefined,
          isCreation: type === 'put' && kv.version === 1,
        }),
      );
    if (added.length === 0) return;
    const versions = [...added.reverse(), ...this.#versions.value];
    this.#hasMore.value ||= versions.length > this.#maxVersions;
    this.#versions.value = versions.slice(0, this.#maxVersions);
  }
}
