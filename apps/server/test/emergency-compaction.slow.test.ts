import { MvccStore } from '@kontiki/mvcc';
import { ok } from '@kontiki-tools/harness';
import { expect, it, onTestFinished, vi } from 'vitest';
import { processMemory } from '../src/member/system/process-memory.js';
import { InProcess } from './in-process.js';

const FLAG = '--emergency-compaction-retention';
/** About a hundred of these values fit. */
const QUOTA = '--quota-backend-bytes=1000000';
const request = { key: Buffer.from('key'), value: new Uint8Array(10_000) };

async function start(...flags: string[]) {
  const server = await InProcess.start(flags);
  onTestFinished(() => server.dispose());
  const connect = () => {
    const client = server.client();
    onTestFinished(() => client.close());
    return client.kv;
  };
  const kv = connect();
  /** @returns the first refusal */
  const rewrite = async (): Promise<unknown> => {
    for (let i = 0; i < 300; i++) {
      const outcome = await kv.put(request);
      if (!outcome.ok) return outcome.details;
    }
    return undefined;
  };
  return { server, kv, connect, rewrite, log: () => JSON.stringify(server.lines) };
}

it('without the flag no history is dropped and the log names it; with it, the alarm ends', async () => {
  const { server, kv, connect, rewrite, log } = await start(QUOTA);
  expect(await rewrite()).toContain('space exceeded');
  await expect.poll(async () => (await server.get('/health')).body).toContain('NOSPACE');
  await expect.poll(log).toContain(FLAG);
  const { header } = await ok(kv.range({ key: request.key, revision: 2 }));
  await server.stop();
  await server.startAgain([QUOTA, `${FLAG}=1`]);
  const again = connect();
  await expect.poll(() => again.put(request)).toMatchObject({ ok: true });
  expect(log()).toContain('dropped the oldest history');
  // Far more than the minimum is left.
  await ok(again.range({ key: request.key, revision: header!.revision - 30 }));
});

it('keeps the minimum, even if writes then fail', async () => {
  const { kv, rewrite, log } = await start(QUOTA, `${FLAG}=150`);
  for (let i = 0; i < 100; i++) await ok(kv.put({ key: request.key }));
  expect(await rewrite()).toContain('space exceeded');
  const { header } = await ok(kv.range({ key: request.key }));
  await ok(kv.range({ key: request.key, revision: header!.revision - 150 }));
  expect(await kv.range({ key: request.key, revision: 2 })).toMatchObject({ ok: false });
  expect(log()).toContain('cannot free enough space');
});

it('compacts history that would fill the memory budget', async () => {
  onTestFinished(() => void vi.restoreAllMocks());
  vi.spyOn(processMemory, 'ownBytes').mockReturnValue(0);
  const real = Object.getOwnPropertyDescriptor(MvccStore.prototype, 'indexSize')!.get!;
  vi.spyOn(MvccStore.prototype, 'indexSize', 'get').mockImplementation(function (this: MvccStore) {
    return { ...real.call(this), oldVersions: 10_000 * real.call(this).oldVersions };
  });
  const { rewrite, log } = await start('--memory-budget=128MiB', `${FLAG}=10`);
  expect(await rewrite()).toBeUndefined();
  expect(log()).toContain('near its memory budget');
});
