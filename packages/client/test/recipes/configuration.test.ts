import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { configuration } from '../../src/recipes/index.js';
import { TestEnvironment } from '../support/environment.js';

const KEYS = ['db/host', 'db/password', 'db/port', 'min', 'max'] as const;
const SETTINGS = { db: { default: { host: 0, password: 0, port: 0 } }, min: { default: 0 }, max: { default: 0 } };
type Stored = Partial<Record<(typeof KEYS)[number], number>>;

/** The reference model. An invalid field is NaN. */
function valuesOf({ min = 0, max = 0, ...db }: Stored) {
  return { db: { host: db['db/host'] ?? 0, password: db['db/password'] ?? 0, port: db['db/port'] ?? 0 }, min, max };
}

const write = fc.tuple(fc.constantFrom(...KEYS), fc.constantFrom('put', 'put', 'put', 'delete', 'invalid'));
const step = fc.record({
  writes: fc.uniqueArray(write, { selector: ([key]) => key, minLength: 1 }),
  fault: fc.constantFrom('none', 'none', 'disconnect', 'deny', 'compact'),
  pauseMs: fc.constantFrom(0, 0, 30, 3_000),
});

it('every value of a configuration is the stored state of one revision, in their order', () =>
  fc.assert(
    fc.property(fc.array(step, { maxLength: 12 }), async (steps) => {
      const environment = new TestEnvironment();
      const { faults } = environment.etcd;
      const [reader, writer] = [environment.client(), environment.client().namespace('app/')];
      const stored: Stored = {};
      const states = [valuesOf(stored)];
      const seen: typeof states = [];
      const look = (): void => void seen.push(config.values);
      const config = await configuration(reader, 'app', SETTINGS, { onInvalid: look });
      config.on('change', look);
      reader.on('retry', look);

      for (const { writes, fault, pauseMs } of steps) {
        const ops = writes.map(([key, kind]) => {
          stored[key] = kind === 'delete' ? 0 : kind === 'invalid' && key === 'db/port' ? Number.NaN : states.length;
          return kind === 'delete' ? writer.op.delete(key) : writer.op.put(key, String(stored[key]));
        });
        states.push(valuesOf(stored));
        const txn = writer.txn().then(() => ops);
        await txn.commit();
        if (fault === 'deny') faults.answer('PermissionDenied', 2, { method: 'Watch' });
        if (fault === 'deny' || fault === 'disconnect') faults.endStreams();
        if (fault === 'compact') await faults.compact();
        await environment.clock.advance(pauseMs);
        look();
      }
      faults.heal();
      await environment.clock.advance(30_000);
      look();
      await environment.close();

      // While `db` is invalid, it keeps the whole value that the application saw before.
      const shows = (state: (typeof states)[number], i: number): boolean => {
        const db = Number.isNaN(state.db.port) ? (seen[i - 1] ?? states[0]!).db : state.db;
        return JSON.stringify(seen[i]) === JSON.stringify({ ...state, db });
      };
      let position = 0;
      for (const [i, values] of seen.entries()) {
        position = states.findIndex((state, at) => at >= position && shows(state, i));
        expect(position, JSON.stringify(values)).not.toBe(-1);
      }
      expect(shows(states.at(-1)!, seen.length - 1)).toBe(true);
    }),
  ));
