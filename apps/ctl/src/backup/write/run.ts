/*
 * A backup works in rounds, each with one connection to one member:
 *
 *   read a snapshot -> same history? -> store the changes up to it -> store it, if due -> follow the watch
 *                           no: begin a new chain with it
 *
 * A round ends with its connection, when users change, and when a full snapshot is due. `once` is one round without the
 * last step.
 */
import { type Clock, type Logger, pause } from '@kontiki/std';
import { humanBytes } from '../../human-bytes.js';
import { BackupError, isBackupError } from '../errors.js';
import { type IndexRecord, lastPollOf } from '../format/index-record.js';
import type { Encryptor } from '../storage/encryption.js';
import { Scratch, type ScratchSpace } from '../storage/scratch.js';
import type { Storage } from '../storage/storage.js';
import { digestAt, receiveSnapshot } from './cluster-snapshot.js';
import { findBackupEnd, findBreak, hasSurvivor } from './continuation.js';
import { Follower } from './follower.js';
import { IndexWriter } from './index-writer.js';
import { type ChainEnd, Recorder } from './recorder.js';
import type { BackupSource, SourceConnection } from './source.js';

const FIRST_RETRY_MS = 1_000;
const MAX_RETRY_MS = 30_000;

export interface BackupOptions {
  readonly storage: Storage;
  readonly scratch: ScratchSpace;
  readonly source: BackupSource;
  readonly encryptor?: Encryptor | undefined;
  /** Whether the encryptor may have other keys than the backup, or be absent. Default: false. */
  readonly changesRecipients?: boolean;
  readonly clock: Clock;
  readonly logger: Logger;
  /** When it aborts, the backup is completed and ends. */
  readonly signal: AbortSignal;
  /** Longest time between two full snapshots. */
  readonly fullEveryMs: number;
  /** Longest time that a change waits before it is stored. */
  readonly intervalMs: number;
  /** Ends when the backup has everything that the cluster had at the start. Failures of the storage are errors then. */
  readonly once: boolean;
  /** With `once`: how many members are tried. Default: 1. */
  readonly attempts?: number;
  /** Says what it is doing. */
  readonly onProgress?: (text: string) => void;
  readonly onHealth?: (health: BackupHealth) => void;
}

export interface BackupHealth {
  /** The latest point that can be restored; undefined if there is none, or it is not known yet. */
  readonly newest: { readonly revision: number; readonly timeMs: number } | undefined;
  /** Of the full snapshot that it needs. */
  readonly fullTimeMs: number | undefined;
  /** Of the cluster and the storage, since the start. */
  readonly failures: number;
}

/**
 * Follows a cluster: takes full snapshots, and records every change.
 * @throws BackupError; with `once` also what the source throws
 */
export async function runBackup(options: BackupOptions): Promise<void> {
  const lock = await options.storage.lock?.();
  const lost = new AbortController();
  void lock?.lost?.then((error) => lost.abort(new BackupError('IN_USE', error.message, { cause: error })));
  try {
    await new BackupRun({ ...options, signal: AbortSignal.any([options.signal, lost.signal]) }).run();
    lost.signal.throwIfAborted();
  } finally {
    await lock?.release();
  }
}

class BackupRun {
  readonly #options: BackupOptions;
  /** Ends the run because a full snapshot cannot be added. */
  readonly #failed = new AbortController();
  readonly #signal: AbortSignal;
  #writer: IndexWriter | undefined;
  #end: ChainEnd | undefined;
  /** Of the full snapshot that leads to the end. */
  #fullTimeMs: number | undefined;
  /** A full snapshot that is being stored, while changes are recorded. It never rejects. */
  #saving: Promise<void> | undefined;
  #health: BackupHealth = { newest: undefined, fullTimeMs: undefined, failures: 0 };

  constructor(options: BackupOptions) {
    this.#options = options;
    this.#signal = AbortSignal.any([options.signal, this.#failed.signal]);
  }

