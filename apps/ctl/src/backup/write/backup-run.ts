/*
 * A backup works in rounds, each with one connection to one member:
 *
 *   read a snapshot -> same history? -> store the changes up to it -> store it, if due -> follow the watch
 *                           no: begin a new chain with it
 *
 * A round ends with its connection, when users change, when a full snapshot is due, and at a request. `once` is one round
 * without the last step.
 */
import { pause } from '@kontiki/std';
import { humanBytes } from '../../formats/human-bytes.js';
import { type Catalog, readLastRecord } from '../catalog.js';
import { BackupError, isBackupError } from '../errors.js';
import { type FullSnapshot, type IndexRecord, lastPollOf } from '../format/index-record.js';
import { findRecoveryWindows, type RecoveryWindow } from '../restorable.js';
import { Scratch } from '../storage/scratch.js';
import { type AuditorOptions, runAuditor } from './auditor.js';
import { digestAt, receiveSnapshot } from './cluster-snapshot.js';
import { beginChain, findBackupEnd, findBreak, hasSurvivor } from './continuation.js';
import { Follower } from './follower.js';
import { IndexWriter } from './index-writer.js';
import type { BackupHealth, BackupOptions } from './options.js';
import { type ChainEnd, Recorder } from './recorder.js';
import { RequestInbox, type TakenRequests } from './request-inbox.js';
import type { SourceConnection } from './source.js';

const FIRST_RETRY_MS = 1_000;
const MAX_RETRY_MS = 30_000;

/** One process that writes to a backup. */
export class BackupRun {
  readonly #options: BackupOptions;
  /** Ends the run because a full snapshot cannot be added. */
  readonly #failed = new AbortController();
  readonly #signal: AbortSignal;
  readonly #inbox: RequestInbox;
  /** Ends what runs beside the rounds. */
  readonly #ended = new AbortController();
  readonly #background: Promise<void>[] = [];
  #auditing: AuditorOptions | undefined;
  #writer: IndexWriter | undefined;
  #end: ChainEnd | undefined;
  /** Why the chain cannot be continued, whatever the cluster has. */
  #obstacle: string | undefined;
  /** Of the full snapshot that leads to the end. */
  #fullTimeMs: number | undefined;
  /** A full snapshot that is being stored, while changes are recorded. It never rejects. */
  #saving: Promise<void> | undefined;
  /** False from the beginning of a full snapshot until it is part of the backup. */
  #isFullStored = true;
  #health: BackupHealth = { newest: undefined, fullTimeMs: undefined, failures: 0 };

  constructor(options: BackupOptions) {
    this.#options = options;
    this.#signal = AbortSignal.any([options.signal, this.#failed.signal]);
    this.#inbox = new RequestInbox(options);
  }

