import { type Clock, FLAG, type Logger, messageOf, pause, type Random } from '@kontiki/std';
import type { RaftDriver } from '../../driver/driver.js';
import { RaftError } from '../../errors.js';
import type { ChangeStep } from '../../membership/change.js';
import { riskOfAdding, riskOfPromoting, riskOfRemoving, type VoterHealth } from '../../membership/guards.js';
import { checker } from '../../options.js';
import type { LogIndex, NodeId } from '../../types.js';
import { checkNodeId } from '../check-options.js';
import type { Attempt } from '../commands/repeat-until-timeout.js';
import { transferLeadership } from '../leadership/transfer-leadership.js';
import type { CallOptions, NodeTransport } from '../options.js';
import { parseDescription } from '../storage/histories.js';
import type { Identity } from '../storage/identity.js';
import type { NodeRecords } from '../storage/node-records.js';
import { parseAddress } from '../transport/sockets.js';
import type { MemberLinks } from './member-links.js';

export interface ChangeOptions extends CallOptions {
  /** Makes the change although it may cost the cluster its quorum. Default false. */
  readonly force?: boolean;
}

export interface MemberChangesContext {
  readonly id: NodeId;
  readonly driver: RaftDriver<unknown>;
  readonly transport: NodeTransport;
  readonly links: MemberLinks;
  readonly identity: Identity;
  readonly logger: Logger | undefined;
  readonly clock: Clock;
  readonly random: Random;
  readonly electionMs: number;
  records(): NodeRecords;
  /** Resolves when this member has applied everything that was committed before. */
  catchUp(signal: AbortSignal | undefined): Promise<void>;
  /** Repeats the attempt until the timeout. */
  call<T>(attempt: Attempt<T>, signal: AbortSignal | undefined): Promise<T>;
}

/** What a probe has found out. */
interface Health extends VoterHealth {
  readonly problem: string | undefined;
}

/** Why a change is not safe now. */
interface Risk {
  readonly reason: string;
  /** Whether a learner is catching up, which is worth the whole timeout. */
  readonly isPassing: boolean;
  /** Whether a new member that runs would make a majority, once it has caught up. */
  readonly needsEntries?: boolean;
}

/** Election timeouts for which a change waits for members that do not answer, and the least number of probes. */
const PATIENCE = 3;

/**
 * Changes the members, one change at a time, and only if a majority of the voters after it answers and has caught up.
 *
 * A new voter without which there would be no majority, as beside a single voter, becomes a learner. This member stores the
 * intent, and promotes the learner when it has connected and caught up.
 */
export class MemberChanges {
  readonly #context: MemberChangesContext;
  /** Ends with the last attempt that has begun. */
  #turn: Promise<unknown> = Promise.resolve();
  /** The learners that are being promoted, with the number of their connections. */
  readonly #promoting = new Map<NodeId, number>();

  constructor(context: MemberChangesContext) {
    this.#context = context;
  }

