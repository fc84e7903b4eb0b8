import type { Identity } from '@kontiki/auth';
import { encodeMemberChange, type MemberChange } from '@kontiki/cluster';
import type { EncodedOperation } from '@kontiki/proto/internal';
import { type RaftDriver, RaftError, type RaftErrorCode } from '@kontiki/raft';
import type { Reply, Request } from '@kontiki/rules';
import { type Clock, pause } from '@kontiki/std';
import type { Outcome } from '../apply/state-machine.js';
import type { Waiter } from '../apply/waiter.js';
import { MAX_OPEN_CALLS, MAX_UNAPPLIED_ENTRIES } from '../config/client-limits.js';
import { type Condition, filesLostError, ServerError } from '../errors.js';
import { Operations } from './operations.js';
import { LONG_PROPOSAL_BYTES, ProposalWindow, type ProposalWindowOptions } from './proposal-window.js';
import type { RequestIds } from './request-ids.js';

/** The cluster's own work continues when clients are told that there are too many requests: its limits are so much higher. */
const OWN_WORK_FACTOR = 2;

/** etcd's error for each failure of raft. */
const CONDITIONS: Partial<Record<RaftErrorCode, Condition>> = {
  // No leader was elected before the request timeout.
  NO_LEADER: 'ContextDeadlineExceeded',
  LEADER_CHANGED: 'TimeoutDueToLeaderFail',
  PROPOSAL_TIMED_OUT: 'Timeout',
  PROPOSAL_DROPPED: 'ProposalDropped',
  TOO_MANY_WAITING: 'RequestTooManyRequests',
  STOPPED: 'Stopped',
  INVALID_CHANGE: 'MemberNotEnoughStarted',
};

/** Delay before a membership change is proposed again because another one is pending. */
const CHANGE_RETRY_MS = 50;

/** On whose behalf a request is proposed. A call of a client is one. */
export interface Origin extends Pick<Waiter, 'isTriedOnce'> {
  /** The authenticated caller. */
  readonly by?: Identity | undefined;
  /** The request fails unless this member leads in this term; for decisions that a leader makes by its own clock. */
  readonly term?: number | undefined;
  /** Whether the request is no longer wanted. It is then not retried after a change of leader. */
  readonly cancelled?: boolean;
}

export interface ProposerOptions {
  readonly driver: RaftDriver<Outcome>;
  readonly ids: RequestIds;
  readonly maxRequestBytes: number;
  /** Limits the long operations that are proposed and have no outcome. Further ones wait. */
  readonly window: Pick<ProposalWindowOptions, 'maxBytes' | 'members'>;
  /** Whether leases that clients revoke are still revoked under overload, as expired ones are. Default: no. */
  readonly prioritizesRevocation?: boolean;
  readonly clock: Clock;
  /** For membership changes and for operations that wait; the driver has the timeout of proposed requests. */
  readonly timeoutMs: number;
  /** Returns the error for a request that was sent to the leader at `sinceMs` (monotonic) and timed out. */
  timeoutCondition(sinceMs: number): Condition;
  /** Whether this member has learned of an election since `sinceMs` (monotonic). */
  hasSeenElection(sinceMs: number): boolean;
  /** Whether raft has stopped because the member has lost its files. */
  hasLostFiles?(): boolean;
}

/** Proposes requests to raft: checks their size and the backlog, and assigns ids. */
export class Proposer {
  readonly #options: ProposerOptions;
  readonly #operations: Operations;
  readonly #window: ProposalWindow;
  #pendingChanges = 0;
  #onFailed: () => void = () => {};
  #onSettled: (request: Request, isApplied: boolean, tookMs: number) => void = () => {};

