import type { kv } from '@kontiki/proto';
import type { Clock, Logger } from '@kontiki/std';
import { humanBytes } from '../../human-bytes.js';
import { encodeChanges, encodeCheck, type Findings, revisionAfter } from '../format/changes-file.js';
import type { Check, IndexRecord } from '../format/index-record.js';
import { Scratch, type ScratchSpace } from '../storage/scratch.js';
import type { IndexWriter } from './index-writer.js';

/** Small files are replaced by one when they reach this number, size or age. */
const MAX_PARTS = 300;
const MAX_SEGMENT_BYTES = 64 << 20;
const MAX_SEGMENT_MS = 60 * 60_000;

/** Where a chain ends. */
export interface ChainEnd {
  readonly chain: number;
  readonly clusterId: string;
  readonly check: Check;
}

export interface RecorderOptions {
  readonly writer: IndexWriter;
  readonly scratch: ScratchSpace;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** A check, and where its frame ends in the temporary file. */
interface Mark {
  readonly check: Check;
  readonly end: number;
}

/**
 * Continues a chain. Changes and checks are collected in a temporary file, and `store` adds those up to the last check
 * to the backup. Stored files cannot grow, so each call writes a small one; from time to time one replaces them all.
 */
export class Recorder implements AsyncDisposable {
  readonly #options: RecorderOptions;
  readonly #chain: Omit<ChainEnd, 'check'>;
  #scratch: Scratch | undefined;
  #startedMs = 0;
  /** The first one is the check before the temporary file. */
  #marks: Mark[];
  /** The position in `#marks` up to which all is stored. */
  #stored = 0;
  #parts: IndexRecord[] = [];
  #revision: number;

  constructor(options: RecorderOptions, { chain, clusterId, check }: ChainEnd) {
    this.#options = options;
    this.#chain = { chain, clusterId };
    this.#marks = [{ check, end: 0 }];
    this.#revision = check.revision;
  }

  /** Of the last change. */
  get revision(): number {
    return this.#revision;
  }

  /** @param timeMs  0 if it is not known. @throws Error unless they continue the previous ones */
  async change(timeMs: number, events: readonly Omit<kv.Event, 'prevKv'>[]): Promise<void> {
    const revision = revisionAfter(this.#revision, events);
    if (revision === undefined) throw new Error(`the member has left out changes after revision ${this.#revision}`);
    await this.#append(encodeChanges(timeMs, events));
    this.#revision = revision;
  }

  /** Notes the state of the cluster at the revision of the last change. */
  async check(state: Omit<Check, 'number' | 'revision'>, findings: Findings): Promise<Check> {
    const check = { number: this.#marks.at(-1)!.check.number + 1, revision: this.#revision, ...state };
    this.#marks.push({ check, end: await this.#append(encodeCheck(check, findings)) });
    return check;
  }

  /** Must follow a check directly. */
  async store(): Promise<void> {
    const isOld = this.#options.clock.monotonic() - this.#startedMs >= MAX_SEGMENT_MS;
    if (isOld || this.#parts.length + 1 >= MAX_PARTS || this.#marks.at(-1)!.end >= MAX_SEGMENT_BYTES)
      return this.complete();
    this.#parts.push(await this.#add(this.#stored, []));
  }

  /** Stores all up to the last check as one file. Changes after that check are dropped. */
  async complete(): Promise<void> {
    const parts = this.#parts;
    const { check } = this.#marks.at(-1)!;
    const isStored = this.#stored === this.#marks.length - 1 && parts.length <= 1;
    const record = isStored ? parts[0] : await this.#add(0, parts);
    if (!isStored) await this.#options.writer.remove(parts);
    if (record !== undefined) {
      const after = this.#marks[0]!.check.revision;
      const revisions = after === check.revision ? 'none' : `${after + 1}-${check.revision}`;
      const { name, bytes } = record.file;
      this.#options.logger.info('completed changes', { file: name, revisions, size: humanBytes(bytes) });
    }
    await this[Symbol.asyncDispose]();
    [this.#marks, this.#stored, this.#parts, this.#revision] = [[{ check, end: 0 }], 0, [], check.revision];
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#scratch?.[Symbol.asyncDispose]();
    this.#scratch = undefined;
  }

  /** @returns the end of the frame */
  async #append(frame: Uint8Array): Promise<number> {
    if (this.#scratch === undefined) {
      this.#scratch = await Scratch.create(this.#options.scratch);
      this.#startedMs = this.#options.clock.monotonic();
    }
    return (await this.#scratch.append([frame])).end;
  }

  /** Stores what follows the mark at a position. */
  async #add(position: number, replaced: readonly IndexRecord[]): Promise<IndexRecord> {
    const marks = this.#marks.slice(position);
    const [from, to] = [marks[0]!, marks.at(-1)!];
    const times = marks.map(({ check }) => check.timeMs);
    const record = await this.#options.writer.add(
      {
        kind: 'changes',
        ...this.#chain,
        from: from.check,
        to: to.check,
        earliestMs: Math.min(...times),
        latestMs: Math.max(...times),
        replaces: replaced.map(({ sequence }) => sequence),
      },
      { file: this.#scratch!.file, start: from.end, end: to.end },
    );
    this.#stored = this.#marks.length - 1;
    return record;
  }
}