  /** @throws RaftError UNSAFE_CHANGE, INVALID_CHANGE, INVALID_OPTIONS, and as `propose` */
  async make(step: ChangeStep, address: string, options: ChangeOptions = {}): Promise<void> {
    const { identity } = this.#context;
    checker.options('a change of the members', options, { signal: true, force: FLAG });
    checkNodeId(step.node);
    if (address !== '') parseAddress(address);
    const made = await this.#change(step, address, options);
    // The change is made, and the next write of the file has this too.
    if (made.action === step.action) return identity.setToPromote(step.node, false).catch(() => {});
    if ((await this.#probe(step.node, address, 0)).isConnected && (await this.#promote(step, options))) return;
    const message = 'the new voter does not run or is behind: it is a learner until it has connected and caught up';
    this.#context.logger?.warn(message, { id: String(step.node), address });
    if (identity.peer(step.node) !== undefined) void this.promoteIfDue(step.node);
  }

  transferLeadership(to: NodeId, signal: AbortSignal | undefined): Promise<void> {
    return transferLeadership(this.#context, to, signal);
  }

  /** @returns false if the learner has not caught up within the timeout */
  async #promote(step: ChangeStep, options: ChangeOptions): Promise<boolean> {
    try {
      await this.make(step, '', options);
      return true;
    } catch (error) {
      if (error instanceof RaftError && error.code === 'UNSAFE_CHANGE') return false;
      throw error;
    }
  }

  /** Must be called whenever a peer connects. Never rejects. */
  async promoteIfDue(id: NodeId): Promise<void> {
    const { identity, clock, electionMs } = this.#context;
    if (!identity.isToPromote(id)) return;
    const connections = this.#promoting.get(id);
    this.#promoting.set(id, (connections ?? 0) + 1);
    if (connections !== undefined) return;
    for (let isDue = true; isDue && identity.isToPromote(id);) {
      const before = this.#promoting.get(id);
      isDue = await this.make({ action: 'addVoter', node: id }, '').then(
        () => false,
        async (error: unknown) => {
          if (!(error instanceof RaftError) || error.code === 'STOPPED' || error.code === 'INVALID_CHANGE')
            return false;
          await pause(clock, electionMs / 10);
          return (await this.#probe(id, '', 0)).isConnected || this.#promoting.get(id) !== before;
        },
      );
    }
    this.#promoting.delete(id);
  }

  /** @returns the step that was made for it */
  async #change(step: ChangeStep, address: string, { signal, force = false }: ChangeOptions): Promise<ChangeStep> {
    const { driver, clock, random, electionMs, catchUp, call } = this.#context;
    const id = random.bits64();
    let risk: Risk | undefined;
    let [made, isProposed, isOver] = [step, false, false];
    const attempt: Attempt<unknown> = async (aborted) => {
      await catchUp(aborted);
      const [target, startMs] = [driver.applied.value, clock.monotonic()];
      for (let round = 1; ; round++) {
        const hasWaited = round >= PATIENCE && clock.monotonic() - startMs >= PATIENCE * electionMs;
        // Another member may be about to promote a learner.
        const mustWait = !hasWaited && this.#leavesNoVoter(step) && this.#context.links.members.length > 1;
        if (force || !mustWait) this.#checkValid(step, address, force);
        if (force) break;
        const before = driver.status().confState.voters.join();
        risk = await this.#riskOf(step, address, target);
        const isDeferred = risk !== undefined && this.#mayDefer(step, address, risk);
        made = isDeferred ? { action: 'addLearner', node: step.node } : step;
        if (isDeferred) risk = undefined;
        if (risk !== undefined && !risk.isPassing && hasWaited) {
          throw isProposed
            ? new RaftError('PROPOSAL_TIMED_OUT', 'the change may still take effect')
            : unsafe(step, risk);
        }
        if (risk !== undefined) await pause(clock, electionMs / 10);
        // Another member may have made a change in the meantime.
        await catchUp(aborted);
        if (isOver || (risk === undefined && before === driver.status().confState.voters.join())) break;
      }
      if (!isOver && made !== step) await this.#storeIntent(step.node);
      if (isOver) return false;
      isProposed = true;
      const context = new TextEncoder().encode(address || this.#addressOfNew(step));
      return driver.proposeChange(id, { kind: 'change', id, step: made, context }, aborted);
    };
    try {
      const inTurn: Attempt<unknown> = (aborted) => this.#inTurn(async () => !isOver && attempt(aborted));
      if ((await call(inTurn, signal)) === true) return made;
    } catch (error) {
      const hasTimedOut = error instanceof RaftError && error.code === 'PROPOSAL_TIMED_OUT';
      throw hasTimedOut && !isProposed && risk !== undefined ? unsafe(step, risk) : error;
    } finally {
      isOver = true;
    }
    throw rejected(step, 'it would leave no voter, or the id was used by a removed member');
  }

  /** The others may not know what this member has from `peers` or from a connection. '' for one that the log has already. */
  #addressOfNew({ action, node }: ChangeStep): string {
    const { links } = this.#context;
    return action === 'remove' || links.members.some(({ id }) => id === node) ? '' : (links.addressOf(node) ?? '');
  }

  async #storeIntent(id: NodeId): Promise<void> {
    const { identity } = this.#context;
    await identity.setToPromote(id, true).catch(async (cause: unknown) => {
      await identity.setToPromote(id, false).catch(() => {});
      throw new RaftError(
        'STORAGE_FAILED',
        `member ${id} was not added, because a file cannot be written: ${messageOf(cause)}`,
        { cause },
      );
    });
  }

  /** The caller of `addLearner` has taken the promotion upon itself, and is told if the learner is not fit for it. */
  #mayDefer({ action, node }: ChangeStep, address: string, { needsEntries }: Risk): boolean {
    const { links, identity } = this.#context;
    const isNew = identity.isToPromote(node) || !links.members.some(({ id }) => id === node);
    return action === 'addVoter' && address !== '' && isNew && (this.#voters.length === 1 || needsEntries === true);
  }

  get #voters(): readonly NodeId[] {
    return this.#context.links.members.filter(({ learner }) => !learner).map(({ id }) => id);
  }