  constructor(options: ProposerOptions) {
    this.#options = options;
    const { driver, ids, maxRequestBytes, window, clock, timeoutMs } = options;
    const timeoutError = (): ServerError => {
      this.#onFailed();
      return new ServerError('Timeout');
    };
    this.#window = new ProposalWindow({ ...window, clock, timeoutMs, timeoutError });
    this.#operations = new Operations({
      ids,
      maxRequestBytes,
      propose: (batch, term) => driver.proposeBatch(batch, term),
      nowMs: () => clock.monotonic(),
      toServerError: (error, sinceMs) => this.#toServerError(error, sinceMs),
    });
  }

  /** Number of requests without an outcome. */
  get pending(): number {
    return this.#pendingChanges + this.#operations.pending + this.#window.waiting;
  }

  /**
   * Calls `listener` for every request that ends without an outcome, because it timed out, was dropped, or the node
   * stopped.
   */
  onFailed(listener: () => void): void {
    this.#onFailed = listener;
  }

  /** Calls `listener` for every request of {@link propose}. `isApplied` is true as well if the outcome is an error. */
  onSettled(listener: (request: Request, isApplied: boolean, tookMs: number) => void): void {
    this.#onSettled = listener;
  }

  /**
   * Resolves with the reply when the request is applied on this member.
   * @throws the error of the outcome, or ServerError if there is none. After a timeout the request may still be applied
   *   later
   */
  propose(request: Omit<Request, EncodedOperation>, origin: Origin = {}): Promise<Reply> {
    const { by, term, isTriedOnce = false } = origin;
    const { clock, prioritizesRevocation } = this.#options;
    const isRevocation = prioritizesRevocation === true && request.leaseRevoke !== undefined;
    // A member that replays its log is ready only after this request, and makes one at a time.
    const isPublication = request.clusterMemberAttrSet !== undefined;
    if (!isPublication && this.#isOverloaded(term !== undefined || isRevocation ? OWN_WORK_FACTOR : 1))
      return Promise.reject(new ServerError('RequestTooManyRequests'));
    const startedMs = clock.monotonic();
    const { promise, resolve, reject } = Promise.withResolvers<Reply>();
    const waiter: Waiter = {
      applied: (_, reply) => {
        this.#onSettled(request, true, clock.monotonic() - startedMs);
        resolve(reply as Reply);
      },
      failed: (error, isApplied = false) => {
        this.#onSettled(request, isApplied, clock.monotonic() - startedMs);
        reject(error);
      },
      get isCancelled() {
        return origin.cancelled === true;
      },
      isTriedOnce,
    };
    this.#operations.submitRequest(request, waiter, by, term);
    return promise;
  }

  /**
   * Proposes an encoded operation. The bytes are copied. `waiter` gets the result of {@link propose}.
   */
  submit(operation: EncodedOperation, body: Uint8Array, waiter: Waiter, by: Identity | undefined): void {
    if (this.#isOverloaded()) waiter.failed(new ServerError('RequestTooManyRequests'));
    else if (body.length < LONG_PROPOSAL_BYTES) this.#operations.submit(operation, body, waiter, by);
    else this.#submitLong(operation, body, waiter, by);
  }

  /** Called by the state machine: see {@link Operations.claim}. */
  claim(idLow: number, idHigh: number): Waiter | undefined {
    return this.#operations.claim(idLow, idHigh);
  }

  /** Like {@link propose}, but through the driver's promise. It is repeated until no other change is pending. */
  async proposeChange(change: MemberChange): Promise<Reply> {
    const { driver, ids, clock, timeoutMs } = this.#options;
    const deadlineMs = clock.monotonic() + timeoutMs;
    for (;;) {
      const id = ids.next();
      const sinceMs = clock.monotonic();
      this.#pendingChanges++;
      try {
        const outcome = await driver.proposeChange(id, encodeMemberChange(id, change));
        if (outcome.ok) return outcome.reply;
        throw outcome.error;
      } catch (error) {
        if (!(error instanceof RaftError && error.code === 'CHANGE_PENDING')) throw this.#toServerError(error, sinceMs);
        if (clock.monotonic() >= deadlineMs) throw new ServerError('Timeout', { cause: error });
      } finally {
        this.#pendingChanges--;
      }
      await pause(clock, CHANGE_RETRY_MS);
    }
  }

  #submitLong(operation: EncodedOperation, body: Uint8Array, waiter: Waiter, by: Identity | undefined): void {
    this.#window.submit(body, waiter, (bytes, counted) => this.#operations.submit(operation, bytes, counted, by));
  }

  /** Converts the error of a request that got no outcome, and counts it. */
  #toServerError(error: unknown, sinceMs: number): unknown {
    const condition = error instanceof RaftError ? CONDITIONS[error.code] : undefined;
    if (condition === undefined) return error;
    this.#onFailed();
    if (this.#options.hasLostFiles?.()) return filesLostError();
    return new ServerError(this.#likelyCause(condition, sinceMs), { cause: error });
  }

  #likelyCause(condition: Condition, sinceMs: number): Condition {
    if (condition === 'Timeout') return this.#options.timeoutCondition(sinceMs);
    // A member that is cut off also loses its leader, although that one may be healthy.
    const isCutOff = condition === 'TimeoutDueToLeaderFail' && !this.#options.hasSeenElection(sinceMs);
    return isCutOff ? 'TimeoutDueToConnectionLost' : condition;
  }

  /** Whether too many requests are pending, or too many committed entries are not applied. */
  #isOverloaded(factor = 1): boolean {
    return this.pending >= factor * MAX_OPEN_CALLS || this.#options.driver.backlog > factor * MAX_UNAPPLIED_ENTRIES;
  }
}
