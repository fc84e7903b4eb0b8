import { ProcessLifetime, SimClock } from '@kontiki/sim';
import { type Clock, pause } from '@kontiki/std';
import type { World } from '../world/world.js';

/** The time of a world, as a script sees it. It passes only while the script waits. */
export class SimulatedTime {
  readonly clock: Clock & { advance(ms: number): Promise<void> };
  readonly #world: World;
  #isPassing = false;

  constructor(world: World) {
    this.#world = world;
    const advance = (ms: number): Promise<void> => this.until(this.sleep(ms), 'a pause', ms + 1);
    this.clock = Object.assign(new SimClock(new ProcessLifetime(world.simulation.timeline)), { advance });
  }

  /** Does not itself let time pass. */
  sleep(ms: number): Promise<void> {
    return pause(this.clock, ms);
  }

  /** Lets time pass until the promise has settled. Calls may be nested. @throws Violation if a rule is broken meanwhile */
  async until<T>(promise: Promise<T>, what: string, limitMs = 60_000): Promise<T> {
    if (this.#isPassing) return promise;
    let isSettled = false;
    void Promise.allSettled([promise]).then(() => (isSettled = true));
    this.#isPassing = true;
    try {
      await this.#world.simulation.run(this.#world.nowMs + limitMs, () => isSettled);
    } finally {
      this.#isPassing = false;
    }
    if (!isSettled) throw new Error(`${what} has not ended after ${limitMs / 1000} simulated seconds`);
    return promise;
  }
}
