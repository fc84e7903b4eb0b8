import type { Client, ClusterMember } from '@kontiki-tools/harness';

const EVERY_MS = 10;
/** Longer than any measurement, so that no timeout of the client shapes the result. */
const TIMEOUT_MS = 600_000;

/** What the writes to one member met. */
export interface WriteRecord {
  /** The longest time in which none was acknowledged. */
  readonly pauseMs: number;
  /** Time from the last acknowledged one to the end. */
  readonly silentMs: number;
  /** The longest time from a request to its acknowledgement. */
  readonly slowestMs: number;
  readonly errors: ReadonlySet<string>;
}

/** Sends puts to one member at a fixed rate, without waiting for the earlier ones. */
export class SteadyWriter {
  readonly #client: Client;
  readonly #value: Buffer;
  readonly #timer: NodeJS.Timeout;
  readonly #errors = new Set<string>();
  #acknowledgedAt = performance.now();
  #pauseMs = 0;
  #slowestMs = 0;

  constructor(member: ClusterMember, valueBytes = 1000) {
    this.#value = Buffer.alloc(valueBytes, 'v');
    this.#client = member.connect();
    this.#timer = setInterval(() => void this.#put(Buffer.from(member.name)), EVERY_MS);
  }

  /** Forgets what has happened so far. */
  reset(): void {
    this.#acknowledgedAt = performance.now();
    this.#pauseMs = this.#slowestMs = 0;
    this.#errors.clear();
  }

  get record(): WriteRecord {
    const silentMs = performance.now() - this.#acknowledgedAt;
    const pauseMs = Math.max(this.#pauseMs, silentMs);
    return { pauseMs, silentMs, slowestMs: this.#slowestMs, errors: new Set(this.#errors) };
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#client.close();
  }

  async #put(key: Buffer): Promise<void> {
    const sentAt = performance.now();
    const reply = await this.#client.kv.put({ key, value: this.#value }, { timeoutMs: TIMEOUT_MS });
    if (!reply.ok) return void this.#errors.add(reply.details);
    const now = performance.now();
    this.#pauseMs = Math.max(this.#pauseMs, now - this.#acknowledgedAt);
    this.#slowestMs = Math.max(this.#slowestMs, now - sentAt);
    this.#acknowledgedAt = now;
  }
}
