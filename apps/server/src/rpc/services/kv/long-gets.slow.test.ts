import { MvccStore } from '@kontiki/mvcc';
import { openFileBackend } from '@kontiki/mvcc/files';
import { rpc } from '@kontiki/proto';
import { HeaderField } from '@kontiki/rules';
import { concat, noopHistogram, noopLogger } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { PlanSender } from '../../../reads/plan-sender.js';
import { immediateScheduler } from '../../../testing/immediate-scheduler.js';
import type { OutgoingMessage } from '../../service.js';
import { getFastPath } from './get-fast-path.js';

const KEYS = Array.from({ length: 10 }, (_, i) => `k${i}`);

/** A store with values of 1 MB, which are not in memory. */
async function setUp() {
  const [fileSystem, clock] = [new MemoryFileSystem(), new ManualClock()];
  const open = () => clock.until(openFileBackend({ fileSystem, clock, directory: '/db' }));
  const first = await open();
  const filled = await clock.until(MvccStore.open({ backend: first, clock }));
  for (const key of KEYS) filled.put(key, new Uint8Array(1e6));
  await clock.until(filled.close());
  await clock.until(first.close());
  const store = await clock.until(MvccStore.open({ backend: await open(), clock }));
  store.clearCaches();
  const queue = { isLong: false };
  const isQueueLong = (): boolean => queue.isLong;
  const plans = new PlanSender({ scheduler: immediateScheduler(), clock, logger: noopLogger, isQueueLong });
  const consensus = { clusterId: 1n, memberId: 2n, term: () => 3, revision: () => store.revision, nowMs: () => 0 };
  const member = { consensus, store } as never;
  const path = getFastPath({ member, plans, headers: new HeaderField(consensus), seconds: () => noopHistogram });
  const responses: OutgoingMessage[] = [];
  const get = (key: string): void => {
    const request = rpc.RangeRequest.create({ key: Buffer.from(key), serializable: true });
    const message = rpc.RangeRequest.encode(request).finish();
    path.matches(message);
    path.handle({
      message,
      reauthorize() {},
      respond: (response: OutgoingMessage) => responses.push(response),
    } as never);
  };
  return { clock, queue, responses, get };
}

it('gets of one long value share its bytes', async () => {
  const { responses, get } = await setUp();
  get('k1');
  get('k1');
  await expect.poll(() => responses.length).toBe(2);
  const [first, second] = responses.map(({ parts }) => parts!.find(({ length }) => length > 1e6)!);
  expect(first!.buffer === second!.buffer).toBe(true);
  const copied = Buffer.alloc(responses[0]!.byteLength);
  responses[0]!.writeTo(copied, 0);
  expect(copied.equals(concat(responses[0]!.parts!))).toBe(true);
});

it('a burst of gets of long values is read as the responses leave, and slowly if they do not', async () => {
  const { clock, queue, responses, get } = await setUp();
  queue.isLong = true;
  for (const key of KEYS) get(key);
  await expect.poll(() => responses.length).toBeGreaterThanOrEqual(4);
  await clock.advance(200);
  expect(responses).toHaveLength(4);
  await clock.advance(100);
  await expect.poll(() => responses.length).toBe(8);
  queue.isLong = false;
  await clock.advance(10);
  await expect.poll(() => responses.length).toBe(10);
});
