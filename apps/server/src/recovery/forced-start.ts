/*
 * Forces a new cluster, and records that. The flag acts once: left in place, it would remove the members that were added
 * since, and lose the writes that only they have.
 */
import {
  checkForceable,
  DEFAULT_REVISION_BUMP,
  entriesThatDiscardLeaseTimes,
  type ForceRecord,
  forceNewCluster,
  forceRecordIn,
  type LoggedMembers,
  type MemberBackend,
  type PendingBump,
  type RaftLog,
  type RecoveredRaftLog,
  readForceRecord,
  removeForceRecord,
  removeMark,
  writeForceRecord,
} from '@kontiki/datadir';
import type { RecoveryContext } from './context.js';
import { isFirstForce, type StartFacts } from './decide-start.js';

/** The open files of a member. */
interface ForcedFiles {
  readonly log: RecoveredRaftLog;
  readonly raftLog: RaftLog;
  readonly backend: MemberBackend;
}

/** What `--force-new-cluster`, or its absence, means for one start. */
export class ForcedStart {
  readonly #context: RecoveryContext;
  readonly #snap: string;
  readonly #place: ForceRecord;
  #record: ForceRecord | undefined;

  private constructor(context: RecoveryContext, snap: string, record: ForceRecord | undefined) {
    const { member, listening } = context.options;
    this.#context = context;
    this.#snap = snap;
    this.#record = record;
    const peerListeners = listening.peerUrls.map(({ text }) => text).sort();
    const dataDirectory = context.dependencies.absolutePath?.(member.dataDirectory) ?? member.dataDirectory;
    this.#place = { dataDirectory, peerListeners };
  }

  /** Changes nothing. @param snap  `member/snap` @throws DataDirError */
  static async open(context: RecoveryContext, snap: string): Promise<ForcedStart> {
    return new ForcedStart(context, snap, await readForceRecord(context.dependencies.fileSystem, snap));
  }

  get facts(): Pick<StartFacts, 'hasForceFlag' | 'forceRecord'> {
    const [record, place] = [this.#record, this.#place];
    const isHere =
      record?.dataDirectory === place.dataDirectory && record.peerListeners.join() === place.peerListeners.join();
    return {
      hasForceFlag: this.#context.options.clustering.forceNewCluster,
      forceRecord: record === undefined ? 'none' : record.bump ? 'pending' : isHere ? 'here' : 'elsewhere',
    };
  }

  /** Whether the flag is set, and has not yet finished its work on these files. */
  get isFirst(): boolean {
    return isFirstForce(this.facts);
  }

  /** What `finishForce` must do before the member runs. */
  get pendingBump(): PendingBump | undefined {
    return this.#record?.bump;
  }

  /** How to make a flag act that has acted already; `undefined` for any other start. */
  get repeatAdvice(): string | undefined {
    if (this.isFirst || !this.#context.options.clustering.forceNewCluster) return undefined;
    return `To force a new cluster again, delete ${forceRecordIn(this.#snap)}, and start with --force-new-cluster`;
  }

  /** Must be called before a database without a log gets a new one, which would not show that writes may be missing. */
  recordMissingLog(): Promise<void> {
    return this.record(this.#bumpFor(false));
  }

  /** Records the force durably. @param bump  what is left to do */
  async record(bump: PendingBump | undefined): Promise<void> {
    this.#record = { ...this.#place, ...(bump && { bump }) };
    await writeForceRecord(this.#context.dependencies.fileSystem, this.#snap, this.#record);
  }

  /** Records that nothing is left to do. */
  async finish(): Promise<void> {
    const { hasForceFlag, forceRecord } = this.facts;
    if (forceRecord === (hasForceFlag ? 'here' : 'none')) return;
    if (hasForceFlag) return this.record(undefined);
    this.#record = undefined;
    await removeForceRecord(this.#context.dependencies.fileSystem, this.#snap);
  }

  /**
   * Removes the other members.
   * @param wasRemoved  whether it has the mark. Its cluster has then gone on without it, even if they were a pair
   * @returns the log with which the member goes on
   * @throws DataDirError
   */
  async apply(
    { log, raftLog, backend }: ForcedFiles,
    logged: LoggedMembers,
    wasRemoved: boolean,
  ): Promise<RecoveredRaftLog> {
    checkForceable(log, logged);
    const bump = this.#bumpFor(logged.hasAllWrites && !wasRemoved);
    if (bump !== undefined) await this.record(bump);
    // After the record, which keeps what the mark means.
    await removeMark(this.#context.dependencies.fileSystem, this.#snap, 'removed');
    const forced = await forceNewCluster(
      log,
      raftLog,
      logged,
      await entriesThatDiscardLeaseTimes(backend, log.entries),
    );
    if (bump === undefined) await this.finish();
    return forced;
  }

  #bumpFor(hasAllWrites: boolean): PendingBump | undefined {
    const { forceNewCluster: isSet, forceBumpAmount } = this.#context.options.clustering;
    const pending = this.pendingBump;
    // The database may have that revision already.
    if (pending?.revision !== undefined || !isSet) return pending;
    if (forceBumpAmount !== undefined) return forceBumpAmount > 0 ? { amount: forceBumpAmount } : undefined;
    return pending ?? (hasAllWrites ? undefined : { amount: DEFAULT_REVISION_BUMP, isDefault: true });
  }
}
