import type { kv } from '@kontiki/proto';
import type { Clock, Logger } from '@kontiki/std';
import { humanBytes } from '../../formats/human-bytes.js';
import { encodeChanges, encodePoll, type Findings, revisionAfter } from '../format/changes-file.js';
import type { Breaks, IndexRecord } from '../format/index-record.js';
import type { Poll } from '../format/poll.js';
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
  readonly breaks: Breaks | undefined;
  readonly poll: Poll;
}

export interface RecorderOptions {
  readonly writer: IndexWriter;
  readonly scratch: ScratchSpace;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** A poll, and where its frame ends in the temporary file. */
interface Mark {
  readonly poll: Poll;
  readonly end: number;
}

/**
 * Continues a chain. Changes and polls are collected in a temporary file, and `store` adds those up to the last poll
 * to the backup. Stored files cannot grow, so each call writes a small one; from time to time one replaces them all.
 */
export class Recorder implements AsyncDisposable {
  readonly #options: RecorderOptions;
  readonly #chain: Omit<ChainEnd, 'poll'>;
  #scratch: Scratch | undefined;
  #startedMs = 0;
  /** The first one is the poll before the temporary file. */
  #marks: Mark[];
  /** The position in `#marks` up to which all is stored. */
  #stored = 0;
  #parts: IndexRecord[] = [];
  #revision: number;

  constructor(options: RecorderOptions, { poll, ...chain }: ChainEnd) {
    this.#options = options;
    this.#chain = chain;
    this.#marks = [{ poll, end: 0 }];
    this.#revision = poll.revision;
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
  async poll(state: Omit<Poll, 'number' | 'revision'>, findings: Findings): Promise<Poll> {
    const poll = { number: this.#marks.at(-1)!.poll.number + 1, revision: this.#revision, ...state };
    this.#marks.push({ poll, end: await this.#append(encodePoll(poll, findings)) });
    return poll;
  }

  /** Must follow a poll directly. */
  async store(): Promise<void> {
    const isOld = this.#options.clock.monotonic() - this.#startedMs >= MAX_SEGMENT_MS;
    if (isOld || this.#parts.length + 1 >= MAX_PARTS || this.#marks.at(-1)!.end >= MAX_SEGMENT_BYTES)
      return this.complete();
    this.#parts.push(await this.#add(this.#stored, []));
  }

  /** Stores all up to the last poll as one file. Changes after that poll are dropped. */
  async complete(): Promise<void> {
    const parts = this.#parts;
    const { poll } = this.#marks.at(-1)!;
    const isStored = this.#stored === this.#marks.length - 1 && parts.length <= 1;
    const record = isStored ? parts[0] : await this.#add(0, parts);
    if (!isStored) await this.#options.writer.remove(parts);
    if (record !== undefined) {
      const after = this.#marks[0]!.poll.revision;
      const revisions = after === poll.revision ? 'none' : `${after + 1}-${poll.revision}`;
      const { name, bytes } = record.file;
      this.#options.logger.info('completed changes', { file: name, revisions, size: humanBytes(bytes) });
    }
    await this[Symbol.asyncDispose]();
    [this.#marks, this.#stored, this.#parts, this.#revision] = [[{ poll, end: 0 }], 0, [], poll.revision];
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
    const times = marks.map(({ poll }) => poll.timeMs);
    const record = await this.#options.writer.add(
      {
        kind: 'changes',
        ...this.#chain,
        from: from.poll,
        to: to.poll,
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
