import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { type Registration, register } from '../../src/recipes/index.js';
import { TestEnvironment } from '../support/environment.js';

const step = fc.tuple(fc.nat(3), fc.constantFrom('start', 'start', 'stop', 'fall ill', 'recover'));

it('an address is listed without a gap for as long as one of its workers is healthy', () =>
  fc.assert(
    fc.property(fc.array(step, { minLength: 3, maxLength: 16 }), async (steps) => {
      const environment = new TestEnvironment();
      const observer = environment.client();
      const workers = new Map<number, { isWell: boolean; registration?: Registration }>();
      let before: number | undefined;
      for (const [n, action] of steps) {
        const worker = workers.get(n) ?? { isWell: true };
        if (action === 'start' && !workers.has(n)) {
          workers.set(n, worker);
          const options = { check: () => worker.isWell, every: '1s' } as const;
          worker.registration = await register(environment.client(), 'api', { address: 'a:1' }, options);
        } else if (action === 'stop' && workers.delete(n)) await environment.until(worker.registration!.close());
        else if (action !== 'start') worker.isWell = action === 'recover';
        await environment.clock.advance(2_500);
        const created = (await observer.get('api/a:1'))?.createRevision;
        expect(created !== undefined).toBe(workers.values().some(({ isWell }) => isWell));
        if (before !== undefined && created !== undefined) expect(created).toBe(before);
        before = created;
      }
      await environment.close();
    }),
  ));

it('workers that stop together leave no key', async () => {
  const environment = new TestEnvironment();
  const start = () => register(environment.client(), 'api', { address: 'a:1' });
  const workers = await environment.until(Promise.all(Array.from({ length: 16 }, start)));
  await environment.until(Promise.all(workers.map((worker) => worker.close())));
  expect(await environment.client().count({ prefix: '' })).toBe(0);
  await environment.close();
});
