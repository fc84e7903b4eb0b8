/** Loaded before each test file: compares byte arrays natively. Vitest compares each byte as a separate value. */
import { expect } from 'vitest';

/** @returns `undefined` to leave the comparison to Vitest, which also treats different classes as different */
function equalBytes(a: unknown, b: unknown): boolean | undefined {
  if (!(a instanceof Uint8Array && b instanceof Uint8Array) || a.constructor !== b.constructor) return undefined;
  return Buffer.compare(a, b) === 0;
}

// Test files share their worker, and so its list of testers.
const isAdded = Symbol.for('kontiki.equalBytes');
if (!Reflect.has(globalThis, isAdded)) expect.addEqualityTesters([equalBytes]);
Reflect.set(globalThis, isAdded, true);
