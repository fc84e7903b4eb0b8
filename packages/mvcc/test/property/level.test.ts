import { Deferred, toLatin1 } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { openLevelBackend } from '../../src/adapters/level.js';
import type { VersionCursor } from '../../src/backend/backend.js';
import { decodeKey, encodePut } from '../../src/codec.js';
import { interceptBatches, simulatedDisk, withoutGetSync } from '../level/databases.js';

const action = fc.oneof(
  fc.record({ kind: fc.constantFrom('add', 'drop'), at: fc.nat(), count: fc.integer({ min: 1, max: 40 }) }),
  fc.record({ kind: fc.constant('scan'), at: fc.nat(), keysOnly: fc.boolean() }),
  fc.record({ kind: fc.constantFrom('commit', 'step', 'step', 'read') }),
  fc.record({ kind: fc.constant('reopen'), hasGetSync: fc.boolean() }),
);

const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
const show = (ordinal: number, main: number, bytes: Uint8Array, keysOnly: boolean): string =>
  `${ordinal}@${main}=${keysOnly ? decodeKey(bytes) : toLatin1(bytes)}`;

it('the log on level reads and scans as a list does, at every step of a commit', async () => {
  const property = fc.property(fc.array(action, { maxLength: 40, size: 'max' }), async (actions) => {
    const [db, clock] = [simulatedDisk(), new ManualClock()];
    let backend = await openLevelBackend({ db, clock, cacheBytes: 10_000 });
    /** Holds a batch before it is written, and again before it resolves. */
    let gate: Deferred<void> | undefined;
    interceptBatches(db, async (write) => {
      await gate?.promise;
      await write();
      await gate?.promise;
    });
    const step = async (next: typeof gate): Promise<void> => {
      gate?.resolve();
      gate = next;
      await turn();
    };
    let list: { ordinal: number; main: number; bytes: Uint8Array }[] = [];
    let [next, main] = [1, 2];
    const scans: { scan: AsyncIterable<VersionCursor>; keysOnly: boolean; expected: string[] }[] = [];
    const check = async (): Promise<void> => {
      for (const { scan, keysOnly, expected } of scans.splice(0)) {
        const found: string[] = [];
        for await (const at of scan)
          while (at.next()) found.push(show(at.ordinal, at.main, at.bytes.subarray(at.start, at.end), keysOnly));
        expect(found).toEqual(expected);
      }
      const ordinals = Array.from({ length: next }, (_, i) => i + 1);
      for (let at = 0; at < next;) at = (await backend.history.fetch?.(ordinals, at)) ?? next;
      expect(list.map(({ ordinal }) => toLatin1(backend.history.read(ordinal)))).toEqual(
        list.map(({ bytes }) => toLatin1(bytes)),
      );
    };
    for (const one of [...actions, { kind: 'reopen', hasGetSync: true } as const]) {
      const { history } = backend;
      if (one.kind === 'add') {
        for (let i = 0; i < one.count; i++, next++) {
          main += Number((one.at + i) % 3 === 0);
          const bytes = encodePut(`k${next}`, 1, main, 1, new Uint8Array(next % 7).fill(next), 0n);
          history.add(main, i, false, bytes.length).set(bytes);
          list.push({ ordinal: next, main, bytes });
        }
      } else if (one.kind === 'drop') {
        const from = 1 + (one.at % next);
        for (let ordinal = from; ordinal < from + one.count; ordinal++) history.drop(ordinal);
        list = list.filter(({ ordinal }) => ordinal < from || ordinal >= from + one.count);
      } else if (one.kind === 'scan') {
        const [fromMain, { keysOnly }] = [one.at % (main + 2), one];
        const expected = list
          .filter((it) => it.main >= fromMain)
          .map((it) => show(it.ordinal, it.main, it.bytes, keysOnly));
        scans.push({ scan: history.scan({ fromMain, keysOnly, chunkBytes: 50 }), keysOnly, expected });
      } else if (one.kind === 'commit') {
        gate ??= new Deferred();
        void backend.commit();
        await turn();
      } else if (one.kind === 'step') await step(new Deferred());
      else await check();
      if (one.kind !== 'reopen') continue;
      await step(undefined);
      await backend.close();
      backend = await openLevelBackend({ db: one.hasGetSync ? db : withoutGetSync(db), clock, cacheBytes: 10_000 });
      expect(backend.history.next).toBe(next);
      expect(backend.sizeInUseBytes()).toBe(list.reduce((sum, { bytes }) => sum + bytes.length, 0));
    }
    await check();
    await backend.close();
  });
  await fc.assert(property, { numRuns: 100 });
});
