import { kv, rpc } from '@kontiki/proto';
import type { Clock } from '@kontiki/std';
import type { KeyDigest } from '../hashes.js';
import { base64, type ClusterSnapshot } from './cluster-snapshot.js';
import { LeaseTracker } from './lease-tracker.js';
import type { Recorder } from './recorder.js';
import type { Change, SourceConnection } from './source.js';

/** Longest time between two polls. */
const POLL_MS = 5_000;
/** Longest time between two files while nothing changes. They tell a quiet cluster from a backup that was not running. */
const QUIET_MS = 60_000;
/** A member without a leader delivers nothing, and keeps the connection. */
const STALL_MS = 15_000;
/** How often processes are looked for again, so that one is left after members were restarted in turn. */
const PROCESSES_MS = 15_000;
const MAX_PROCESSES = 10;
/** The pause after a poll is this many times as long as the cluster took to answer, however many leases it has. */
const PAUSE_FACTOR = 4;

export interface FollowerOptions {
  readonly clock: Clock;
  /** Longest time that a change waits before it is stored. */
  readonly intervalMs: number;
  /** Ends the following after one more poll. */
  readonly signal: AbortSignal;
  /** Asked after each poll. */
  isSnapshotDue(): boolean;
  onRevision(revision: number, clusterRevision: number): void;
}

/** Records the changes after a snapshot as they happen, with a poll every few seconds. */
export class Follower {
  readonly #options: FollowerOptions;
  readonly #connection: SourceConnection;
  readonly #recorder: Recorder;
  readonly #snapshot: ClusterSnapshot;
  readonly #digest: KeyDigest;
  readonly #leases: LeaseTracker;
  readonly #watch: Watch;
  #alarms: readonly string[];
  #processes: readonly string[];
  #processesMs: number;
  /** Whether something other than the time waits to be stored. */
  #hasNews = false;

  /** @param digest  of the keys of the snapshot; it is changed */
  constructor(
    options: FollowerOptions,
    connection: SourceConnection,
    recorder: Recorder,
    snapshot: ClusterSnapshot,
    digest: KeyDigest,
  ) {
    this.#options = options;
    this.#connection = connection;
    this.#recorder = recorder;
    this.#snapshot = snapshot;
    this.#digest = digest;
    this.#leases = new LeaseTracker(snapshot.findings);
    this.#alarms = snapshot.findings.alarms;
    this.#processes = snapshot.processes;
    this.#processesMs = options.clock.monotonic();
    this.#watch = new Watch(connection.watch(recorder.revision + 1), options.clock);
  }

