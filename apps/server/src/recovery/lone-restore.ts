/*
 * A member that was restored alone is a complete cluster, which would serve old data beside the cluster that it came
 * from. So it looks for that cluster before it publishes its client URLs, which its gate waits for. Those URLs are also
 * the durable record that the check is over: a member that has served has them, whichever release it ran.
 */
import type { PeerRole } from '@kontiki/cluster';
import { withReason } from '@kontiki/daemon/log';
import { type Clock, type Logger, pause } from '@kontiki/std';
import { STEP_MS } from './silence-counter.js';

const STEPS_PER_PROBE = 4;
/** Members dial a missing peer at least once a second. */
const SILENT_STEPS = 8;
/** After another cluster was seen, or while one calls that may be electing a leader. */
const SETTLING_STEPS = 20;
const LOG_STEPS = 240;

export interface LoneRestoreOptions {
  readonly clock: Clock;
  readonly logger: Pick<Logger, 'warn'>;
  /** The peer URLs of each other member that the flags name. */
  readonly named: readonly (readonly string[])[];
  /** For which nobody had called the peer address when the member began to run. */
  readonly silentSteps: number;
  /** Whether a member of any cluster responds. Must resolve within a few seconds, and never reject. */
  responds(peerUrls: readonly string[]): Promise<boolean>;
  /** Must become false if the log shows that the member has published its client URLs in an earlier run. */
  isUnpublished(): boolean;
}

/** Keeps a member that was restored alone from serving while another cluster claims its place. */
export class LoneRestore {
  readonly #options: LoneRestoreOptions;
  readonly #probing = new Set<readonly string[]>();
  /** The peer URLs at which another cluster was seen since the last log line. */
  readonly #seenAt = new Set<string>();
  #step = 0;
  #endStep: number;
  #nextLogStep = 0;
  #hasRival = false;
  #isOver = false;

  constructor(options: LoneRestoreOptions) {
    this.#options = options;
    // Named members were not probed in that time. A request that has just arrived is handled within the first step.
    this.#endStep = Math.max(1, SILENT_STEPS - (options.named.length === 0 ? options.silentSteps : 0));
  }

  /** Whether the check is still to be passed. No peer can belong to this member's cluster until then. */
  get isPending(): boolean {
    return !this.#isOver && this.#options.isUnpublished();
  }

  /** Whether it is pending because another cluster was seen. */
  get hasRival(): boolean {
    return this.#hasRival && this.isPending;
  }

  /** To be called for each request of a peer. */
  noteCall(role: PeerRole | undefined, url: string): void {
    if (!this.isPending) return;
    if (role === 'leader') this.#noteRival(url);
    else this.#endStep = Math.max(this.#endStep, SETTLING_STEPS);
  }

  /** Resolves when the member may serve. @throws the signal's reason */
  async wait(signal: AbortSignal): Promise<void> {
    const { clock, named } = this.#options;
    for (; this.isPending && (this.#step < this.#endStep || this.#probing.size > 0); this.#step++) {
      const isDue = this.#step % STEPS_PER_PROBE === 0 && this.#step < this.#endStep;
      if (isDue) for (const urls of named) void this.#probe(urls);
      await pause(clock, STEP_MS, signal);
      if (this.#seenAt.size > 0 && this.#step >= this.#nextLogStep) this.#log();
    }
    this.#isOver = true;
  }

  async #probe(urls: readonly string[]): Promise<void> {
    if (this.#probing.has(urls)) return;
    this.#probing.add(urls);
    if (await this.#options.responds(urls)) this.#noteRival(urls.join());
    this.#probing.delete(urls);
  }

  #noteRival(url: string): void {
    this.#hasRival = true;
    this.#endStep = this.#step + SETTLING_STEPS;
    // The sender of a request chooses its URL.
    if (this.#seenAt.size <= this.#options.named.length) this.#seenAt.add(url);
  }

  #log(): void {
    this.#options.logger.warn(
      'this member was restored alone, and refuses clients while members of another cluster are running',
      withReason('not-serving', { 'remote-peer-urls': [...this.#seenAt], remedy: LONE_RESTORE_REMEDY }),
    );
    this.#seenAt.clear();
    this.#nextLogStep = this.#step + LOG_STEPS;
  }
}

export const LONE_RESTORE_REMEDY: string =
  'To use the restored data, stop the other members and move their data away; this one then serves. To keep their data, replace this member ' +
  '(docs/guides/lose-a-member.md). For a separate copy, use another peer address, and name only this member in --initial-cluster';
