import type { FileTimes } from '../ports/file-system.js';
import type { Random } from '../ports/random.js';

const SECTOR_BYTES = 512;

/**
 * Effect of a power cut on the writes since the last datasync of a file.
 *
 * - `lost`: all are lost.
 * - `kept`: all are kept.
 * - `bytes`: the first writes are kept, the last of them up to some byte.
 * - `sectors`: each 512-byte sector, and the size of the file, is in the state of a different moment.
 * - `any`: one of these, drawn for each file.
 */
export type PowerCutMode = 'lost' | 'kept' | 'bytes' | 'sectors' | 'any';

/** Half-open. */
interface ByteRange {
  readonly start: number;
  readonly end: number;
}

type Change =
  | { readonly kind: 'write'; readonly at: number; readonly bytes: Uint8Array }
  | { readonly kind: 'truncate'; readonly length: number };

/** A growing buffer. All bytes from `size` on are zero. */
class Image {
  bytes: Uint8Array = new Uint8Array(0);
  size = 0;

  apply(change: Change): void {
    if (change.kind === 'write') {
      this.#reserve(change.at + change.bytes.length);
      this.bytes.set(change.bytes, change.at);
      this.size = Math.max(this.size, change.at + change.bytes.length);
    } else {
      if (change.length < this.size) this.bytes.fill(0, change.length, this.size);
      this.#reserve(change.length);
      this.size = change.length;
    }
  }

  copy(): Image {
    const copy = new Image();
    copy.bytes = this.bytes.slice(0, this.size);
    copy.size = this.size;
    return copy;
  }

  #reserve(length: number): void {
    if (length <= this.bytes.length) return;
    const grown = new Uint8Array(Math.max(length, this.bytes.length * 2, 4096));
    grown.set(this.bytes.subarray(0, this.size));
    this.bytes = grown;
  }
}

/** Stands for the time: counts the changes of all files. */
let changes = 0;

/** The visible and the durable contents of a file. */
export class MemoryFile {
  #created = ++changes;
  #changed = this.#created;
  #visible = new Image();
  #durable = new Image();
  #pending: Change[] = [];

  get size(): number {
    return this.#visible.size;
  }

  get times(): FileTimes {
    return { modified: this.#changed, changed: this.#changed, created: this.#created };
  }

  read(buffer: Uint8Array, position: number): number {
    const bytes = this.#visible.bytes.subarray(
      Math.min(position, this.size),
      Math.min(position + buffer.length, this.size),
    );
    buffer.set(bytes);
    return bytes.length;
  }

  write(bytes: Uint8Array, at: number): void {
    this.#change({ kind: 'write', at, bytes: new Uint8Array(bytes) });
  }

  truncate(length: number): void {
    this.#change({ kind: 'truncate', length });
  }

  /**
   * Starts a datasync.
   * @param range  only what a durable write of these bytes includes
   * @returns a function that makes the changes before this call durable
   */
  startSync(range?: ByteRange): () => void {
    const included = this.#pendingOf(range);
    return () => {
      for (const change of this.#pending) if (included.has(change)) this.#durable.apply(change);
      this.#pending = this.#pending.filter((change) => !included.has(change));
    };
  }

  /** A datasync failed: the kernel marks the pages as clean, so later ones do not write them either. */
  discardChanges(range?: ByteRange): void {
    const included = this.#pendingOf(range);
    this.#pending = this.#pending.filter((change) => !included.has(change));
  }

  contents(): Uint8Array {
    return this.#visible.bytes.slice(0, this.size);
  }

  /** Changes the visible and the durable contents. */
  alter(change: (bytes: Uint8Array) => Uint8Array): void {
    this.#changed = ++changes;
    for (const image of [this.#visible, this.#durable]) {
      image.bytes = change(image.bytes.slice(0, image.size));
      image.size = image.bytes.length;
    }
  }

  afterPowerCut(random: Random, mode: PowerCutMode): MemoryFile {
    const after = new MemoryFile();
    after.#visible = this.#torn(random, mode === 'any' ? POWER_CUT_MODES[random.int(POWER_CUT_MODES.length)]! : mode);
    after.#durable = after.#visible.copy();
    after.#created = this.#created;
    after.#changed = this.#changed;
    return after;
  }

  /** The writes within a range. Changes that depend on their order stay together: then it is all of them. */
  #pendingOf(range: ByteRange | undefined): ReadonlySet<Change> {
    const within = new Set<Change>();
    for (const change of this.#pending) {
      if (range === undefined || change.kind === 'truncate') return new Set(this.#pending);
      const end = change.at + change.bytes.length;
      if (change.at >= range.start && end <= range.end) within.add(change);
      else if (change.at < range.end && end > range.start) return new Set(this.#pending);
    }
    return within;
  }

  #change(change: Change): void {
    this.#changed = ++changes;
    this.#visible.apply(change);
    this.#pending.push(change);
  }

  #torn(random: Random, mode: Exclude<PowerCutMode, 'any'>): Image {
    const image = this.#durable.copy();
    const pending = this.#pending;
    if (mode === 'lost' || pending.length === 0) return image;
    if (mode === 'sectors') return this.#tornSectors(random);
    const whole = mode === 'kept' ? pending.length : random.int(pending.length);
    for (const change of pending.slice(0, whole)) image.apply(change);
    const next = pending[whole];
    if (next?.kind === 'write') {
      const bytes = next.bytes.subarray(0, random.int(next.bytes.length + 1));
      if (bytes.length > 0) image.apply({ ...next, bytes });
    }
    return image;
  }

  #tornSectors(random: Random): Image {
    const image = this.#durable.copy();
    const versions = this.#pending.length + 1;
    const ends = this.#pending.map((change) =>
      change.kind === 'write' ? change.at + change.bytes.length : change.length,
    );
    const sectors = Math.ceil(ends.reduce((a, b) => Math.max(a, b), image.size) / SECTOR_BYTES);
    const torn = new Uint8Array(sectors * SECTOR_BYTES);
    const stopped = Array.from({ length: sectors }, () => random.int(versions));
    const sizeStopped = random.int(versions);
    let size = image.size;
    for (let version = 0; version < versions; version++) {
      const change = this.#pending[version - 1];
      if (change !== undefined) image.apply(change);
      if (version === sizeStopped) size = image.size;
      for (const [sector, at] of stopped.entries()) {
        if (at !== version) continue;
        const from = sector * SECTOR_BYTES;
        torn.fill(0, from, from + SECTOR_BYTES);
        torn.set(image.bytes.subarray(from, Math.min(from + SECTOR_BYTES, image.size)), from);
      }
    }
    const after = new Image();
    after.bytes = torn.slice(0, size);
    after.size = size;
    return after;
  }
}

const POWER_CUT_MODES = ['lost', 'kept', 'bytes', 'sectors'] as const;
