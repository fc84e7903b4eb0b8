import type { Logger } from '@kontiki/std';

/** The interval at which {@link LagMonitor.check} must be called. */
export const CHECK_INTERVAL_MS = 2500;
/** With the check before them, about ten seconds. Checks are counted, so a suspended process does not blame itself. */
const LAGGING_CHECKS = 4;
/** Evidence outlasts an election among the others, so that watchers do not return here meanwhile. */
const VALID_CHECKS = 4;

/** What is known about the data of another voter. */
export interface VoterProgress {
  readonly id: bigint;
  /** The index of the last entry that it has applied. */
  readonly applied: number;
  /** Whether its own disk may keep it from applying more. */
  readonly mayBeStalled: boolean;
}

export interface LagMonitorPorts {
  /** The index of the last entry that this member has applied. */
  applied(): number;
  /** Whether this member is receiving or loading a snapshot, and nothing is wrong with its disk. */
  isAwaitingSnapshot(): boolean;
  /** Must resolve with the other voters that have a leader and have applied more than `applied`, and never reject. */
  findVotersAhead(applied: number): Promise<readonly VoterProgress[]>;
  readonly logger: Logger;
}

/**
 * Finds out whether this member has fallen behind: it applies nothing, while another voter serves later data. The cause
 * does not matter. An idle member cannot tell by itself whether it misses entries, so it asks too.
 */
export class LagMonitor {
  readonly #ports: LagMonitorPorts;
  #onBehind: () => void = () => {};
  #applied = -1;
  /** Checks that have found later data since this member last applied an entry. */
  #laggingChecks = 0;
  #checksSinceEvidence = 0;
  #previous: readonly VoterProgress[] = [];
  /** The index that this member must reach; `undefined` unless it is behind. */
  #target: number | undefined;

  constructor(ports: LagMonitorPorts) {
    this.#ports = ports;
  }

  /** True until the member has caught up, or the evidence is no longer recent. */
  get isBehind(): boolean {
    if (this.#target === undefined) return false;
    const hasCaughtUp = this.#ports.applied() >= this.#target;
    if (!hasCaughtUp && this.#checksSinceEvidence <= VALID_CHECKS) return true;
    this.#target = undefined;
    this.#ports.logger.info('this member accepts watches again', { 'has-caught-up': hasCaughtUp });
    return false;
  }

  /** Calls `listener` whenever the member falls behind. Replaces the one before. */
  onBehind(listener: () => void): void {
    this.#onBehind = listener;
  }

  async check(): Promise<void> {
    const { applied: appliedNow, isAwaitingSnapshot, findVotersAhead, logger } = this.#ports;
    const applied = appliedNow();
    const hasAdvanced = applied !== this.#applied;
    this.#applied = applied;
    this.#checksSinceEvidence++;
    if (hasAdvanced) [this.#laggingChecks, this.#previous] = [0, []];
    if (!this.isBehind && hasAdvanced) return;
    const ahead = await findVotersAhead(applied);
    const serving = ahead.filter((voter) => this.#serves(voter));
    this.#previous = ahead;
    if (serving.length === 0) return;
    this.#checksSinceEvidence = 0;
    const target = Math.max(...serving.map((voter) => voter.applied));
    if (this.isBehind) return void (this.#target = target);
    if (appliedNow() !== applied || isAwaitingSnapshot() || ++this.#laggingChecks < LAGGING_CHECKS) return;
    this.#target = target;
    logger.warn('this member has fallen behind, and sends its watchers to the other members until it has caught up', {
      'applied-index': applied,
      'applied-index-of-others': target,
      remedy: 'run "kontikictl doctor" for the cause',
    });
    this.#onBehind();
  }

  /** Members that share a stall stop at slightly different entries, which is no reason to move watchers. */
  #serves({ id, applied, mayBeStalled }: VoterProgress): boolean {
    return !mayBeStalled || this.#previous.some((before) => before.id === id && before.applied < applied);
  }
}
