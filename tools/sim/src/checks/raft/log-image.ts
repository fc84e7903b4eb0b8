import type { Entry, HardState, LogIndex, Persist, RecoveredLog, SnapshotMeta, Term } from '@kontiki/raft';

/** An item in a log; a batch has several of them, in this order. */
export type LogItem =
  | { readonly kind: 'snapshot'; readonly meta: SnapshotMeta }
  | { readonly kind: 'entry'; readonly entry: Entry }
  | { readonly kind: 'hardState'; readonly hardState: HardState }
  | { readonly kind: 'compacted'; readonly meta: SnapshotMeta };

export function itemsOf({ snapshot, entries, hardState, compacted }: Persist): readonly LogItem[] {
  return [
    ...(snapshot === undefined ? [] : [{ kind: 'snapshot', meta: snapshot.meta } as const]),
    ...entries.map((entry) => ({ kind: 'entry', entry }) as const),
    ...(hardState === undefined ? [] : [{ kind: 'hardState', hardState } as const]),
    ...(compacted === undefined ? [] : [{ kind: 'compacted', meta: compacted } as const]),
  ];
}

/** The content of a log, in a naive implementation. */
export class LogImage {
  /** The entry before the first one in the log. */
  base: { readonly index: LogIndex; readonly term: Term } = { index: 0, term: 0 };
  entries: Entry[] = [];
  hardState: HardState = { term: 0, vote: 0n, commit: 0 };

  static of(log: RecoveredLog): LogImage {
    const image = new LogImage();
    if (log.snapshot !== undefined) image.base = { index: log.snapshot.index, term: log.snapshot.term };
    image.entries = [...log.entries];
    if (log.hardState !== undefined) image.hardState = log.hardState;
    return image;
  }

  copy(): LogImage {
    const copy = new LogImage();
    copy.base = this.base;
    copy.entries = [...this.entries];
    copy.hardState = this.hardState;
    return copy;
  }

  get last(): LogIndex {
    return this.base.index + this.entries.length;
  }

  /** Undefined outside of `[base.index, last]`. */
  termAt(index: LogIndex): Term | undefined {
    return index === this.base.index ? this.base.term : this.entries[index - this.base.index - 1]?.term;
  }

  entry(index: LogIndex): Entry | undefined {
    return this.entries[index - this.base.index - 1];
  }

  add(item: LogItem): void {
    switch (item.kind) {
      case 'snapshot':
        this.entries = [];
        this.base = { index: item.meta.index, term: item.meta.term };
        break;
      case 'entry': {
        const { entry } = item;
        if (entry.index <= this.base.index) break;
        this.entries.length = Math.min(this.entries.length, entry.index - this.base.index - 1);
        this.entries.push(entry);
        break;
      }
      case 'hardState':
        this.hardState = item.hardState;
        break;
      case 'compacted':
        this.dropUpTo(item.meta);
        break;
    }
  }

  dropUpTo({ index, term }: LogImage['base']): void {
    if (index <= this.base.index) return;
    this.entries = this.entries.slice(index - this.base.index);
    this.base = { index, term };
  }

  /** Equal for logs with the same content. */
  summary(): string {
    const { base, entries, hardState } = this;
    const terms = entries.map(({ term }) => term).join();
    return `${base.index}/${base.term} [${terms}] term ${hardState.term} vote ${hardState.vote} commit ${hardState.commit}`;
  }
}
