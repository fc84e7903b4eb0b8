import { hexId } from '@kontiki/cluster';
import { pause, type Timer } from '@kontiki/std';
import { WHOLE_CLUSTER } from './compare-hashes.js';
import { type Comparison, DataComparer, type DataComparerPorts, type LocalHash, PAUSE_MS } from './data-comparer.js';

export interface CorruptionCheckPorts extends DataComparerPorts {
  /** Hashes of the latest compactions of this member. */
  compactionHashes(): readonly LocalHash[];
  /** Whether the alarm of the whole cluster is active. */
  hasClusterAlarm(): boolean;
  onFinding(finding: Finding): void;
}

/** The result of a comparison. A difference in it was found twice. */
export interface Finding extends Comparison {
  /** False if only the history up to a compaction was compared. */
  readonly isWholeHistory: boolean;
  /** Whether a flag asks for the alarm of a voter even beside a sound majority. */
  readonly raisesAlarms: boolean;
}

export interface CorruptionCheckOptions {
  /** Interval of comparisons of the whole history; 0 disables them. */
  readonly intervalMs: number;
  /** Share of the time that these may take at most: after a longer one, the next ones are left out. Default 1. */
  readonly maxShare?: number;
  /** Whether they raise the alarm for a voter although a majority is sound, as etcd's do. Default: no. */
  readonly raisesAlarms?: boolean;
  /** Interval of comparisons of the compacted history, which always do; 0 disables them. */
  readonly compactionIntervalMs: number;
}

/** While the voters are split no write is accepted, so they are compared this often, for this share of the time. */
const SPLIT_INTERVAL_MS = 5000;
const SPLIT_SHARE = 0.25;

/** The data of this member differs from that of the others, so it must not serve clients. */
export class CorruptDataError extends Error {
  override readonly name = 'CorruptDataError';
  /** Whether a majority agrees on other data. If not, this member may have the correct copy. */
  readonly isOutvoted: boolean;

  constructor(message: string, isOutvoted: boolean) {
    super(message);
    this.isOutvoted = isOutvoted;
  }
}

/** Compares the data of all members at an interval while this one leads. The autopilot acts on what it finds. */
export class CorruptionCheck {
  readonly #ports: CorruptionCheckPorts;
  readonly #options: CorruptionCheckOptions;
  readonly #comparer: DataComparer;
  readonly #timers: Timer[] = [];
  /** Incremented by `start` and `stop`, so that a check that began earlier has no effect. */
  #generation = 0;
  readonly #running = new Set<string>();
  /** Compactions up to this revision have been compared with all members. */
  #checkedCompactRevision = 0;
  /** This leader has found the voters split, or the alarm of the whole cluster active. */
  #isSplit = false;

  constructor(ports: CorruptionCheckPorts, options: CorruptionCheckOptions) {
    this.#ports = ports;
    this.#options = options;
    this.#comparer = new DataComparer(ports);
  }

  /**
   * Compares once with all members that respond, before this one serves clients. Succeeds if none does.
   * @throws CorruptDataError if a voter has another history, and no majority has that of this member
   */
  async initial(): Promise<void> {
    const { clock, logger, memberId, hash } = this.#ports;
    logger.info('comparing data with the other members before serving', { 'local-member-id': hexId(memberId) });
    const compare = async (): Promise<Comparison> => this.#comparer.compare(await hash(0));
    const isContradicted = ({ corrupt, isSplit }: Comparison): boolean => isSplit || corrupt.includes(memberId);
    let comparison = await compare();
    // Not the comparer's pause, which a change of the leader ends.
    if (isContradicted(comparison)) comparison = confirmedBy(comparison, await pause(clock, PAUSE_MS).then(compare));
    if (isContradicted(comparison)) {
      throw new CorruptDataError(
        `${hexId(memberId)} found data inconsistency with peers: its history differs from theirs. ` +
          (comparison.isSplit
            ? 'No majority agrees on the data, so this member may have the correct copy. Keep every data directory, and compare the members with "kontikictl endpoint hashkv"'
            : 'A majority agrees on other data, which does not prove that it is right. Keep a copy of this data directory, and compare the data before you replace the member: see "Members hold different data" in docs/troubleshooting.md'),
        !comparison.isSplit,
      );
    }
    this.#log('the data of this member is equal to that of the others', comparison);
  }

  /** Whether all data of this member can be read, and a majority of the voters has the same. False if that is unknown. */
  async isSound(): Promise<boolean> {
    try {
      // An earlier part of the history may be right.
      await this.#ports.barrier();
      return (await this.#comparer.compareHistory()).sound.includes(this.#ports.memberId);
    } catch (error) {
      this.#ports.logger.debug('failed to check the data of this member', { error: String(error) });
      return false;
    }
  }

  /** Called when this member becomes the leader. */
  start(): void {
    this.stop();
    const { intervalMs, compactionIntervalMs, maxShare = 1, raisesAlarms = false } = this.#options;
    if (intervalMs === 0 && compactionIntervalMs === 0) return;
    const checkHistory = (): Promise<unknown> =>
      this.#check('data', () => this.#comparer.compareHistory(), raisesAlarms);
    this.#isSplit = this.#ports.hasClusterAlarm();
    this.#repeat('history', intervalMs, maxShare, checkHistory);
    this.#repeat('compactions', compactionIntervalMs, 1, () => this.#checkCompactions());
    this.#repeat('history', SPLIT_INTERVAL_MS, SPLIT_SHARE, async () => {
      if (this.#isSplit && this.#ports.hasClusterAlarm()) await checkHistory();
    });
  }

