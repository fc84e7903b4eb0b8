import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { StreamTable } from './stream-table.js';

it('behaves like a map, however long some streams stay open', async () => {
  // Opens a stream, or ends an open one, usually a recent one.
  const step = fc.oneof(fc.constant('open' as const), fc.record({ back: fc.nat(3) }), fc.record({ back: fc.nat(200) }));
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 400, size: 'max' }), (steps) => {
      const table = new StreamTable<{ readonly id: number }>();
      const twin = new Map<number, { readonly id: number }>();
      let lastId = -1;
      for (const one of steps) {
        if (one === 'open') {
          const stream = { id: (lastId += 2) };
          table.add(stream);
          twin.set(stream.id, stream);
        } else {
          const id = [...twin.keys()].at(-1 - one.back) ?? lastId + 2;
          table.delete(id);
          twin.delete(id);
        }
        expect(table.size).toBe(twin.size);
      }
      expect(table.all()).toEqual([...twin.values()]);
      for (let id = 1; id <= lastId + 2; id += 2) expect(table.get(id)).toBe(twin.get(id));
    }),
  );
});
