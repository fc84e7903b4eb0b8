import { isStaleAuth, type LeaseForwarder } from './lease-forwarder.js';

/** Renewals that may wait in one stream before reading from the client is paused. */
const MAX_WAITING = 1000;
/** The default reason would capture a stack trace each time. */
const CANCELLED = new DOMException('This operation was aborted', 'AbortError');

export interface RenewalStreamOptions {
  readonly leases: Pick<LeaseForwarder, 'renewNow' | 'renewAll' | 'authRevision'>;
  /** Resolves when this member has the current users and roles. */
  readBarrier(): Promise<void>;
  /** Current revision of the store, for the response headers. */
  revision(): number;
  /**
   * Sends a response.
   * @param revision  read before the renewal, so that no response shows a lease as renewed at the revision that revoked
   *   it
   * @returns a promise if the client reads slowly: the next response must wait for it
   */
  respond(revision: number, id: bigint, ttlSeconds: number): void | Promise<void>;
  /** Whether authentication is disabled, so that no renewal needs {@link admit}. */
  isOpen(): boolean;
  /** Must reject if the client is not permitted to renew the lease. */
  admit(id: bigint): Promise<void>;
  /** Ends the stream with an error. */
  fail(error: unknown): void;
}

/**
 * Handles the renewals of one LeaseKeepAlive stream. Responses are sent in the order of the requests; one that waits
 * for a revoke delays those behind it, as in etcd. Requests that arrive together, or while others are processed, share
 * one request to the leader and one heartbeat round.
 */
export class RenewalStream {
  readonly #options: RenewalStreamOptions;
  /** `undefined` while no renewal is processed. */
  #waiting: bigint[] | undefined;
  /** Exists only while renewals are processed: clients open and cancel a stream for each single one, and aborting is slow. */
  #processing: AbortController | undefined;
  #isCancelled = false;
  #settled: Promise<void> | undefined;
  #resume: (() => void) | undefined;

  constructor(options: RenewalStreamOptions) {
    this.#options = options;
  }

  /**
   * Called for each request.
   * @returns a promise if the queue is full: the caller must wait for it before the next call
   */
  renew(id: bigint): void | Promise<void> {
    if (this.#isCancelled) return;
    if (this.#waiting !== undefined) {
      this.#waiting.push(id);
      if (this.#waiting.length < MAX_WAITING) return;
      return new Promise((resolve) => {
        this.#resume = resolve;
      });
    }
    const { leases, respond, revision, isOpen } = this.#options;
    if (isOpen()) {
      const revisionBefore = revision();
      const ttlSeconds = leases.renewNow(id);
      if (ttlSeconds !== undefined) return respond(revisionBefore, id, ttlSeconds);
    }
    this.#waiting = [id];
    this.#processing = new AbortController();
    this.#settled = this.#processAll();
  }

  /** To be called when the client disconnects. */
  cancel(): void {
    this.#isCancelled = true;
    this.#processing?.abort(CANCELLED);
  }

  /** Resolves when all responses are sent or the stream has failed, and at once if it was cancelled. */
  async settled(): Promise<void> {
    if (!this.#isCancelled) await this.#settled;
  }

  async #processAll(): Promise<void> {
    try {
      // Requests that arrived in the same chunk of bytes join the first one.
      await undefined;
      for (let ids = this.#takeWaiting(); ids.length > 0; ids = this.#takeWaiting()) await this.#process(ids);
      this.#waiting = this.#processing = undefined;
    } catch (error) {
      if (!this.#isCancelled) this.#options.fail(error);
    }
  }

  #takeWaiting(): readonly bigint[] {
    const taken = this.#waiting!;
    this.#waiting = [];
    this.#resume?.();
    this.#resume = undefined;
    return taken;
  }

  /** Waits for a read barrier only if users or roles have changed: leases could expire while a member catches up. */
  async #process(ids: readonly bigint[]): Promise<void> {
    try {
      await this.#admitAndRenew(ids, this.#options.leases.authRevision);
    } catch (error) {
      if (!isStaleAuth(error)) throw error;
      await this.#options.readBarrier();
      await this.#admitAndRenew(ids, undefined);
    }
  }

  async #admitAndRenew(ids: readonly bigint[], authRevision: number | undefined): Promise<void> {
    const { leases, respond, revision, isOpen, admit } = this.#options;
    const { signal } = this.#processing!;
    let admitted = 0;
    let failure: { readonly error: unknown } | undefined;
    try {
      for (; admitted < ids.length && !isOpen(); admitted++) await admit(ids[admitted]!);
    } catch (error) {
      failure = { error };
    }
    const revisionBefore = revision();
    const allowed = failure === undefined ? ids : ids.slice(0, admitted);
    await leases.renewAll(allowed, (id, ttlSeconds) => respond(revisionBefore, id, ttlSeconds), signal, authRevision);
    // Requests before the one that is not permitted still get a response.
    if (failure !== undefined) throw failure.error;
  }
}
