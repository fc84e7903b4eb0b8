import type { Persist, RecoveredLog } from '@kontiki/raft';
import { assert } from '@kontiki/std';
import { itemsOf, LogImage, type LogItem } from './log-image.js';

/**
 * Tracks what was written to the disk of one member and what the disk confirmed as synced, next to its real content.
 * After a crash, it knows what may be missing and what must be there.
 *
 * Invariant: `durable` and the pending items, in order, give `written`.
 */
export class LogMirror {
  /** The content that must exist after any crash. */
  durable: LogImage = new LogImage();
  /** Everything that was written. */
  written: LogImage = new LogImage();
  /** Written and not confirmed, oldest first. */
  #pending: { readonly batch: Persist; readonly items: readonly LogItem[] }[] = [];

  /** A batch is written. */
  write(batch: Persist): void {
    const items = itemsOf(batch);
    for (const item of items) this.written.add(item);
    this.#pending.push({ batch, items });
  }

  /** The disk confirms a batch. Only a batch that had to be synced is durable then, together with those before it. */
  done(batch: Persist): void {
    if (!batch.mustSync) return;
    const count = this.#pending.findIndex((pending) => pending.batch === batch) + 1;
    for (const { items } of this.#pending.splice(0, count)) for (const item of items) this.durable.add(item);
  }

  /**
   * A process has read the log after a crash.
   * @throws AssertionError if durable items are missing, or if there is something that was never written
   */
  recovered(log: RecoveredLog): void {
    const found = LogImage.of(log);
    const possible = this.durable.copy();
    // A member whose database has lost its end also reads the retained entries before its last snapshot mark.
    const { base } = possible;
    if (found.termAt(base.index) === base.term) found.dropUpTo(base);
    const summary = found.summary();
    let legal = possible.summary() === summary;
    const items = this.#pending.flatMap((pending) => pending.items);
    for (let i = 0; i < items.length && !legal; i++) {
      possible.add(items[i]!);
      legal = possible.summary() === summary;
    }
    assert(
      legal,
      `the log recovered is none that a crash can leave:\n  found    ${summary}\n  promised ${this.durable.summary()}\n` +
        `  written  ${this.written.summary()} in ${items.length} steps`,
    );
    this.durable = found.copy();
    this.written = found;
    this.#pending = [];
  }

  /** The first start of a member, which reads its initial log. */
  founded(log: RecoveredLog): void {
    this.durable = LogImage.of(log);
    this.written = LogImage.of(log);
    this.#pending = [];
  }
}
