import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, it, onTestFinished } from 'vitest';
import { encode, TestCluster } from './test-cluster.js';

it.each(['0.1', '0.6'])('members start on the directories of release %s, and go on as one cluster', async (release) => {
  const cluster = await TestCluster.create(3);
  onTestFinished(() => cluster.close());
  const stored = gunzipSync(readFileSync(new URL(`../fixtures/node-${release}.json.gz`, import.meta.url)));
  for (const [path, content] of Object.entries<string>(JSON.parse(stored.toString()))) {
    mkdirSync(dirname(cluster.path(path)), { recursive: true });
    writeFileSync(cluster.path(path), content, 'base64');
  }
  const members = await Promise.all([1n, 2n, 3n].map((id) => cluster.start(id)));
  await members[0]!.node.propose(encode('50'));
  const words = Array.from({ length: 51 }, (_, i) => `${i}`);
  for (const { node, list } of members) expect(await node.read(() => list.words)).toEqual(words);
  const ids = () => [...new Set(members.map(({ node }) => node.metrics().clusterId))];
  await expect.poll(ids).toEqual([expect.anything()]);
});
