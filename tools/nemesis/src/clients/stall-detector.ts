import { setTimeout as sleep } from 'node:timers/promises';
import type { Stall } from '../locks/check-holds.js';

const BEAT_MS = 10;
/** A timer that is late by this much counts as a stall. */
const LATE_MS = 30;
/** A stall of this length means that the process or the machine was suspended. */
const ASLEEP_MS = 1_000;

/** Detects stalls of this process, so that checks can ignore what it could not observe. */
export class StallDetector {
  readonly #timer: NodeJS.Timeout;
  #stalls: Stall[] = [];
  #lastMs: number = performance.now();
  /** The time without suspensions so far. */
  activeMs = 0;
  /** The number of suspensions. */
  suspensions = 0;

  constructor() {
    this.#timer = setInterval(() => this.#beat(), BEAT_MS);
  }

  /** Waits for a condition. @returns false if it was not met within this many milliseconds without suspensions */
  async until(isSo: () => boolean, withinMs: number): Promise<boolean> {
    for (const endMs = this.activeMs + withinMs; !isSo(); await sleep(10)) if (this.activeMs > endMs) return false;
    return true;
  }

  /** Returns the stalls so far, each once. */
  take(): readonly Stall[] {
    this.#beat();
    const stalls = this.#stalls;
    this.#stalls = [];
    return stalls;
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  #beat(): void {
    const nowMs = performance.now();
    const passedMs = nowMs - this.#lastMs;
    if (passedMs > BEAT_MS + LATE_MS) this.#stalls.push({ fromMs: this.#lastMs, toMs: nowMs });
    if (passedMs < ASLEEP_MS) this.activeMs += passedMs;
    else this.suspensions += 1;
    this.#lastMs = nowMs;
  }
}
