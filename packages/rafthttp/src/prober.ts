import type { Agent } from 'node:http';
import { hexId } from '@kontiki/cluster';
import { type Histogram, messageOf, type Timer } from '@kontiki/std';
import type { PeerContext } from './context.js';
import { onceConnected, requestTarget, type UrlPicker } from './dial.js';
import { PeerError } from './errors.js';
import { type InFlightRequest, startRequest } from './in-flight-request.js';

export const PROBING_PATH = '/raft/probing';

export interface ProberOptions {
  readonly peer: bigint;
  readonly picker: UrlPicker;
  readonly agent: Agent;
  readonly roundTripSeconds: Histogram;
}

/** Number of probes between two warnings about the same clock. */
const PROBES_PER_WARNING = 8;

/** Requests the time from a peer at an interval, to measure the round-trip time and the difference of the clocks. */
export class Prober {
  readonly #options: ProberOptions;
  readonly #context: PeerContext;
  readonly #timer: Timer;
  #inFlight: InFlightRequest | undefined;
  #probesUntilWarning = 0;

  constructor(options: ProberOptions, context: PeerContext) {
    this.#options = options;
    this.#context = context;
    // Within the read timeout, so that the peer does not close the connection.
    this.#timer = context.clock.every(context.limits.readMs * 0.8, () => this.#probe());
  }

  stop(): void {
    this.#timer.cancel();
    this.#inFlight?.abort(new PeerError('PEER_CLOSED', 'stopped'));
  }

  #probe(): void {
    const { picker, agent } = this.#options;
    const { clock, limits } = this.#context;
    const url = picker.pick();
    if (url === undefined || this.#inFlight !== undefined) return;
    const sentAtMs = clock.now();
    let probe: InFlightRequest;
    try {
      probe = startRequest({ ...requestTarget(url, PROBING_PATH), agent }, limits.readMs, this.#context);
    } catch (error) {
      this.#failed(error);
      return;
    }
    this.#inFlight = probe;
    let startedMs = clock.monotonic();
    probe.request.once('socket', (socket) => {
      // Establishing a connection is not part of the round trip.
      onceConnected(socket, () => void (startedMs = clock.monotonic()));
    });
    probe.request.end();
    probe.response
      .then(
        ({ status, body }) => this.#onResponse(status, body, sentAtMs, clock.monotonic() - startedMs),
        (error: unknown) => this.#failed(error),
      )
      .finally(() => {
        this.#inFlight = undefined;
      });
  }

  #onResponse(status: number, body: string, sentAtMs: number, roundTripMs: number): void {
    const peerMs = status === 200 ? timeOf(body) : undefined;
    if (peerMs === undefined) {
      this.#failed(new PeerError('PEER_REFUSED', `invalid response with status ${status}`));
      return;
    }
    const { clock, limits, logger } = this.#context;
    this.#options.roundTripSeconds.observe(roundTripMs / 1000);
    // The peer read its clock at some time between request and response. Only what lies outside of that is certain:
    // either process may have stood still for most of the round trip.
    const differenceMs = Math.max(sentAtMs - peerMs, peerMs - clock.now());
    if (differenceMs <= limits.clockDifferenceMs) {
      this.#probesUntilWarning = 0;
      return;
    }
    if (this.#probesUntilWarning-- > 0) return;
    this.#probesUntilWarning = PROBES_PER_WARNING - 1;
    logger.warn('prober found high clock drift', {
      'remote-peer-id': hexId(this.#options.peer),
      'clock-drift': `${(differenceMs / 1000).toFixed(3)}s`,
      rtt: `${(roundTripMs / 1000).toFixed(6)}s`,
    });
  }

  /** Only a debug message, because the streams report a disconnected peer. */
  #failed(error: unknown): void {
    const { logger } = this.#context;
    logger.debug('probing failed', { 'remote-peer-id': hexId(this.#options.peer), error: messageOf(error) });
  }
}

/** Body of the response to a probe. */
export function probeResponse(nowMs: number): string {
  return `${JSON.stringify({ OK: true, Now: new Date(nowMs).toISOString() })}\n`;
}

/** Time of the peer in the response to a probe; `undefined` if it is invalid. */
export function timeOf(body: string): number | undefined {
  try {
    const { OK: ok, Now: now } = JSON.parse(body) as { readonly OK?: unknown; readonly Now?: unknown };
    const ms = Date.parse(String(now));
    return ok === true && !Number.isNaN(ms) ? ms : undefined;
  } catch {
    return undefined;
  }
}
