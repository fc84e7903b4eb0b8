import type { TimeSlicer } from '../time-slicer.js';

/**
 * Work in short steps. It yields `undefined` where it can be interrupted, and a function where it needs the disk. That
 * function reads in another thread; if it is not called, the next step reads by itself and blocks.
 */
export type Steps<T> = Generator<(() => Promise<unknown>) | undefined, T, void>;

/** Runs all steps without blocking for longer than a time slice. @param check  called after every pause; may throw to abort */
export async function runInSlices<T>(steps: Steps<T>, slices: TimeSlicer, check: () => void): Promise<T> {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
    if (step.value !== undefined) await slices.waitFor(step.value());
    else if (slices.isExpired) await slices.yield();
    else continue;
    check();
  }
}

/** Runs all steps at once, and waits for the disk in this thread. */
export function runBlocking<T>(steps: Steps<T>): T {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

/** Sequential access to items that may have to be read from the files. It holds positions, and no value. */
export interface Cursor<Item> {
  /** @returns the current item, valid until the next `peek` of any cursor or the end of the synchronous code; `undefined` if {@link fill} must run first */
  peek(): Item | undefined;
  /** Moves behind the item that `peek` has returned. */
  advance(): void;
  /** Makes `peek` return an item in the same step in which this ends. Throws `CORRUPT`. @returns false at the end */
  fill(): Steps<boolean>;
}
