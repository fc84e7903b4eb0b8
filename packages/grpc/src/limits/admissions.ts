import { type Permit, Semaphore } from '@kontiki/std';

/** A call stops counting if it has received less than this for one of the times below. */
const PROGRESS_BYTES = 16 * 1024;
/** While its client could have sent more. */
const STALLED_CLIENT_MS = 1000;
/** While the server is behind, or the handler runs: that may wait for a lock that a waiting request would release. */
const STALLED_SERVER_MS = 10_000;
/** A longer time between two ticks is a stall of the server. */
const MAX_TICK_MS = 250;

/** A call whose request is longer than its window. */
export interface LongCall {
  /** Its connection. */
  readonly client: unknown;
  readonly payloadBytes: number;
  readonly endStreamReceived: boolean;
  /** Must allow the client to send the whole request. */
  onAdmitted(requestBytes: number): void;
}

interface Admission {
  readonly permit: Permit;
  progressBytes: number;
  stalledMs: number;
}

/**
 * Limits the long requests that all connections receive and handle at a time. Others get no more than their first window, so
 * their clients wait. A request is admitted whole, so it never waits for another one while it holds memory.
 */
export class Admissions {
  readonly #semaphore: Semaphore;
  readonly #calls = new Map<LongCall, Admission>();
  #tickedMs = Number.NEGATIVE_INFINITY;

  constructor(maxBytes: number) {
    this.#semaphore = new Semaphore(maxBytes);
  }

  /** Calls `onAdmitted`, now or in the turn of the connection. */
  request(call: LongCall, bytes: number): void {
    const admit = (): void => call.onAdmitted(bytes);
    const permit = this.#semaphore.acquire(admit, { weight: bytes, owner: call.client });
    this.#calls.set(call, { permit, progressBytes: 0, stalledMs: 0 });
    if (permit.isGranted) admit();
  }

  /** The call has its response, or waits no longer. Idempotent. */
  release(call: LongCall): void {
    const admission = this.#calls.get(call);
    this.#calls.delete(call);
    admission?.permit.release();
  }

  /** Stalled calls go on, but keep no others waiting. @param isBusy  whether received data waits to be processed */
  tick(nowMs: number, isBusy: boolean): void {
    const elapsedMs = Math.min(nowMs - this.#tickedMs, MAX_TICK_MS);
    this.#tickedMs = nowMs;
    for (const [call, admission] of [...this.#calls].filter(([, { permit }]) => permit.isGranted)) {
      admission.stalledMs += elapsedMs;
      if (call.payloadBytes >= admission.progressBytes + PROGRESS_BYTES) {
        admission.progressBytes = call.payloadBytes;
        admission.stalledMs = 0;
      }
      if (admission.stalledMs >= (isBusy || call.endStreamReceived ? STALLED_SERVER_MS : STALLED_CLIENT_MS)) {
        this.release(call);
      }
    }
  }
}
