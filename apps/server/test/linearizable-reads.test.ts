import { RaftDriver, RaftError } from '@kontiki/raft';
import { expect, it, onTestFinished, vi } from 'vitest';
import { InProcess } from './in-process.js';

it('a member that cannot confirm its state serves only serializable reads, on every read path', async () => {
  const server = await InProcess.start();
  const client = server.client();
  onTestFinished(async () => {
    vi.restoreAllMocks();
    client.close();
    await server.dispose();
  });
  const key = Buffer.from('a');
  await client.kv.put({ key });
  vi.spyOn(RaftDriver.prototype, 'canReadLocally', 'get').mockReturnValue(false);
  vi.spyOn(RaftDriver.prototype, 'readIndex').mockImplementation(() => Promise.reject(new RaftError('STOPPED', '')));
  const read = (serializable: boolean) =>
    ({ request: { $case: 'requestRange', value: { key, serializable } } }) as const;
  for (const serializable of [true, false]) {
    const replies = {
      get: await client.kv.range({ key, serializable }),
      range: await client.kv.range({ key, rangeEnd: Buffer.from('z'), serializable }),
      count: await client.kv.range({ key, countOnly: true, serializable }),
      stream: await client.kv.rangeStream({ key, serializable }),
      txn: await client.kv.txn({ success: [read(true), read(serializable)] }),
      otherBranch: await client.kv.txn({ success: [read(true)], failure: [read(serializable)] }),
    };
    for (const [path, { ok }] of Object.entries(replies)) expect(ok, path).toBe(serializable);
  }
});
