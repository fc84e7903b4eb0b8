import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { Attachments } from './attachments.js';

const steps = fc.array(
  fc.oneof(
    { weight: 6, arbitrary: fc.record({ kind: fc.constant('attach' as const), key: fc.nat(20), id: fc.nat(8) }) },
    { weight: 2, arbitrary: fc.record({ kind: fc.constant('detach' as const), key: fc.nat(20) }) },
    { weight: 1, arbitrary: fc.record({ kind: fc.constant('detach all' as const), id: fc.nat(8) }) },
    { weight: 1, arbitrary: fc.record({ kind: fc.constant('clear' as const) }) },
  ),
  { maxLength: 60, size: 'max' },
);

it('has the same pairs as a list, whatever the size of its maps', () =>
  fc.assert(
    fc.property(steps, fc.integer({ min: 1, max: 10 }), (list, maxMapSize) => {
      const attachments = new Attachments(maxMapSize);
      let pairs: (readonly [key: string, id: bigint])[] = [];
      const keysOf = (id: bigint): string[] => pairs.filter((pair) => pair[1] === id).map(([key]) => key);
      for (const step of list) {
        if (step.kind === 'attach') {
          const [key, id] = [`k${step.key}`, BigInt(step.id)];
          attachments.attach(id, key);
          pairs = [...pairs.filter((pair) => pair[0] !== key), [key, id]];
        } else if (step.kind === 'detach') {
          attachments.detach(`k${step.key}`);
          pairs = pairs.filter(([key]) => key !== `k${step.key}`);
        } else if (step.kind === 'detach all') {
          expect(attachments.detachAll(BigInt(step.id))).toEqual(keysOf(BigInt(step.id)).toSorted());
          pairs = pairs.filter(([, id]) => id !== BigInt(step.id));
        } else {
          attachments.clear();
          pairs = [];
        }
        expect([...attachments.all()].map(String).toSorted()).toEqual(pairs.map(String).toSorted());
        for (let id = 0n; id <= 8n; id++) expect([...attachments.keysOf(id)].toSorted()).toEqual(keysOf(id).toSorted());
        expect(attachments.keyBytes).toBe(pairs.map(([key]) => key).join('').length);
        for (const [key, id] of pairs) expect(attachments.leaseOf(key)).toBe(id);
      }
    }),
  ));
