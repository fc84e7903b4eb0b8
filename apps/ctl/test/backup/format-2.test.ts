/** Format 2 has the same files as today without compression, and its index files do not say why a chain begins. */
import { createHash } from 'node:crypto';
import { SeededRandom } from '@kontiki/std';
import { expect, it } from 'vitest';
import { listBackup } from '../../src/backup/listing.js';
import { emptyState } from './model/cluster-state.js';
import { BucketPlace } from './model/places.js';
import { World } from './model/world.js';

const LATEST = { point: { kind: 'latest' } } as const;
const POLL_FIELDS = ['keys', 'number', 'raftIndex', 'revision', 'timeMs', 'users', 'witnesses'];

function toFormat2({ place }: World): void {
  place.alter('backup.json', (bytes) => Buffer.from(String(Buffer.from(bytes)).replace(': 3', ': 2')));
  for (const name of place.names().filter((each) => each.startsWith('index'))) {
    place.alter(name, (bytes) => {
      const { breaks, keysSince, isService, ...record } = JSON.parse(String(Buffer.from(bytes))).record;
      expect(Object.keys(record.at ?? record.to).sort()).toEqual(POLL_FIELDS);
      const text = JSON.stringify({ ...record, format: 2 });
      return Buffer.from(`{"sha256":"${createHash('sha256').update(text).digest('hex')}","record":${text}}\n`);
    });
  }
}

async function backedUp(): Promise<World> {
  const world = new World(new BucketPlace(new SeededRandom(1)));
  for (const value of '12') {
    world.cluster.put('a', value);
    await world.once();
  }
  return world;
}

it('its chain is continued with compressed files', async () => {
  const world = await backedUp();
  toFormat2(world);
  world.compresses = true;
  world.cluster.put('a', '3');
  await world.once();
  expect((await world.verify()).ranges).toMatchObject([{ chain: 1, firstRevision: 2, lastRevision: 4 }]);
  expect((await world.restore(LATEST)).keys).toContain('a=3');
});

it('a gap is told from a cluster that has returned without its data', async () => {
  const world = await backedUp();
  for (const value of '345') world.cluster.put('a', value);
  world.cluster.compact(6);
  await world.once();
  world.cluster.replace(emptyState(world.cluster.state.clusterId));
  await world.once();
  toFormat2(world);
  expect(listBackup((await world.verify()).catalog)).toMatchObject({
    gaps: [{ chain: 3 }],
    newHistories: [{ chain: 4 }],
  });
  await expect(world.restore(LATEST)).rejects.toThrow('--chain 3 or --chain 4');
  await world.prune({ fulls: 1 });
  expect((await world.verify()).ranges.map(({ lastRevision }) => lastRevision)).toEqual([6, 1]);
});
