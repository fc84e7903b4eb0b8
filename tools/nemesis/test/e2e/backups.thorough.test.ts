import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { rpc } from '@kontiki/proto';
import { Client, findEtcd, findKontiki, type ServerKind, ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { isToolBuilt, runTool } from '../../src/backups/backup-process.js';
import { runBackups } from '../../src/backups/run.js';

// A fixed seed repeats load and faults; `npm run tool -- nemesis backups` draws new seeds.
const seed = Number(process.env['KONTIKI_SEED'] ?? 20_261_220);
const kinds: readonly ServerKind[] = findEtcd() === undefined ? ['kontiki'] : ['kontiki', 'etcd'];
const BUMP = 1_000_000_000;

describe.skipIf(findKontiki() === undefined || !isToolBuilt())('a backup of the built tool', () => {
  it('restores what the cluster had, though tool and member are killed', async () => {
    const report = await runBackups({ kind: 'kontiki', seed, members: 1, rounds: 2, minutes: 0.03 });
    expect(report.violations, `seed ${seed}`).toEqual([]);
    expect(report.acknowledged).toBeGreaterThan(50);
  });

  describe('restored to a time before a mistake', () => {
    const folder = mkdtempSync(join(tmpdir(), 'kontiki-restored-'));
    const restored = join(folder, 'restored');
    let revision = 0;
    beforeAll(async () => {
      const server = await ServerProcess.start({ kind: 'kontiki' });
      const client = new Client(server.endpoint);
      const put = async (key: string): Promise<void> => {
        const reply = await client.kv.put({ key: Buffer.from(key), value: Buffer.from('value') });
        if (reply.ok) revision = reply.response.header!.revision;
      };
      const backup = join(folder, 'backup');
      const backUp = ['--endpoints', server.endpoint, 'backup', 'run', '--to', backup, '--once'];
      await put('first');
      await runTool(...backUp);
      await put('second');
      const before = revision;
      await client.kv.deleteRange({ key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) });
      await runTool(...backUp);
      client.close();
      await server.dispose();
      await runTool('backup', 'restore', '--from', backup, '--at', String(before), '--data-dir', restored);
    });
    afterAll(() => rmSync(folder, { recursive: true }));

    it.each(kinds)('starts as a new cluster of %s, which ends watches from before', async (kind) => {
      const prepare = (dataDirectory: string): void => cpSync(restored, dataDirectory, { recursive: true });
      const server = await ServerProcess.start({ kind, prepare });
      const client = new Client(server.endpoint);
      const all = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) };
      const reply = await client.kv.range(all);
      const keys = reply.ok ? reply.response.kvs.map(({ key }) => Buffer.from(key).toString()) : reply.details;
      const ended = await new Promise<rpc.WatchResponse>((resolve) => {
        const stream = client.watch((response) => {
          if (response.canceled) resolve(response);
        });
        stream.send({ requestUnion: { $case: 'createRequest', value: { ...all, startRevision: revision + 2 } } });
      });
      client.close();
      await server.dispose();
      expect(keys).toEqual(['first', 'second']);
      expect(ended.compactRevision).toBeGreaterThanOrEqual(revision + BUMP);
    });
  });
});
