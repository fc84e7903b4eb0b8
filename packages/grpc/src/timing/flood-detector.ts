/** A flood is this many waiting chunks, most of the time for `ONSET_MS`. Bursts, and a few clients with much to do, are none. */
const MIN_WAITING = 64;
const ONSET_MS = 500;
/** Data that waits longer shows that clients need all of the server: they send more whether they get responses or not. */
const MAX_WAIT_MS = 1_000;
/** So often a flood has to show itself anew, at full speed: the clients may only be waiting because of the pauses. */
const RECHECK_MS = 60_000;
/**
 * Pauses need requests of quiet clients at this many moments within `QUIET_MS`. A health probe alone is not enough, nor is a stall, after which
 * all clients seem to have been idle.
 */
const QUIET_MOMENTS = 8;
const MOMENT_MS = 25;
const QUIET_MS = 1_000;
/** With a larger share of the requests, the quiet clients are the load. It is a moving average, with this weight of a request. */
const MAX_QUIET_SHARE = 0.2;
const WEIGHT = 1 / 256;

/** Tells whether many clients send as much as they can, and whether there are quiet ones who would suffer from it. */
export class FloodDetector {
  /** The last moments with requests of quiet clients, as a ring. */
  readonly #quietMs: Float64Array = new Float64Array(QUIET_MOMENTS).fill(Number.NEGATIVE_INFINITY);
  #oldestQuiet = 0;
  #lastQuietMs = Number.NEGATIVE_INFINITY;
  #quietShare = 0;
  /** Rises with the time in which many wait, up to twice `ONSET_MS`, and falls with the other time. */
  #levelMs = 0;
  #risingSinceMs = 0;
  #lastTurnMs = 0;
  #areManyWaiting = false;

  /** Reports a request of a client that was idle. */
  quietRequest(nowMs: number): void {
    this.#quietShare += WEIGHT * (1 - this.#quietShare);
    if (nowMs - this.#lastQuietMs < MOMENT_MS) return;
    this.#lastQuietMs = nowMs;
    this.#quietMs[this.#oldestQuiet] = nowMs;
    this.#oldestQuiet = (this.#oldestQuiet + 1) % QUIET_MOMENTS;
  }

  /** Reports a turn: how long its data has waited, and how many chunks still wait. */
  turnTaken(nowMs: number, waitedMs: number, waiting: number): void {
    this.#quietShare -= WEIGHT * this.#quietShare;
    const elapsedMs = nowMs - this.#lastTurnMs;
    const levelMs = this.#levelMs + (this.#areManyWaiting ? elapsedMs : -elapsedMs);
    const beginsAnew = waitedMs > MAX_WAIT_MS || nowMs - this.#risingSinceMs >= RECHECK_MS;
    this.#levelMs = beginsAnew ? 0 : Math.max(0, Math.min(levelMs, 2 * ONSET_MS));
    if (this.#levelMs === 0) this.#risingSinceMs = nowMs;
    this.#lastTurnMs = nowMs;
    this.#areManyWaiting = waiting >= MIN_WAITING;
  }

  hasQuietClients(nowMs: number): boolean {
    return nowMs - this.#lastQuietMs <= QUIET_MS;
  }

  needsPacing(nowMs: number): boolean {
    const isFlooded = this.#areManyWaiting && this.#levelMs >= ONSET_MS && this.#quietShare <= MAX_QUIET_SHARE;
    return isFlooded && nowMs - this.#quietMs[this.#oldestQuiet]! <= QUIET_MS;
  }
}
