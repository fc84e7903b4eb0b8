/**
 * Node defines these globals with getters, which optimized code has to call each time. That adds a third to the cost
 * of reading the clock, which each request does several times.
 */
export function makeGlobalsPlain(): void {
  for (const name of ['performance', 'Buffer'] as const) {
    Object.defineProperty(globalThis, name, { value: globalThis[name], writable: true });
  }
}
