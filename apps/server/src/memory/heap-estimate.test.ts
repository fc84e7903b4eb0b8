import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { estimateData } from './estimate.js';
import { bindingHeapLimit, estimateHeap, HEAP_BASE_BYTES } from './heap-estimate.js';
import { fullestOf, type Stored, stateOf } from './states.js';

const MIB = 2 ** 20;

function storedOf(keys: number, keyLength: number, attached: number, heapBytes: number): Stored {
  const store = { size: keys, indexSize: { keys, keyBytes: keys * keyLength, oldVersions: 0 }, deletionBytes: 0 };
  const leases = { size: 1, attachedCount: attached, attachedKeyBytes: attached * keyLength };
  const data = estimateHeap(store, leases, heapBytes);
  const heap = { budgetBytes: heapBytes, data, fileBytes: 0, baseBytes: HEAP_BASE_BYTES };
  return { budgetBytes: 2 ** 40, data: estimateData(store, leases), fileBytes: 0, heap };
}

it('keys with leases, which live in the heap, are refused before they fill it, and can still be updated', async () => {
  const sizes = fc.tuple(fc.integer({ min: 1, max: 10_000 }), fc.integer({ min: 64, max: 8192 }));
  await fc.assert(
    fc.property(sizes, ([keyLength, mebibytes]) => {
      const keys = Math.floor((mebibytes * MIB) / (keyLength + 100));
      const stored = storedOf(keys, keyLength, keys, mebibytes * MIB);
      expect(stateOf(stored, false)).toBe('full');
      expect(fullestOf(stored)).toBe(stored.heap);
    }),
  );
});

it('the characters of other keys need not fit into the heap', () => {
  expect(stateOf(storedOf(400_000, 1000, 0, 128 * MIB), false)).toBe('normal');
});

it('a heap that is as large as the budget is no second limit', () => {
  expect(bindingHeapLimit(512 * MIB, 512 * MIB)).toBeUndefined();
  expect(bindingHeapLimit(512 * MIB, undefined)).toBe(512 * MIB);
});