  async run(): Promise<void> {
    try {
      await this.#repeatRounds();
    } catch (error) {
      this.#failed.abort(error);
    }
    await this.#saving;
    if (!this.#failed.signal.aborted) return;
    this.#countFailure();
    throw this.#failed.signal.reason;
  }

  async #repeatRounds(): Promise<void> {
    const { clock, logger, once, attempts = 1 } = this.#options;
    for (let failures = 0; !this.#signal.aborted; ) {
      const before = this.#end;
      try {
        await this.#round();
        if (once) return;
        failures = 0;
      } catch (error) {
        const isFatal = error instanceof BackupError && (once || error.code !== 'STORAGE' || this.#signal.aborted);
        if (isFatal || (once && ++failures >= attempts)) throw error;
        if (this.#signal.aborted) break;
        if (!once) failures = this.#end === before ? failures + 1 : 1;
        this.#countFailure();
        logger.warn('the backup is interrupted, and is continued', { error: (error as Error).message });
        const retryMs = once ? 0 : Math.min(FIRST_RETRY_MS * 2 ** (failures - 1), MAX_RETRY_MS);
        await pause(clock, retryMs, this.#signal).catch(() => undefined);
      }
    }
    if (once) throw new Error('the backup was ended before it was up to date');
  }

  async #round(): Promise<void> {
    const { source, clock, logger, scratch, once, intervalMs, onProgress } = this.#options;
    this.#writer ??= await this.#open();
    const ending = new AbortController();
    const end = (): void => ending.abort(this.#signal.reason);
    this.#signal.addEventListener('abort', end);
    try {
      this.#signal.throwIfAborted();
      const connection = await source.connect(ending.signal);
      const { snapshot, digest, chainEnd } = await this.#catchUp(connection, this.#writer, ending.signal);
      if (once) return;
      // The follower ends by itself, after a last poll.
      this.#signal.removeEventListener('abort', end);
      await using recorder = new Recorder({ writer: this.#writer, scratch, clock, logger }, chainEnd);
      const options = {
        clock,
        intervalMs,
        signal: this.#signal,
        isSnapshotDue: () => this.#isFullDue(),
        onRevision: (revision: number, clusterRevision: number): void => {
          const behind = clusterRevision - revision;
          if (this.#saving === undefined)
            onProgress?.(`revision ${revision}, ${behind > 0 ? `${behind} behind` : 'up to date'}`);
        },
      };
      try {
        await new Follower(options, connection, recorder, snapshot, digest).run();
      } catch (error) {
        if (!isBackupError(error, 'IN_USE')) await recorder.complete();
        throw error;
      }
      await recorder.complete();
    } finally {
      this.#signal.removeEventListener('abort', end);
      ending.abort();
    }
  }

  async #open(): Promise<IndexWriter> {
    const { encryptor, changesRecipients = false, logger } = this.#options;
    const recipients = encryptor?.recipients ?? [];
    const found = await findBackupEnd({ ...this.#options, recipients, changesRecipients });
    for (const reason of found.damage) logger.warn('a file of the backup cannot be used', { reason });
    this.#end = found.end;
    this.#fullTimeMs = found.fullTimeMs;
    this.#report();
    const events = { onAdded: (record: IndexRecord) => this.#added(record), onFailure: () => this.#countFailure() };
    return new IndexWriter({ ...this.#options, ...events, signal: this.#signal }, found.lastSequence);
  }

  /** Brings the backup to the state of a new snapshot. */
  async #catchUp(connection: SourceConnection, writer: IndexWriter, signal: AbortSignal) {
    const { clock, logger, scratch: space, onProgress: say } = this.#options;
    const scratch = await Scratch.create(space);
    let isKept = false;
    try {
      const snapshot = await receiveSnapshot(connection, scratch, {
        clock,
        signal,
        onBytes: (bytes) => say?.(`receiving a snapshot: ${humanBytes(bytes)}`),
        onProgress: ({ doneBytes, totalBytes }) =>
          say?.(`reading the snapshot: ${humanBytes(doneBytes)} of ${humanBytes(totalBytes)}`),
      });
      const { reader, status, timeMs, usersHash, processes, findings } = snapshot;
      const digest = await digestAt(reader, status.revision);
      const state = { timeMs, keysHash: digest.fingerprint, usersHash, raftIndex: status.raftIndex, processes };
      const fingerprintAt = async (revision: number): Promise<string> =>
        revision === status.revision ? state.keysHash : (await digestAt(reader, revision)).fingerprint;
      const reason = this.#end && (await findBreak(this.#end, snapshot, fingerprintAt));
      if (reason !== undefined) {
        logger.warn('the backup cannot be continued, and begins a new chain with a full snapshot', { reason });
        await this.#saving;
        [this.#end, this.#fullTimeMs] = [undefined, undefined];
      }
      const isFullDue = this.#isFullDue();
      if (isFullDue) await reader.check();
      await writer.declareFormat(status.clusterId);
      if (this.#end === undefined) {
        const poll = { number: 0, revision: status.revision, ...state };
        this.#end = { chain: writer.nextSequence, clusterId: status.clusterId.toString(16), poll };
      } else {
        await using recorder = new Recorder({ writer, scratch: space, clock, logger }, this.#end);
        for await (const events of reader.changesAfter(recorder.revision)) await recorder.change(0, events);
        if (recorder.revision !== status.revision)
          throw new Error(`the snapshot has no changes after ${recorder.revision}`);
        const mayFollowRestore = !hasSurvivor(this.#end, snapshot);
        if (mayFollowRestore)
          logger.info('no member is known to have run since the last poll', { processes: processes.join() });
        await recorder.poll(mayFollowRestore ? { ...state, mayFollowRestore } : state, findings);
        await recorder.complete();
      }
      isKept = isFullDue;
      if (isFullDue) this.#saving = this.#saveFull(writer, this.#end, scratch);
      return { snapshot, digest, chainEnd: this.#end };
    } finally {
      if (!isKept) await scratch[Symbol.asyncDispose]();
    }
  }

  #isFullDue(): boolean {
    if (this.#saving !== undefined) return false;
    const { clock, fullEveryMs } = this.#options;
    // One from the future has the time of a clock that was wrong.
    return this.#fullTimeMs === undefined || Math.abs(clock.now() - this.#fullTimeMs) >= fullEveryMs;
  }

  async #saveFull(writer: IndexWriter, { chain, clusterId, poll }: ChainEnd, scratch: Scratch): Promise<void> {
    const { logger, onProgress } = this.#options;
    try {
      const onBytes = (bytes: number): void =>
        onProgress?.(`storing a full snapshot: ${humanBytes(bytes)} of ${humanBytes(scratch.end)}`);
      const { file } = await writer.add({ kind: 'full', chain, clusterId, at: poll }, scratch, onBytes);
      logger.info('saved a full snapshot', { file: file.name, revision: poll.revision, size: humanBytes(file.bytes) });
    } catch (error) {
      this.#failed.abort(error);
    }
    await scratch[Symbol.asyncDispose]();
    this.#saving = undefined;
  }

  #added(record: IndexRecord): void {
    if (record.kind === 'full') this.#fullTimeMs = record.at.timeMs;
    else this.#end = { chain: record.chain, clusterId: record.clusterId, poll: lastPollOf(record) };
    this.#report();
  }

  #countFailure(): void {
    this.#health = { ...this.#health, failures: this.#health.failures + 1 };
    this.#options.onHealth?.(this.#health);
  }

  #report(): void {
    if (this.#fullTimeMs === undefined) return;
    this.#health = { ...this.#health, newest: this.#end?.poll, fullTimeMs: this.#fullTimeMs };
    this.#options.onHealth?.(this.#health);
  }
}
