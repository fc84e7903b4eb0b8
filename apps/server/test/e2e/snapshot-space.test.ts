import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { Client, findEtcdctl } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { TestCluster } from '../compat/test-cluster.js';

const VALUES = 20;
const VALUE_BYTES = 1_000_000;
const MIB = 1 << 20;

/** Size of all files. One that is removed meanwhile counts as empty. */
function sizeOf(directory: string): number {
  return readdirSync(directory, { recursive: true, withFileTypes: true }).reduce(
    (sum, { parentPath, name }) => sum + (statSync(join(parentPath, name), { throwIfNoEntry: false })?.size ?? 0),
    0,
  );
}

describe.skipIf(findEtcdctl() === undefined)('a follower that was away over a compaction', () => {
  let cluster: TestCluster;

  beforeAll(async () => {
    cluster = await TestCluster.found({
      kinds: ['kontiki', 'kontiki', 'kontiki'],
      flags: () => ['--snapshot-count=20', '--snapshot-catchup-entries=5'],
    });
  });
  afterAll(() => cluster?.dispose());

  it('gets a snapshot that takes no space on the disk of the leader', async () => {
    await cluster.lead('m1');
    const [leader, follower] = [cluster.server('m1'), cluster.server('m3')];
    await follower.stop();
    const client = new Client(leader.endpoint);
    const put = async (key: string, value: Uint8Array): Promise<number> => {
      const reply = await client.kv.put({ key: Buffer.from(key), value });
      if (!reply.ok) throw new Error(reply.details);
      return reply.response.header!.revision;
    };
    for (let i = 0; i < VALUES; i++) await put(`large ${i}`, new Uint8Array(VALUE_BYTES).fill(i));
    let revision = 0;
    for (let i = 0; i < 50; i++) revision = await put('small', Buffer.from(String(i)));
    expect(await client.kv.compact({ revision, physical: true })).toMatchObject({ ok: true });

    const before = sizeOf(leader.dataDirectory);
    expect(before).toBeGreaterThan(VALUES * VALUE_BYTES);
    let most = before;
    const measuring = setInterval(() => {
      most = Math.max(most, sizeOf(leader.dataDirectory));
    }, 10);
    await follower.startAgain();
    clearInterval(measuring);
    most = Math.max(most, sizeOf(leader.dataDirectory));
    client.close();

    await expect.poll(() => follower.log(1 << 20)).toContain('applied snapshot of the leader');
    const caughtUp = new Client(follower.endpoint);
    const read = await caughtUp.kv.range({ key: Buffer.from(`large ${VALUES - 1}`), serializable: true });
    caughtUp.close();
    if (!read.ok) throw new Error(read.details);
    expect(read.response.kvs[0]!.value.every((byte) => byte === VALUES - 1)).toBe(true);
    expect(most - before).toBeLessThan(4 * MIB);
  });
});