  stop(): void {
    this.#generation++;
    for (const timer of this.#timers.splice(0)) timer.cancel();
    this.#comparer.endPauses();
  }

  /** Runs one check of each kind at a time, because hashing a large database can take longer than the interval. */
  #repeat(kind: string, intervalMs: number, maxShare: number, check: () => Promise<unknown>): void {
    const { clock, logger } = this.#ports;
    let idleUntilMs = 0;
    const run = async (): Promise<void> => {
      const startedMs = clock.monotonic();
      if (startedMs < idleUntilMs || this.#running.has(kind)) return;
      this.#running.add(kind);
      await check().catch((error: unknown) => {
        logger.warn('failed to compare data with the other members', { kind, error: String(error) });
      });
      this.#running.delete(kind);
      idleUntilMs = startedMs + (clock.monotonic() - startedMs) / maxShare;
    };
    if (intervalMs > 0) this.#timers.push(clock.every(intervalMs, () => void run()));
  }

  /** Starts with the latest compaction: if all members agree on it, they agree on the earlier ones, too. */
  async #checkCompactions(): Promise<void> {
    const { compactionHashes, peers, logger } = this.#ports;
    const hashes = compactionHashes().filter(({ hashRevision }) => hashRevision > this.#checkedCompactRevision);
    let checked = 0;
    for (const own of hashes.sort((a, b) => b.hashRevision - a.hashRevision)) {
      if (peers().length === 0) break;
      const comparison = await this.#check('compacted data', () => this.#comparer.compare(own), true);
      if (comparison === undefined) return;
      checked++;
      if (!differs(comparison) && comparison.unknown.length > 0) continue;
      this.#checkedCompactRevision = own.hashRevision;
      break;
    }
    logger.info('finished compaction hash check', { 'number-of-hashes-checked': checked });
  }

  /** Compares and reports. @returns `undefined` if this member has stopped leading meanwhile */
  async #check(
    subject: 'data' | 'compacted data',
    compare: () => Promise<Comparison>,
    raisesAlarms: boolean,
  ): Promise<Comparison | undefined> {
    const generation = this.#generation;
    let comparison = await compare();
    if (differs(comparison) && generation === this.#generation) {
      // A difference counts only if it is found again, because a race must not take a member out of service.
      await this.#comparer.pause();
      if (generation === this.#generation) comparison = confirmedBy(comparison, await compare());
    }
    if (generation !== this.#generation) return undefined;
    if (differs(comparison)) this.#logDifference(subject, comparison);
    else this.#log(`${subject} is equal on all members`, comparison);
    this.#isSplit ||= comparison.isSplit;
    this.#ports.onFinding({ ...comparison, isWholeHistory: subject === 'data', raisesAlarms });
    return comparison;
  }

  #logDifference(subject: string, { revision, corrupt, isSplit }: Comparison): void {
    const message =
      subject === 'data'
        ? 'found data inconsistency between members'
        : 'found different data compacted between members';
    const ids = isSplit ? [WHOLE_CLUSTER] : corrupt;
    this.#ports.logger.error(message, { revision, 'corrupt-member-ids': ids.map(hexId) });
  }

  /** Says that all is equal only if all was compared. */
  #log(message: string, { revision, compared, sound, corrupt, knownCorrupt, unknown }: Comparison): void {
    const { logger, peers } = this.#ports;
    const fields = { revision, compared: compared.length - 1, peers: peers().length };
    if (sound.length === peers().length + 1) return logger.info(message, fields);
    // At its first start, a member has not applied the membership yet, so not even its own vote counts.
    if (peers().length === 0) return logger.info('no other member is known, so no data was compared', fields);
    logger.warn('data is not known to be equal on all members', {
      ...fields,
      'not-compared-member-ids': unknown.map(hexId),
      'corrupt-member-ids': [...corrupt, ...knownCorrupt].map(hexId),
    });
  }
}

function differs({ corrupt, isSplit }: Comparison): boolean {
  return isSplit || corrupt.length > 0;
}

/** The second comparison, in which a member that has not differed in the first is unknown instead of corrupt. */
function confirmedBy(first: Comparison, second: Comparison): Comparison {
  const isNew = (id: bigint): boolean => !first.compared.includes(id) || first.sound.includes(id);
  const corrupt = second.corrupt.filter((id) => !isNew(id));
  return { ...second, corrupt, unknown: [...second.unknown, ...second.corrupt.filter(isNew)] };
}
