import { randomBytes } from 'node:crypto';
import { afterEach, expect, it } from 'vitest';
import { ok } from './compat/stored-data.js';
import { InProcess } from './in-process.js';

let server: InProcess;
afterEach(() => server.dispose());

it('a full database takes writes again without a command once old revisions are compacted, and has lost nothing', async () => {
  server = await InProcess.start(['--quota-backend-bytes=4000000']);
  const client = server.client();
  const key = Buffer.from('k');
  let acknowledged = 0;
  const put = async (): Promise<boolean> => {
    const reply = await client.kv.put({ key, value: randomBytes(200_000) });
    if (reply.ok) acknowledged++;
    return reply.ok;
  };
  while (await put());
  expect(await put()).toBe(false);
  const read = await client.kv.range({ key });
  if (!read.ok) throw new Error(read.details);
  expect(read.response.kvs[0]!.version).toBe(acknowledged);

  await client.kv.compact({ revision: read.response.header!.revision });
  await expect.poll(put, { timeout: 30_000, interval: 200 }).toBe(true);
  const alarms = await client.maintenance.alarm({ action: 0 });
  expect(alarms.ok && alarms.response.alarms).toEqual([]);
  client.close();
});

it('of the writes that fill the quota together, exactly those that succeed are applied, and the alarm is raised', async () => {
  server = await InProcess.start(['--quota-backend-bytes=1000000', '--nospace-recovery=false']);
  const client = server.client();
  const value = randomBytes(50_000);
  const succeeded: string[] = [];
  const fill = async (_: unknown, writer: number): Promise<void> => {
    for (let i = 0; ; i++) {
      const key = Buffer.from(`k${writer}-${i}`);
      const reply = await (writer % 2 === 0
        ? client.kv.put({ key, value })
        : client.kv.txn({ success: [{ request: { $case: 'requestPut', value: { key, value } } }] }));
      if (!reply.ok) return expect(reply.details).toContain('database space exceeded');
      succeeded.push(String(key));
    }
  };
  await Promise.all(Array.from({ length: 50 }, fill));
  const { kvs } = ok(await client.kv.range({ key: Buffer.from('k'), rangeEnd: Buffer.from('l'), keysOnly: true }));
  expect(kvs.map(({ key }) => String(Buffer.from(key))).sort()).toEqual(succeeded.sort());
  await expect.poll(async () => ok(await client.maintenance.alarm({ action: 0 })).alarms).toHaveLength(1);
  client.close();
});