  async run(): Promise<void> {
    if (!this.#options.once) this.#background.push(this.#inbox.run(this.#ended.signal));
    try {
      await this.#repeatRounds();
    } catch (error) {
      this.#failed.abort(error);
    }
    this.#ended.abort();
    await this.#saving;
    await Promise.all(this.#background);
    if (this.#options.once && !this.#failed.signal.aborted)
      await this.#readBack().catch((error: unknown) => this.#failed.abort(error));
    if (!this.#failed.signal.aborted) return;
    this.#countFailure();
    throw this.#failed.signal.reason;
  }

  async #readBack(): Promise<void> {
    await runAuditor({ ...this.#auditing!, signal: this.#signal });
    if (this.#health.newest !== undefined) return;
    throw new BackupError(
      'CORRUPT',
      `what was written to ${this.#options.storage.location} cannot be restored: check the storage`,
    );
  }

  async #repeatRounds(): Promise<void> {
    const { clock, logger, once, attempts = 1 } = this.#options;
    for (let failures = 0; !this.#signal.aborted;) {
      const before = this.#end;
      try {
        await this.#round();
        if (once) return;
        failures = 0;
      } catch (error) {
        if (await this.#yieldsTo(error)) continue;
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

  /** A service goes on behind what a single run has written meanwhile. Of two services, one ends. */
  async #yieldsTo(error: unknown): Promise<boolean> {
    const { storage, logger, once } = this.#options;
    if (once || !isBackupError(error, 'IN_USE') || this.#signal.aborted) return false;
    // If it cannot be read, the next round meets the same file again.
    if ((await readLastRecord(storage).catch(() => undefined))?.isService) return false;
    logger.info('another process has written to the backup; continuing behind it');
    await this.#saving;
    this.#writer = undefined;
    return true;
  }

  async #round(): Promise<void> {
    const { source, clock, logger, scratch, once, intervalMs, onProgress } = this.#options;
    this.#writer ??= await this.#open();
    const ending = new AbortController();
    const end = (): void => ending.abort(this.#signal.reason);
    this.#signal.addEventListener('abort', end);
    // No second full snapshot is begun while one is being stored.
    let requests = this.#saving === undefined ? this.#inbox.take() : undefined;
    try {
      this.#signal.throwIfAborted();
      const connection = await source.connect(ending.signal);
      const { snapshot, digest, chainEnd } = await this.#catchUp(connection, ending.signal, requests?.fullEveryMs);
      if (once) return;
      if (requests !== undefined) void this.#answer(requests);
      requests = undefined;
      // The follower ends by itself, after a last poll.
      this.#signal.removeEventListener('abort', end);
      await using recorder = new Recorder({ writer: this.#writer, scratch, clock, logger }, chainEnd);
      const options = {
        clock,
        intervalMs,
        signal: this.#signal,
        isSnapshotDue: () => this.#isFullDue() || (this.#saving === undefined && this.#inbox.hasRequests),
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
      requests?.putBack();
      this.#signal.removeEventListener('abort', end);
      ending.abort();
    }
  }

  async #answer(requests: TakenRequests): Promise<void> {
    await this.#saving;
    if (this.#isFullStored) await requests.answer();
    else requests.putBack();
  }

  async #open(): Promise<IndexWriter> {
    const { encryptor, changesRecipients = false, logger, once } = this.#options;
    const recipients = encryptor?.recipients ?? [];
    const found = await findBackupEnd({ ...this.#options, recipients, changesRecipients });
    for (const reason of found.damage.values()) logger.warn('a file of the backup cannot be used', { reason });
    this.#end = found.end;
    this.#obstacle = found.obstacle;
    this.#fullTimeMs = found.fullTimeMs;
    this.#health = { ...this.#health, damagedFiles: found.damage.size };
    this.#report();
    if (this.#auditing === undefined) {
      const known = { afterSequence: found.lastSequence, damage: found.damage };
      const hooks = { onAudit: () => this.#beginAudit(), onFailure: () => this.#countFailure() };
      this.#auditing = { ...this.#options, ...known, ...hooks, signal: this.#ended.signal };
      if (!once) this.#background.push(runAuditor(this.#auditing));
    }
    const events = { onAdded: (record: IndexRecord) => this.#added(record), onFailure: () => this.#countFailure() };
    return new IndexWriter({ ...this.#options, ...events, signal: this.#signal }, found.lastSequence);
  }

  /** If the newest point turns out to be lost, its metrics are withdrawn and a full snapshot is due. */
  #beginAudit(): (catalog: Catalog) => void {
    const [end, fullTimeMs] = [this.#end, this.#fullTimeMs];
    return (catalog) => {
      this.#health = { ...this.#health, damagedFiles: catalog.damage.size };
      const reaches = ({ chain, last }: RecoveryWindow): boolean =>
        chain === end?.chain && last.number >= end.poll.number;
      const isCurrent = fullTimeMs !== undefined && fullTimeMs === this.#fullTimeMs;
      if (!isCurrent || findRecoveryWindows(catalog).some(reaches)) return this.#options.onHealth?.(this.#health);
      const [reason = 'its files were removed'] = catalog.damage.values();
      this.#options.logger.warn('the newest point cannot be restored, so a full snapshot is due', { reason });
      this.#fullTimeMs = undefined;
      this.#health = { ...this.#health, newest: undefined, fullTimeMs: undefined };
      this.#countFailure();
    };
  }

  /** Brings the backup to the state of a new snapshot. */
  async #catchUp(connection: SourceConnection, signal: AbortSignal, fullEveryMs?: number) {
    const { clock, logger, scratch: space, onProgress: say } = this.#options;
    const writer = this.#writer!;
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
      const found = this.#end && (await findBreak(this.#end, snapshot, fingerprintAt));
      const broken =
        found ?? (this.#obstacle === undefined ? undefined : { kind: 'gap' as const, reason: this.#obstacle });
      const isNewChain = this.#end === undefined || broken !== undefined;
      if (isNewChain) await this.#saving;
      const isFullDue = isNewChain || this.#isFullDue(fullEveryMs);
      if (isFullDue) await reader.check();
      await writer.declareFormat(status.clusterId);
      let keysSince: FullSnapshot['keysSince'];
      if (this.#end === undefined || isNewChain) {
        const first = { number: 0, revision: status.revision, ...state };
        const begun = beginChain(this.#end, broken, snapshot, this.#options);
        keysSince = begun.keysSince;
        this.#end = {
          chain: writer.nextSequence,
          clusterId: status.clusterId.toString(16),
          breaks: begun.breaks,
          poll: first,
        };
        [this.#fullTimeMs, this.#obstacle] = [undefined, undefined];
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
      if (isFullDue) this.#saving = this.#saveFull(writer, this.#end, keysSince, scratch);
      return { snapshot, digest, chainEnd: this.#end };
    } finally {
      if (!isKept) await scratch[Symbol.asyncDispose]();
    }
  }

  /** @param requestedMs  a shorter time than that of the options */
  #isFullDue(requestedMs: number = Number.POSITIVE_INFINITY): boolean {
    if (this.#saving !== undefined) return false;
    const { clock, fullEveryMs } = this.#options;
    // One from the future has the time of a clock that was wrong.
    return (
      this.#fullTimeMs === undefined || Math.abs(clock.now() - this.#fullTimeMs) >= Math.min(fullEveryMs, requestedMs)
    );
  }

  async #saveFull(
    writer: IndexWriter,
    { poll, ...chain }: ChainEnd,
    keysSince: FullSnapshot['keysSince'],
    scratch: Scratch,
  ): Promise<void> {
    const { logger, once, onProgress } = this.#options;
    this.#isFullStored = false;
    try {
      const onBytes = (bytes: number): void =>
        onProgress?.(`storing a full snapshot: ${humanBytes(bytes)} of ${humanBytes(scratch.end)}`);
      const { file } = await writer.add({ kind: 'full', ...chain, at: poll, keysSince }, scratch, onBytes);
      this.#isFullStored = true;
      logger.info('saved a full snapshot', { file: file.name, revision: poll.revision, size: humanBytes(file.bytes) });
    } catch (error) {
      // A service meets that error again with its next file.
      if (once || !isBackupError(error, 'IN_USE')) this.#failed.abort(error);
    }
    await scratch[Symbol.asyncDispose]();
    this.#saving = undefined;
  }

  #added(record: IndexRecord): void {
    if (record.kind === 'full') this.#fullTimeMs = record.at.timeMs;
    else
      this.#end = { chain: record.chain, clusterId: record.clusterId, breaks: record.breaks, poll: lastPollOf(record) };
    this.#report();
  }

  #countFailure(): void {
    this.#health = { ...this.#health, failures: this.#health.failures + 1 };
    this.#options.onHealth?.(this.#health);
  }

  #report(): void {
    if (this.#fullTimeMs === undefined) return;
    this.#health = {
      ...this.#health,
      newest: this.#end?.poll,
      breaks: this.#end?.breaks,
      fullTimeMs: this.#fullTimeMs,
    };
    this.#options.onHealth?.(this.#health);
  }
}
