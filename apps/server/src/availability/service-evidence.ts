import type { Member } from '@kontiki/cluster';
import type { Clock } from '@kontiki/std';

/** The first probes follow each other quickly, because the others may be electing a successor of this member. */
const FIRST_INTERVAL_MS = 100;
const MAX_INTERVAL_MS = 2000;
/** Longer than an election among the others, so that clients do not return here meanwhile. */
const VALID_MS = 10_000;

export interface ServiceEvidenceOptions {
  readonly clock: Pick<Clock, 'monotonic'>;
  otherVoters(): readonly Member[];
  /** Must resolve within a few seconds, and never reject. */
  servesClients(member: Member): Promise<boolean>;
  /** Called whenever a voter has been seen to serve. */
  onFound(): void;
}

/** Tracks whether another voter has served clients recently. */
export class ServiceEvidence {
  readonly #options: ServiceEvidenceOptions;
  /** The members whose probe is running. One that does not respond must not delay the probes of the others. */
  readonly #asked = new Set<bigint>();
  #validUntilMs: number = Number.NEGATIVE_INFINITY;
  #nextProbeMs: number = Number.NEGATIVE_INFINITY;
  #intervalMs: number = FIRST_INTERVAL_MS;

  constructor(options: ServiceEvidenceOptions) {
    this.#options = options;
  }

  get isRecent(): boolean {
    return this.#options.clock.monotonic() < this.#validUntilMs;
  }

  /** Probes the other voters if that is due. To be called regularly while the evidence is needed. */
  refresh(): void {
    const { clock, otherVoters, servesClients, onFound } = this.#options;
    const nowMs = clock.monotonic();
    if (nowMs < this.#nextProbeMs) return;
    const hasPaused = nowMs > this.#nextProbeMs + VALID_MS;
    this.#intervalMs = hasPaused ? FIRST_INTERVAL_MS : Math.min(2 * this.#intervalMs, MAX_INTERVAL_MS);
    this.#nextProbeMs = nowMs + this.#intervalMs;
    for (const member of otherVoters().filter(({ id }) => !this.#asked.has(id))) {
      this.#asked.add(member.id);
      void servesClients(member).then((serves) => {
        this.#asked.delete(member.id);
        if (!serves) return;
        this.#validUntilMs = clock.monotonic() + VALID_MS;
        onFound();
      });
    }
  }
}
