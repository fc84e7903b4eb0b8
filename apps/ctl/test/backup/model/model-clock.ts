import { setImmediate } from 'node:timers/promises';
import type { Clock, Timer } from '@kontiki/std';

/** A clock that a test advances, and whose wall time can jump. */
export class ModelClock implements Clock {
  #monotonicMs = 0;
  #offsetMs = Date.UTC(2026, 11, 20);
  readonly #timers = new Set<{ readonly dueMs: number; callback(): void }>();

  now(): number {
    return this.#monotonicMs + this.#offsetMs;
  }

  monotonic(): number {
    return this.#monotonicMs;
  }

  after(delayMs: number, callback: () => void): Timer {
    const timer = { dueMs: this.#monotonicMs + delayMs, callback };
    this.#timers.add(timer);
    return { cancel: () => void this.#timers.delete(timer) };
  }

  every(): Timer {
    throw new Error('backups have no periodic timers');
  }

  jump(ms: number): void {
    this.#offsetMs += ms;
  }

  /** All that is under test works in memory, so it has come to rest after one event-loop iteration. */
  async advance(ms: number): Promise<void> {
    const endMs = this.#monotonicMs + ms;
    for (;;) {
      await setImmediate();
      const [next] = [...this.#timers].sort((a, b) => a.dueMs - b.dueMs);
      if (next === undefined || next.dueMs > endMs) break;
      this.#timers.delete(next);
      this.#monotonicMs = Math.max(this.#monotonicMs, next.dueMs);
      next.callback();
    }
    this.#monotonicMs = endMs;
  }
}
