import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { TestEnvironment } from '../../../test/support/environment.js';
import { createClient, json } from '../../index.js';
import { openSession, type QueueItem, queue } from '../index.js';

const step = fc.oneof(
  fc.record({
    kind: fc.constant('put'),
    count: fc.constantFrom(1, 40, 120),
    priority: fc.nat(2),
    spread: fc.boolean(),
  }),
  fc.record({ kind: fc.constantFrom('work', 'hold'), count: fc.constantFrom(1, 3, 45, 90), worker: fc.nat(2) }),
  fc.record({ kind: fc.constantFrom('return', 'delete', 'damage', 'repair'), at: fc.nat() }),
);

it('every worker takes the first free item, whatever the others have done since its last one', () =>
  fc.assert(
    fc.property(fc.array(step, { minLength: 4, maxLength: 14 }), async (steps) => {
      const environment = new TestEnvironment();
      const clients = [0, 1, 2].map(() => environment.client());
      const sessions = await Promise.all(clients.map((client) => openSession(client)));
      const queues = clients.map((client) => queue(client, 'q', json<number>()));
      for (const client of clients) client.on('retry', () => {});
      const admin = clients[0]!;
      const model: { n: number; priority: number; held?: QueueItem<number> | undefined; isInvalid?: boolean }[] = [];
      const keyOf = async (n: number) => {
        const { kvs } = await admin.list({ prefix: 'q/items/' }).all();
        return kvs.find(({ value }) => Number.parseInt(value, 10) === n)!.key;
      };
      let next = 0;
      for (const step of steps) {
        if ('priority' in step) {
          for (let i = 0; i < step.count; i++) {
            model.push({ n: next, priority: step.priority + (step.spread ? i : 0) });
            await queues[0]!.put(next++, { priority: model.at(-1)!.priority });
          }
          model.sort((a, b) => a.priority - b.priority || a.n - b.n);
        } else if ('worker' in step) {
          for (let i = 0; i < step.count; i++) {
            const first = model.find(({ held, isInvalid }) => !held && !isInvalid);
            const taking = queues[step.worker]!.take({ session: sessions[step.worker]!, wait: 0 });
            const item = await taking.catch(({ code }) => void expect(code).toBe('DEADLINE_EXCEEDED'));
            expect(item?.value).toBe(first?.n);
            if (item === undefined) break;
            if (step.kind === 'hold') first!.held = item;
            else await item.done().then(() => model.splice(model.indexOf(first!), 1));
          }
        } else {
          const suits = ({ held, isInvalid }: (typeof model)[0]) =>
            step.kind === 'return' ? held : !held && Boolean(isInvalid) === (step.kind === 'repair');
          const chosen = model.filter(suits).slice(0, 5);
          const item = chosen[step.at % chosen.length];
          if (item === undefined) continue;
          if (step.kind === 'return') await item.held![Symbol.asyncDispose]();
          else if (step.kind === 'delete') await admin.delete(await keyOf(model.splice(model.indexOf(item), 1)[0]!.n));
          else await admin.put(await keyOf(item.n), step.kind === 'damage' ? `${item.n}{` : `${item.n}`);
          Object.assign(item, { held: undefined, isInvalid: step.kind === 'damage' });
        }
      }
      await environment.close();
    }),
    { numRuns: 25 },
  ));

it.each([1, 1_000])('a job reads as much in a long queue as in a short one, with %i priorities', async (priorities) => {
  const environment = new TestEnvironment();
  let bytes = 0;
  const { clock, etcd } = environment;
  const observers = [() => (end: { responseBytes: number }) => void (bytes += end.responseBytes)];
  await using client = createClient({ endpoints: 'memory', transport: etcd.connect, clock, observers });
  const session = await openSession(client);
  const bytesOfJobs = async (length: number): Promise<number> => {
    const jobs = () => queue(client, `q${length}`);
    for (let n = 0; n < length; n++) await jobs().put('', { priority: n % priorities });
    for (let n = 0; n < 20; n++) {
      if (n === 1) bytes = 0;
      await (await jobs().take({ session })).done();
    }
    return bytes;
  };
  expect(await bytesOfJobs(2_000)).toBeLessThan(1.5 * (await bytesOfJobs(100)));
  await environment.close();
});