  #leavesNoVoter({ action, node }: ChangeStep): boolean {
    return action === 'remove' && this.#voters.join() === String(node);
  }

  /** A learner that catches up holds back the other changes of this member, which would alter the verdict on it. */
  #inTurn<T>(attempt: () => Promise<T>): Promise<T> {
    const result = this.#turn.then(attempt);
    this.#turn = result.catch(() => {});
    return result;
  }

  #checkValid(step: ChangeStep, address: string, force: boolean): void {
    const { links, records } = this.#context;
    const { action, node } = step;
    if (action === 'remove') {
      if (this.#leavesNoVoter(step)) throw rejected(step, 'it would leave no voter');
      if (records().removed.has(node) || links.members.some(({ id }) => id === node)) return;
      throw rejected(
        step,
        `there is no such member; choose one of ${links.members.map(({ id }) => `${id}n`).join(', ')}`,
      );
    } else if (records().removed.has(node)) {
      throw rejected(step, 'the id was used by a removed member; choose a new one');
    } else if (action === 'addVoter' && address === '' && links.addressOf(node) === undefined) {
      throw rejected(
        step,
        `member ${node} is unknown, and nobody could reach it: pass its address, or add it as a learner first`,
      );
    } else if (action === 'addLearner' && this.#voters.includes(node) && !force) {
      throw rejected(step, `member ${node} is a voter; choose a new id, or pass force: true to take its vote away`);
    }
  }

  /** @param target the index that a healthy member has applied */
  async #riskOf({ action, node }: ChangeStep, address: string, target: LogIndex): Promise<Risk | undefined> {
    const { members } = this.#context.links;
    const member = members.find(({ id }) => id === node);
    const isVoter = member?.learner === false;
    if (action === 'addLearner' || isVoter === (action === 'addVoter')) return undefined;
    const [voters, added] = await Promise.all([
      Promise.all(members.filter(({ learner }) => !learner).map(({ id }) => this.#probe(id, '', target))),
      // A member that was not added yet has no entries.
      action === 'addVoter' ? this.#probe(node, address, member === undefined ? 0 : target) : undefined,
    ]);
    if (member !== undefined && added?.problem !== undefined)
      return { reason: added.problem, isPassing: added.isConnected };
    const risk =
      added === undefined
        ? riskOfRemoving(voters, node)
        : member !== undefined
          ? riskOfPromoting(voters)
          : riskOfAdding(voters);
    if (risk === undefined) return undefined;
    const needsEntries = member === undefined && added?.isHealthy === true && riskOfPromoting(voters) === undefined;
    const problems = [...voters, added].flatMap((each) => each?.problem ?? []);
    return { reason: `too few voters would be healthy (${problems.join('; ')})`, isPassing: false, needsEntries };
  }

  async #probe(id: NodeId, given: string, target: LogIndex): Promise<Health> {
    const { transport, links, electionMs } = this.#context;
    const address = given === '' ? links.addressOf(id) : given;
    const health = (isConnected: boolean, problem?: string): Health => {
      const isHealthy = problem === undefined;
      return { id, isConnected, isHealthy, isStarted: isHealthy, problem: problem && `member ${id} ${problem}` };
    };
    if (id === this.#context.id || transport.probe === undefined) return health(true);
    if (address === undefined) return health(false, 'has never connected');
    try {
      const answer = await transport.probe(id, address, electionMs);
      // A member with version 1 of the protocol does not tell how far it is.
      const applied = answer === undefined ? target : parseDescription(answer).applied;
      return health(true, applied < target ? `has applied ${applied} of ${target} entries` : undefined);
    } catch (error) {
      return health(false, `is not reached at ${address}: ${messageOf(error)}`);
    }
  }
}

function unsafe({ action, node }: ChangeStep, { reason }: Risk): RaftError {
  const remedy =
    action === 'remove'
      ? 'Remove the members that are down first'
      : 'Add it as a learner with its right address, start it with join: true, and wait until it is ready';
  return new RaftError(
    'UNSAFE_CHANGE',
    `the change (${action} ${node}) could cost the cluster its quorum: ${reason}. ${remedy}, or pass force: true`,
  );
}

function rejected({ action, node }: ChangeStep, reason: string): RaftError {
  return new RaftError('INVALID_CHANGE', `the cluster rejected the change (${action} ${node}): ${reason}`);
}
