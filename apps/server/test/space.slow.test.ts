import { randomBytes } from 'node:crypto';
import { afterEach, expect, it } from 'vitest';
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
