import type { Logger } from '@kontiki/std';

/** The names are those of the log, the metric and the status. */
export const TROUBLE_KINDS = ['low_space', 'corruption', 'disk_stall', 'low_memory', 'files_lost'] as const;
export type TroubleKind = (typeof TROUBLE_KINDS)[number];

const MESSAGES: Readonly<Record<TroubleKind, readonly [begun: string, ended?: string]>> = {
  low_space: ['this member is low on space', 'this member has space again'],
  corruption: ['the data of this member is corrupt', 'the data of this member is sound again'],
  low_memory: ['this member is low on memory, and refuses to grow', 'this member has memory again'],
  files_lost: ['the files of this member were deleted or replaced, and it accepts no more writes'],
  disk_stall: ['the disk of this member hangs', 'the disk of this member responds again'],
};

/**
 * What is wrong with this member alone. Unlike an alarm it is not replicated and stops no other member. The log, the
 * metrics, the health checks and the status for peers all show what is kept here.
 */
export class Trouble {
  readonly #logger: Logger;
  readonly #reasons = new Map<TroubleKind, string>();
  readonly #listeners = new Set<(kind: TroubleKind, hasBegun: boolean) => void>();

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  get any(): boolean {
    return this.#reasons.size > 0;
  }

  get kinds(): readonly TroubleKind[] {
    return TROUBLE_KINDS.filter((kind) => this.has(kind));
  }

  has(kind: TroubleKind): boolean {
    return this.#reasons.has(kind);
  }

  /** Why it began, for people; `undefined` if the member does not have this trouble. */
  reasonOf(kind: TroubleKind): string | undefined {
    return this.#reasons.get(kind);
  }

  /** Has no effect while the member has this trouble. */
  begin(kind: TroubleKind, reason: string): void {
    if (this.has(kind)) return;
    this.#reasons.set(kind, reason);
    this.#logger.error(MESSAGES[kind][0], { trouble: kind, reason });
    for (const listener of [...this.#listeners]) listener(kind, true);
  }

  /** A majority of the voters has other data than this member. */
  onContradicted(revision: number): void {
    this.begin('corruption', `a majority of the voters has other data at revision ${revision}`);
  }

  /** Has no effect unless the member has this trouble. */
  end(kind: TroubleKind): void {
    if (!this.#reasons.delete(kind)) return;
    this.#logger.info(MESSAGES[kind][1] ?? 'the trouble has ended', { trouble: kind });
    for (const listener of [...this.#listeners]) listener(kind, false);
  }

  /** Calls `listener` whenever a trouble begins or ends. */
  onChange(listener: (kind: TroubleKind, hasBegun: boolean) => void): void {
    this.#listeners.add(listener);
  }
}
