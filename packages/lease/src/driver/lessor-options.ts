import { CALLBACK, CLOCK, type Clock, type Logger, OBJECT, type OptionNames, required } from '@kontiki/std';
import type { LeaseTable } from '../lease-table.js';
import type { CountdownStep, LeaseCheckpoint, LeaseId } from '../types.js';

export interface LessorOptions {
  readonly table: LeaseTable;
  readonly clock: Clock;
  /**
   * Revokes an expired lease.
   * - Must lead to `table.revoke(id)` on every member, and resolve once that is done here. If it rejects, it is called again
   *   after the table's `retryMs`.
   * - Must have no effect if it is decided after this member ceased to be the primary, because another primary may have
   *   renewed the lease.
   * - Must settle.
   */
  readonly onExpired: (id: LeaseId) => Promise<void>;
  /**
   * Records checkpoints. Must lead to `table.checkpoint` on every member, and resolve once that is done here. Like
   * `onExpired` it must have no effect if it is decided too late, and must settle. Required if the table has `checkpointMs`
   * or `idleMs`.
   */
  readonly onCheckpoint?: (checkpoints: readonly LeaseCheckpoint[]) => Promise<void>;
  /**
   * Records a step of the countdowns. Like `onCheckpoint`, but must lead to `table.countDown`. Calls of both must take
   * effect in the order in which they were made. Required if the table has `idleMs`.
   */
  readonly onCountdown?: (step: CountdownStep) => Promise<void>;
  /**
   * Confirms that no other member became the primary after this one and before this call: in raft, with a read-index round
   * that begins after the call. Timers and the member's own state are not sufficient. If it rejects, no lease is renewed or
   * revoked. It may resolve on a former primary if `demote` was called before. Must settle.
   *
   * Leave it out for a single member, which becomes the primary by itself unless `promote` or `demote` is called first.
   */
  readonly confirmPrimary?: () => Promise<void>;
  /** Interval between checks for expired leases. Default 500. */
  readonly checkMs?: number;
  /** Maximum number of expired leases that wait for their revoke, and so per check. Default 500. */
  readonly maxRevokesPerCheck?: number;
  /** Maximum number of concurrent `onExpired` calls. Default 16. */
  readonly maxInFlight?: number;
  readonly logger?: Logger;
}

export const LESSOR_OPTIONS: OptionNames<LessorOptions> = {
  table: required(OBJECT),
  clock: required(CLOCK),
  onExpired: required(CALLBACK),
  onCheckpoint: true,
  onCountdown: true,
  confirmPrimary: true,
  checkMs: true,
  maxRevokesPerCheck: true,
  maxInFlight: true,
  logger: true,
};
