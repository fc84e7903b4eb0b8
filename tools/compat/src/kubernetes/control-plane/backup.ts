import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { freePorts, type S3Fault } from '@kontiki-tools/harness';
import { BackupPlace, PLACE, untilBackedUp } from './backup-place.js';
import type { ControlPlane, ControlPlaneOptions } from './control-plane.js';
import type { Scenario } from './run.js';
import { addSecrets, COLLECTIONS, deleteAndPutBack, expectObjects, objectsOf, PODS } from './shop.js';
import { type Member, responseOf, type Store } from './store.js';
import { until } from './until.js';
import { deploy, scale } from './workload.js';
import type { Workspace } from './workspace.js';

/** One request in three fails. */
const FAULTS: readonly (S3Fault | undefined)[] = [500, undefined, undefined, 503, undefined, undefined];

/** The revision of a dry run is not compacted before its undo, and the controllers outlast the restore. */
export const BACKUP_PATIENCE: Partial<ControlPlaneOptions> = { compactionSeconds: 90, renewSeconds: 600 };

/**
 * Backs up a control plane, encrypted, to an S3 server that fails and is killed. A deleted namespace is put back while
 * everything runs; then the data of all members is deleted and restored to a time.
 */
export const backUpAndRestore: Scenario = async (plane, store, _, step, workspace) => {
  await using place = await BackupPlace.start(workspace, store.kontikictlFlags);
  const { s3 } = place;
  let requests = 0;
  s3.faultOf = () => FAULTS[requests++ % FAULTS.length];
  const isBackedUp = await startService(place, workspace);
  await step('a deployment gets its pods, and is backed up', async () => {
    await deploy(plane);
    await addSecrets(plane, 'early');
    await isBackedUp();
  });
  await step('the S3 server is killed and started again, while objects are created', async () => {
    await s3.kill();
    await addSecrets(plane, 'unseen');
    await s3.launch();
    await isBackedUp();
  });
  await step('a deleted namespace is found and put back without a stop', () =>
    deleteAndPutBack(plane, place, isBackedUp),
  );
  await step('the data of all members is deleted, and restored to a time', () =>
    loseAndRestore(plane, store, place, isBackedUp),
  );
  await step('the backup goes on with the restored cluster, and is sound', async () => {
    await isBackedUp();
    assert.match(await place.read('verify'), /is sound/);
    assert.equal((await place.readWithoutKey('list')).match(/^chain /gm)?.length, 2, 'one chain for each history');
    await assert.rejects(place.readWithoutKey('log'), /is encrypted for age1/);
    return [...s3.counts].map(([name, count]) => `${count} × ${name}`).join(', ');
  });
};

/** @returns a function that waits until the service can restore the moment of its call */
async function startService(place: BackupPlace, workspace: Workspace): Promise<() => Promise<void>> {
  const metrics = `127.0.0.1:${(await freePorts(1))[0]}`;
  const flags = [`--to=${PLACE}`, `--recipient=${place.recipient}`, '--interval=2s', `--listen-metrics=${metrics}`];
  const service = workspace.start('backup', 'env', [
    ...place.command,
    'run',
    ...flags,
    `--temp-dir=${workspace.directory}`,
  ]);
  return () => untilBackedUp(metrics, service.checkRuns);
}

async function loseAndRestore(
  plane: ControlPlane,
  store: Store,
  place: BackupPlace,
  isBackedUp: () => Promise<void>,
): Promise<string> {
  await isBackedUp();
  const objects = await objectsOf(plane, [PODS, ...COLLECTIONS]);
  const keys = await keysOf(store);
  const time = new Date().toISOString();
  await isBackedUp();
  await addSecrets(plane, 'late');
  await isBackedUp();
  await Promise.all(store.members.map(({ process }) => process.kill()));
  const cluster = store.members.map(({ name, process }) => `${name}=${process.peerUrl}`).join();
  const restore = ({ name, process: { dataDirectory, peerUrl } }: Member): Promise<string> => {
    const member = [`--name=${name}`, `--initial-cluster=${cluster}`, `--initial-advertise-peer-urls=${peerUrl}`];
    return place.read('restore', `--at=${time}`, `--data-dir=${dataDirectory}`, ...member);
  };
  for (const { process } of store.members) rmSync(process.dataDirectory, { recursive: true });
  await place.s3.kill();
  await assert.rejects(restore(store.members[0]!), /Error: s3:\/\/backups/);
  await place.s3.launch();
  for (const member of store.members) await restore(member);
  await Promise.all(store.members.map(({ process }) => process.startAgain()));
  assert.deepEqual(await keysOf(store), keys);
  await expectObjects(plane, [PODS, ...COLLECTIONS], objects);
  await scale(plane, 12);
  return `${objects.length} objects and ${keys.length} keys are the same`;
}

/** With revisions and values, except for those that the control plane writes all the time. */
async function keysOf({ members }: Store): Promise<readonly string[]> {
  const range = { key: Buffer.from('/registry/'), rangeEnd: Buffer.from('/registry0') };
  const { kvs } = await until('a member answers', () => responseOf(members[0]!.client.kv.range(range)));
  return kvs
    .map(({ key, modRevision, value }) => `${Buffer.from(key)} ${modRevision} ${Buffer.from(value).toString('base64')}`)
    .filter((line) => !/^\/registry\/(?:leases|masterleases|events|ranges)\//.test(line));
}