  /**
   * Resolves after the signal, and when a snapshot is needed: it is due, or users have changed.
   * @throws whatever the connection and the recorder throw
   */
  async run(): Promise<void> {
    const { clock, intervalMs, signal, isSnapshotDue } = this.#options;
    let polledMs = clock.monotonic();
    let storedMs = polledMs;
    let restMs = 0;
    do {
      while (!signal.aborted) {
        const quietDueMs = polledMs + POLL_MS;
        const dueMs = this.#hasNews ? Math.min(quietDueMs, storedMs + intervalMs) : quietDueMs;
        const leftMs = Math.max(dueMs, polledMs + restMs) - clock.monotonic();
        if (leftMs <= 0) break;
        if (await this.#watch.wait(leftMs, signal)) await this.#record(Number.POSITIVE_INFINITY);
      }
      const tookMs = await this.#poll();
      if (tookMs === undefined) return;
      polledMs = clock.monotonic();
      if (polledMs - this.#processesMs >= PROCESSES_MS) void this.#findProcesses();
      restMs = Math.min(PAUSE_FACTOR * tookMs, POLL_MS);
      if (polledMs - storedMs < (this.#hasNews ? intervalMs : Math.max(intervalMs, QUIET_MS))) continue;
      await this.#recorder.store();
      storedMs = polledMs;
      this.#hasNews = false;
    } while (!signal.aborted && !isSnapshotDue());
  }

  /** No poll waits for this, since a member may hang. */
  async #findProcesses(): Promise<void> {
    this.#processesMs = this.#options.clock.monotonic();
    // A member that is slow to answer now may still be the process that it was. One that has ended never matches again.
    const found = await this.#connection.processes();
    this.#processes = [...new Set([...found, ...this.#processes])].slice(0, MAX_PROCESSES);
  }

  /** @returns how long the cluster took to tell its leases and alarms; undefined if its users have changed */
  async #poll(): Promise<number | undefined> {
    const { clock, onRevision } = this.#options;
    // They were found before the next call, which shows that this cluster was still running then.
    const processes = this.#processes;
    const status = await this.#connection.status();
    const timeMs = clock.now();
    const known = this.#snapshot.status;
    if (status.clusterId !== known.clusterId || status.revision < this.#recorder.revision) {
      throw new Error('another cluster answers');
    }
    // Neither ever returns to an earlier pair of values.
    if (status.authRevision !== known.authRevision || status.isAuthEnabled !== known.isAuthEnabled) return undefined;
    while (this.#recorder.revision < status.revision) {
      onRevision(this.#recorder.revision, status.revision);
      if (!(await this.#watch.waitUnlessStalled(STALL_MS))) throw new Error('the member does not deliver its changes');
      await this.#record(status.revision);
    }
    onRevision(status.revision, status.revision);
    const startedMs = clock.monotonic();
    const found = await this.#leases.poll(this.#connection, status.revision);
    const alarms = (await this.#connection.alarms())
      .map((alarm) => base64(rpc.AlarmMember.encode(alarm).finish()))
      .sort();
    const tookMs = clock.monotonic() - startedMs;
    this.#hasNews ||= found.leases.length > 0 || alarms.join() !== this.#alarms.join();
    this.#alarms = alarms;
    await this.#recorder.poll(
      {
        timeMs,
        keysHash: this.#digest.fingerprint,
        usersHash: this.#snapshot.usersHash,
        raftIndex: status.raftIndex,
        processes,
      },
      { ...found, alarms },
    );
    return tookMs;
  }

  async #record(upTo: number): Promise<void> {
    const { timeMs, events } = this.#watch.take(upTo);
    if (events.length === 0) throw new Error(`the member has left out changes up to revision ${upTo}`);
    for (const event of events) {
      const isPut = event.type === kv.Event_EventType.PUT;
      if (event.previous !== undefined) this.#digest.remove(event.previous.hash);
      else if (!isPut || event.kv.version > 1)
        throw new Error('the cluster has compacted a revision that was not recorded yet');
      if (isPut) this.#digest.add(kv.KeyValue.encode(event.kv).finish());
      this.#leases.observe(event);
    }
    await this.#recorder.change(timeMs, events);
    this.#hasNews = true;
  }
}

/** Reads one chunk of a watch ahead, so that it can be waited for with a limit. */
class Watch {
  readonly #chunks: AsyncIterator<readonly Change[]>;
  readonly #clock: Clock;
  #events: readonly Change[] = [];
  #timeMs = 0;
  #failure: { readonly error: unknown } | undefined;
  #wake = (): void => undefined;
  /** Chunks that have arrived, including empty ones. */
  #received = 0;

  constructor(chunks: AsyncIterable<readonly Change[]>, clock: Clock) {
    this.#chunks = chunks[Symbol.asyncIterator]();
    this.#clock = clock;
    void this.#receive();
  }

  /** @returns whether there are events. @throws the error of the watch */
  async wait(timeoutMs: number, signal?: AbortSignal): Promise<boolean> {
    if (this.#events.length === 0 && this.#failure === undefined) {
      await new Promise<void>((resolve) => {
        const wake = (): void => {
          timer.cancel();
          signal?.removeEventListener('abort', wake);
          resolve();
        };
        const timer = this.#clock.after(timeoutMs, wake);
        signal?.addEventListener('abort', wake);
        this.#wake = wake;
      });
    }
    if (this.#failure !== undefined) throw this.#failure.error;
    return this.#events.length > 0;
  }

  /** Like {@link wait}, and goes on while a large revision is arriving. */
  async waitUnlessStalled(stallMs: number): Promise<boolean> {
    for (;;) {
      const received = this.#received;
      if (await this.wait(stallMs)) return true;
      if (this.#received === received) return false;
    }
  }

  /** The events that have arrived, up to a revision, and when they have. */
  take(upTo: number): { readonly timeMs: number; readonly events: readonly Change[] } {
    const events = this.#events.filter(({ kv }) => kv.modRevision <= upTo);
    this.#events = this.#events.slice(events.length);
    if (this.#events.length === 0) void this.#receive();
    return { timeMs: this.#timeMs, events };
  }

  async #receive(): Promise<void> {
    try {
      do {
        const { done, value } = await this.#chunks.next();
        if (done) throw new Error('the member has ended the watch');
        [this.#events, this.#timeMs] = [value, this.#clock.now()];
        this.#received++;
      } while (this.#events.length === 0);
    } catch (error) {
      this.#failure = { error };
    }
    this.#wake();
  }
}
