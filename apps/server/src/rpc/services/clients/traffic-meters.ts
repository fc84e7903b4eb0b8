import type { RequestCounter } from '@kontiki/grpc';
import type { kontiki } from '@kontiki/proto';
import type { Clock, Timer } from '@kontiki/std';
import type { Client } from '../../../memory/renewers.js';

/** The recent traffic is that of the last one to two such periods. */
const PERIOD_MS = 10_000;

type Totals = Omit<kontiki.ClientTraffic, 'windowMs'>;
const NOTHING: Totals = { requests: 0, receivedBytes: 0, sentBytes: 0 };

/** The port for the bytes that a socket has carried since it was opened. */
export interface ByteCounts {
  readonly bytesRead: number;
  readonly bytesWritten: number;
}

/** The traffic of one connection. The transport raises `requests`, which is all that a request costs. */
export class Meter implements RequestCounter {
  requests = 0;
  client: Client;
  readonly #socket: ByteCounts;
  /** At the start of the last period, and of the current one. */
  #older = NOTHING;
  #newer = NOTHING;

  constructor(client: Client, socket: ByteCounts) {
    this.client = client;
    this.#socket = socket;
  }

  beginPeriod(): void {
    this.#older = this.#newer;
    this.#newer = this.#since(NOTHING);
  }

  get recent(): Totals {
    return this.#since(this.#older);
  }

  #since({ requests, receivedBytes, sentBytes }: Totals): Totals {
    return {
      requests: this.requests - requests,
      receivedBytes: this.#socket.bytesRead - receivedBytes,
      sentBytes: this.#socket.bytesWritten - sentBytes,
    };
  }
}

/** The meters of all open connections. Its timer runs only while there are any. */
export class TrafficMeters {
  readonly #clock: Pick<Clock, 'monotonic' | 'every'>;
  readonly #meters = new Set<Meter>();
  #timer: Timer | undefined;
  /** When the last period began, and the current one. */
  #olderMs = 0;
  #newerMs = 0;

  constructor(clock: Pick<Clock, 'monotonic' | 'every'>) {
    this.#clock = clock;
  }

  add(meter: Meter): void {
    if (this.#meters.add(meter).size > 1) return;
    this.#newerMs = this.#clock.monotonic();
    // With a shorter window, the first request would look like a high rate.
    this.#olderMs = this.#newerMs - PERIOD_MS;
    this.#timer = this.#clock.every(PERIOD_MS, () => {
      [this.#olderMs, this.#newerMs] = [this.#newerMs, this.#clock.monotonic()];
      for (const each of this.#meters) each.beginPeriod();
    });
  }

  delete(meter: Meter): void {
    if (this.#meters.delete(meter) && this.#meters.size === 0) this.#timer?.cancel();
  }

  /** In the order in which the connections were opened. Others may open and close during the iteration. */
  *recent(): Iterable<readonly [Client, kontiki.ClientTraffic]> {
    for (const { client, recent } of this.#meters)
      yield [client, { ...recent, windowMs: Math.round(this.#clock.monotonic() - this.#olderMs) }];
  }
}
