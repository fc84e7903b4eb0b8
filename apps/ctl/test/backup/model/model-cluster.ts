import { kv } from '@kontiki/proto';
import type { Clock } from '@kontiki/std';
import type { BackupSource, Change, SourceConnection } from '../../../src/backup/write/source.js';
import { toChange } from '../../../src/backup/write/watch-changes.js';
import { ALARM, type ClusterState, emptyState, keysOf, snapshotOf, toKeyValue, type Version } from './cluster-state.js';

/** Revisions in one response of a watch. */
const BATCH_REVISIONS = 3;

/** Without a value: a delete. */
export interface Write {
  readonly key: string;
  readonly value?: string;
  readonly lease?: bigint;
}

/** A state, and the wall time from which the cluster had it. */
export interface Moment {
  readonly timeMs: number;
  readonly state: ClusterState;
}

/** A cluster that remembers every state it has had, also before it was restored or replaced. */
export class ModelCluster implements BackupSource {
  readonly #clock: Clock;
  readonly moments: Moment[] = [];
  /** The process of each member. All have different numbers. */
  processes: readonly number[] = [1];
  /** Whether they tell that in their metrics. */
  hasMetrics = true;
  #connections = 0;
  /** Connections end when it changes. */
  #generation = 0;
  #raftIndex = 1;
  #wake = new Set<() => void>();
  /** Connections fail as long as it is set. */
  isDown = false;
  /** The watches of this generation deliver nothing more and stay connected, as without a leader. */
  #silentGeneration = -1;
  /** Called when a snapshot has been sent, and before leases are listed: the cluster does not wait for its backup. */
  meanwhile: () => void = () => undefined;
  /** The moments of which it has sent one. */
  readonly snapshots: Moment[] = [];
  /** How often it was restored or replaced. */
  replacements = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.moments.push({ timeMs: clock.now(), state: emptyState(0xcdf818194e3a8c32n) });
  }

  get state(): ClusterState {
    return this.moments.at(-1)!.state;
  }

  change(changes: Partial<ClusterState>): void {
    this.#enter({ ...this.state, ...changes, previous: this.state });
  }

  /** Applies writes of different keys as one revision, if there is anything to change. */
  write(writes: readonly Write[], also: Partial<ClusterState> = {}): void {
    const keys = keysOf(this.state.history);
    const modRevision = this.state.revision + 1;
    const versions = writes.flatMap(({ key, value, lease = 0n }): Version[] => {
      const before = keys.get(key);
      if (value === undefined) {
        return before === undefined ? [] : [{ key, value: '', createRevision: 0, modRevision, version: 0, lease: 0n }];
      }
      const createRevision = before?.createRevision ?? modRevision;
      return [{ key, value, createRevision, modRevision, version: (before?.version ?? 0) + 1, lease }];
    });
    const written =
      versions.length === 0 ? {} : { revision: modRevision, history: [...this.state.history, ...versions] };
    this.change({ ...written, ...also });
  }

  put(key: string, value: string, lease = 0n): void {
    this.write([{ key, value, lease }]);
  }

  grant(id: bigint, ttlSeconds: number): void {
    if (!this.state.leases.has(id)) this.change({ leases: new Map([...this.state.leases, [id, ttlSeconds]]) });
  }

  revoke(id: bigint): void {
    const keys = [...keysOf(this.state.history).values()].filter(({ lease }) => lease === id);
    this.write(
      keys.map(({ key }) => ({ key })),
      { leases: new Map([...this.state.leases].filter(([each]) => each !== id)) },
    );
  }

  /** Adds or changes a user or role; without a value it is deleted. */
  administer(table: 'users' | 'roles', name: string, value?: string): void {
    const others = [...this.state[table]].filter(([each]) => each !== name);
    const entries = new Map(value === undefined ? others : [...others, [name, value]]);
    this.change({ [table]: entries, authRevision: this.state.authRevision + 1 });
  }

  /** As in etcd, only switching it off counts as a change of users. */
  toggleAuth(): void {
    const { isAuthEnabled, authRevision } = this.state;
    this.change({ isAuthEnabled: !isAuthEnabled, authRevision: authRevision + Number(isAuthEnabled) });
  }

  compact(revision: number): void {
    const { history, compacted } = this.state;
    if (revision <= compacted) return;
    const kept = new Set(keysOf(history.filter(({ modRevision }) => modRevision <= revision)).values());
    this.change({
      compacted: revision,
      history: history.filter((each) => each.modRevision >= revision || kept.has(each)),
    });
  }

  /**
   * Starts all members anew, with the state of a restore.
   * @param keepsLog  the raft log is as long as if they were only restarted, as after an old copy of their disks has caught up
   */
  replace(state: ClusterState, bumpRevision = 0, keepsLog = false): void {
    this.restart();
    this.replacements++;
    const revision = state.revision + bumpRevision;
    this.#raftIndex = keepsLog ? this.#raftIndex + Math.max(0, revision - this.state.revision) : this.processes.length;
    const bump = { key: '', value: '', createRevision: 0, modRevision: revision, version: 0, lease: 0n };
    const bumped = { ...state, revision, compacted: revision, history: [...state.history, bump], previous: state };
    this.#enter(bumpRevision === 0 ? state : bumped);
  }

  /** @param member  default: all at once */
  restart(member?: number): void {
    const last = Math.max(...this.processes);
    this.processes = this.processes.map((process, i) => (i === (member ?? i) ? last + 1 + i : process));
    this.#notify();
  }

  /** Calls fail, and no process ends. */
  changeLeader(): void {
    this.#generation++;
    this.#raftIndex++;
    this.#notify();
  }

  /** Until the backup connects again. */
  silence(): void {
    this.#silentGeneration = this.#generation;
  }

  async connect(signal: AbortSignal): Promise<SourceConnection> {
    if (this.#silentGeneration === this.#generation) this.changeLeader();
    const generation = this.#generation;
    const process = this.processes[this.#connections++ % this.processes.length]!;
    const alive = (): ClusterState => {
      signal.throwIfAborted();
      const isBroken = this.isDown || generation !== this.#generation || !this.processes.includes(process);
      if (isBroken) throw new Error('connection refused');
      return this.state;
    };
    alive();
    signal.addEventListener('abort', () => this.#notify());
    return {
      status: async () => ({ ...alive(), raftIndex: this.#raftIndex }),
      processes: async () => (this.hasMetrics && !this.isDown ? this.processes.map(String) : []),
      snapshot: () => this.#snapshot(alive),
      watch: (fromRevision) => this.#watch(alive, fromRevision),
      leases: async () => {
        this.meanwhile();
        return [...alive().leases.keys()];
      },
      leaseTtl: async (id) => alive().leases.get(id) ?? 0,
      alarms: async () => (alive().hasAlarm ? [ALARM] : []),
    };
  }

  async *#snapshot(alive: () => ClusterState): AsyncGenerator<Uint8Array, void, undefined> {
    this.snapshots.push(this.moments.at(-1)!);
    const bytes = await snapshotOf(alive());
    yield bytes.subarray(0, 10_000);
    alive();
    yield bytes.subarray(10_000);
    this.meanwhile();
  }

  async *#watch(alive: () => ClusterState, fromRevision: number): AsyncGenerator<readonly Change[], void, undefined> {
    for (let next = fromRevision; ;) {
      const { history, compacted, revision } = alive();
      if (next < compacted) throw new Error('compacted');
      if (next > revision || this.#silentGeneration === this.#generation) {
        await new Promise<void>((resolve) => this.#wake.add(resolve));
        continue;
      }
      const end = Math.min(next + BATCH_REVISIONS, revision + 1);
      const versions = history.filter(({ modRevision }) => next <= modRevision && modRevision < end);
      next = end;
      if (versions.length > 1) yield [];
      yield versions.map((version) => {
        const before = history.filter(({ modRevision }) => modRevision < version.modRevision);
        const previous = version.modRevision > compacted ? keysOf(before).get(version.key) : undefined;
        const type = version.version > 0 ? kv.Event_EventType.PUT : kv.Event_EventType.DELETE;
        return toChange({ type, kv: toKeyValue(version), prevKv: previous && toKeyValue(previous) });
      });
    }
  }

  #enter(state: ClusterState): void {
    this.moments.push({ timeMs: this.#clock.now(), state });
    this.#raftIndex++;
    this.#notify();
  }

  #notify(): void {
    const waiting = this.#wake;
    this.#wake = new Set();
    for (const wake of waiting) wake();
  }
}
