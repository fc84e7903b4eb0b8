import { once } from 'node:events';
import { SeededRandom } from '@kontiki/std';
import { expect, it } from 'vitest';
import { findBackupReach, type OpenBackup } from '../../src/backup/reach.js';
import { diagnosisLines } from '../../src/printers/diagnosis-lines.js';
import { DirectoryPlace } from './model/places.js';
import { World } from './model/world.js';

const HEALTHY = { members: [], findings: [], unchecked: [], warnings: [], settingDifferences: [] };

async function reportOf(open: OpenBackup, timeoutMs = 600_000) {
  return diagnosisLines(HEALTHY, await findBackupReach(open, AbortSignal.timeout(timeoutMs))).join('\n');
}

const opening = (world: World) => async () => ({
  ...world.reading,
  openedMs: world.clock.now(),
  [Symbol.asyncDispose]: async () => {},
});

it('doctor names the revisions since the last gap, and damage, without the secret key', async () => {
  const world = new World(new DirectoryPlace(new SeededRandom(1)), true);
  expect(await reportOf(opening(world))).toMatch(/^The backup is not checked: \/backup has no backup/);
  for (const value of 'ab') {
    world.cluster.put('key', value);
    await world.once();
  }
  expect(await reportOf(opening(world))).toMatch(
    /^The backup \/backup reaches from revision 2 \(.* to revision 3 \(.*\nNo problems/,
  );
  await world.clock.advance(31 * 60_000);
  expect(await reportOf(opening(world))).toMatch(/31m0s ago.\nIt is out of date.*\n.*backup needs attention.$/);
  for (const value of 'cde') world.cluster.put('key', value);
  world.cluster.compact(6);
  await world.once();
  expect(await reportOf(opening(world))).toMatch(
    /reaches from revision 6 .* to revision 6 .*\nIt has earlier revisions/,
  );
  await world.place.storage().remove(world.place.names().findLast((name) => name.startsWith('full'))!);
  expect(await reportOf(opening(world))).toMatch(/to revision 3 .*\nIt is damaged: full.* missing/s);
});

it('doctor does not wait for a backup beyond its time', async () => {
  const hanging = (signal: AbortSignal) => once(signal, 'abort').then(() => Promise.reject(new Error('killed')));
  expect(await reportOf(hanging, 1)).toMatch(/^The backup is not checked: it was not read within .*backup list/);
});
