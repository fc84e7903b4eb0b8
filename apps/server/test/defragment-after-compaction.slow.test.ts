import { once } from 'node:events';
import { connect } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { ok } from './compat/stored-data.js';
import { InProcess } from './in-process.js';

const MIB = 2 ** 20;

it.each([true, false])(
  'a compaction (physical: %s) and a defragmentation free the space beside a client that has stopped reading',
  async (physical) => {
    const server = await InProcess.start([]);
    const client = server.client();
    const stuck = connect(Number(server.endpoint.split(':').at(-1)), '127.0.0.1').on('error', () => {});
    onTestFinished(async () => {
      stuck.destroy();
      client.close();
      await server.dispose();
    });
    for (let i = 1; i <= 20; i++) ok(await client.kv.put({ key: Uint8Array.of(i), value: new Uint8Array(MIB) }));
    const body = JSON.stringify({ key: 'AA==', range_end: 'AA==' });
    stuck.write(`POST /v3/kv/range HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: ${body.length}\r\n\r\n${body}`);
    await once(stuck, 'readable');
    ok(await client.kv.deleteRange({ key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) }));
    const { revision } = ok(await client.kv.put({ key: Uint8Array.of(1) })).header!;
    // Less than the time for which a compaction waits that nobody waits for.
    const patience = { timeoutMs: 20_000 };
    ok(await client.kv.compact({ revision, physical }, patience));
    ok(await client.maintenance.defragment({}, patience));
    expect(ok(await client.maintenance.status({})).dbSize).toBeLessThan(MIB);
  },
);
