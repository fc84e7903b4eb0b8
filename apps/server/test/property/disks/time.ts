import { ManualClock } from '@kontiki/std/testing';

/** Nothing may take longer than this: it hangs. */
const PATIENCE_MS = 60_000;

/** Time that passes while somebody waits for something, and no other time. */
export class SimulatedTime {
  readonly clock = new ManualClock();

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.clock.after(ms, resolve));
  }

  /** Lets time pass until the promise is settled; answers as it does. */
  async until<T>(promise: Promise<T>, what: string): Promise<T> {
    let settled = false;
    const settle = (): void => {
      settled = true;
    };
    promise.then(settle, settle);
    const endMs = this.clock.monotonic() + PATIENCE_MS;
    while (!settled) {
      if (this.clock.monotonic() > endMs) throw new Error(`it hangs: ${what}`);
      await this.clock.advance(1);
    }
    return promise;
  }
}
