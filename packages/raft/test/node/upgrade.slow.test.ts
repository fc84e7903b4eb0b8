import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';
import { expect, it, onTestFinished, vi } from 'vitest';
import { type RaftNodeOptions, startRaftNode } from '../../src/node/index.js';
import { encode, TestCluster, type TestMember } from './test-cluster.js';
import { WordList } from './word-list.js';

/** The last release with version 1 of the protocol, and without an id of the cluster. */
const RELEASE = 'ce01eb0';
const ROOT = fileURLToPath(new URL('../../../..', import.meta.url));
const hasRelease = spawnSync('git', ['cat-file', '-e', `${RELEASE}^{commit}`], { cwd: ROOT }).status === 0;

/** Builds the release from the history of the repository. */
function loadRelease(folder: string): typeof startRaftNode {
  const packages = ['raft', 'std', 'wal'].map((name) => `packages/${name}`);
  mkdirSync(folder);
  const input = execFileSync('git', ['archive', RELEASE, ...packages], { cwd: ROOT, maxBuffer: 2 ** 28 });
  execFileSync('tar', ['-x'], { cwd: folder, input });
  const { exports } = JSON.parse(readFileSync(join(folder, 'packages/std/package.json'), 'utf8'));
  const std = (entry: string): string => join(folder, 'packages/std', exports[entry]['@kontiki/source']);
  const alias = {
    '@kontiki/std/node': std('./node'),
    '@kontiki/std': std('.'),
    '@kontiki/wal': join(folder, 'packages/wal/src/index.ts'),
  };
  const [entryPoints, outfile] = [[join(folder, 'packages/raft/src/node/index.ts')], join(folder, 'node.cjs')];
  buildSync({ entryPoints, outfile, alias, bundle: true, platform: 'node', tsconfigRaw: {}, logLevel: 'error' });
  return createRequire(import.meta.url)(outfile).startRaftNode;
}

it.skipIf(!hasRelease)(
  'members of the last release work with new ones through a rolling upgrade, and back',
  async () => {
    const cluster = await TestCluster.create(5);
    onTestFinished(() => cluster.close());
    const startOld = loadRelease(cluster.path('release'));
    const members = new Map<number, TestMember>();
    const words: string[] = [];
    const write = async (id: number, count: number): Promise<void> => {
      // A member that is behind could get its own command within a snapshot, and so no result.
      await members.get(id)!.node.read(() => {});
      for (let i = 0; i < count; i++)
        await members.get(id)!.node.propose(encode(words[words.push(`${words.length}`) - 1]!));
    };
    const start = async (
      id: number,
      starting: typeof startRaftNode,
      options: Partial<RaftNodeOptions<number>> = {},
    ) => {
      const list = new WordList();
      const place = id > 3 ? { join: true, peers: cluster.peersOf(id) } : { peers: cluster.peersOf(1, 2, 3) };
      const node = cluster.keep(
        await starting({ ...cluster.optionsOf(BigInt(id)), ...place, stateMachine: list, ...options }),
      );
      members.set(id, { node, list });
      expect(await node.read(() => list.words)).toEqual(words);
      return node;
    };
    /** The member misses so much that it needs a snapshot. */
    const replace = async (id: number, starting: typeof startRaftNode): Promise<void> => {
      await members.get(id)!.node.close();
      await write((id % 3) + 1, 45);
      await start(id, starting);
      await write(id, 1);
    };
    const lead = (id: number): Promise<void> =>
      vi.waitFor(
        () => {
          const { node } = members.get(id)!;
          node.transferLeadership(node.id);
          expect(node.status().role).toBe('leader');
        },
        { timeout: 20_000, interval: 100 },
      );

    await Promise.all([1, 2, 3].map((id) => start(id, startOld)));
    await replace(1, startRaftNode);
    await lead(1);
    const one = members.get(1)!.node;
    await vi.waitFor(() => expect(one.metrics().clusterId).toBeDefined(), { timeout: 20_000 });
    // An old member joins, and gets its snapshot from a new one.
    await one.addLearner(4n, cluster.peersOf(4)[4]!);
    await start(4, startOld);
    await one.addVoter(4n);
    // An old leader passes the id on.
    await lead(3);
    await one.addLearner(5n, cluster.peersOf(5)[5]!);
    await start(5, startRaftNode);
    for (const id of [2, 3, 4]) await replace(id, startRaftNode);
    for (const { node } of members.values()) expect(node.metrics().clusterId).toBe(one.metrics().clusterId);

    await replace(2, startOld);
    await replace(2, startRaftNode);
    for (const { node, list } of members.values()) expect(await node.read(() => list.words)).toEqual(words);
  },
);
