import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { findBackupProgram, freePorts, type S3Fault, S3Server } from '@kontiki-tools/harness';
import type { ControlPlane, ControlPlaneOptions } from './control-plane.js';
import type { Scenario } from './run.js';
import { responseOf, type Store } from './store.js';
import { until } from './until.js';
import { deploy, podsAreScheduled, scale } from './workload.js';

const PLACE = 's3://backups/kubernetes';
const NAMESPACE = '/api/v1/namespaces/shop';
const PODS = `${NAMESPACE}/pods`;
/** Without pods. */
const COLLECTIONS = [
  ...['secrets', 'configmaps', 'serviceaccounts'].map((name) => `${NAMESPACE}/${name}`),
  ...['deployments', 'replicasets'].map((name) => `/apis/apps/v1/namespaces/shop/${name}`),
  ...['/api/v1/namespaces', '/api/v1/nodes', '/apis/kontiki.test/v1/rafts'],
];
/** One request in three fails. */
const FAULTS: readonly (S3Fault | undefined)[] = [500, undefined, undefined, 503, undefined, undefined];

/** The revision of a dry run is not compacted before its undo, and the controllers outlast the restore. */
export const BACKUP_PATIENCE: Partial<ControlPlaneOptions> = { compactionSeconds: 90, renewSeconds: 600 };

/**
 * Backs up a control plane, encrypted, to an S3 server that fails and is killed. A deleted namespace is put back while
 * everything runs; then the data of all members is deleted and restored to a time.
 */
export const backUpAndRestore: Scenario = async (plane, store, _, step, workspace) => {
  const [weed, keygen] = [findBackupProgram('weed'), findBackupProgram('age-keygen')];
  assert.ok(weed !== undefined && keygen !== undefined, 'run tools/setup/install-backup-programs.sh');
  const s3 = await S3Server.start(weed);
  try {
    const variables = Object.entries(s3.env).map(([name, value]) => `${name}=${value}`);
    const command = [...variables, process.execPath, ...store.kontikictlArguments, 'backup'];
    const identity = join(workspace.directory, 'backup.key');
    await workspace.run(keygen, ['-o', identity]);
    const recipient = (await workspace.run(keygen, ['-y', identity])).trim();
    const withoutKey = (...args: readonly string[]): Promise<string> =>
      workspace.run('env', [...command, ...args, `--from=${PLACE}`]);
    const backup = (...args: readonly string[]): Promise<string> => withoutKey(...args, `--identity-file=${identity}`);
    let requests = 0;
    s3.faultOf = () => FAULTS[requests++ % FAULTS.length];
    const metrics = `127.0.0.1:${(await freePorts(1))[0]}`;
    const flags = [`--to=${PLACE}`, `--recipient=${recipient}`, '--interval=2s', `--listen-metrics=${metrics}`];
    const writer = workspace.start('backup', 'env', [...command, 'run', ...flags, `--temp-dir=${workspace.directory}`]);
    const isBackedUp = (timeMs = Date.now()): Promise<unknown> =>
      until('the backup is up to date', async () => {
        writer.checkRuns();
        const text = await (await fetch(`http://${metrics}/metrics`)).text();
        return 1000 * Number(/^kontiki_backup_newest_point_timestamp_seconds (.*)$/m.exec(text)![1]) > timeMs;
      });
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
    await step('a deleted namespace is found and put back without a stop', async () => {
      const objects = await objectsOf(plane, COLLECTIONS);
      const since = new Date().toISOString();
      await plane.api.call('DELETE', NAMESPACE);
      await until('the namespace is gone', () => finishDeletion(plane));
      await isBackedUp();
      const log = (await backup('log', `--since=${since}`)).split('\n').map((line) => line.split('  '));
      const [mistake] = log.find(([, , , key]) => key === '/registry/namespaces/shop')!;
      // A replica set that is back creates pods at once, and would race with the old ones. Events are left to expire.
      const prefixes = new Set(
        log.flatMap(([, , , key = '']) => /^\/registry\/(?!events|pods)[^/]+\/shop(?:\/|$)/.exec(key) ?? []),
      );
      const undo = [
        '--into-cluster',
        `--at=${Number(mistake) - 1}`,
        ...[...prefixes].map((each) => `--prefix=${each}`),
      ];
      const [apply] = /--apply \d+/.exec(await backup('restore', ...undo))!;
      const result = await backup('restore', ...undo, ...apply.split(' '));
      await expectObjects(plane, COLLECTIONS, objects);
      await podsAreScheduled(plane, 10);
      return `${result.trim().split('\n').at(-1)}; ${objects.length} objects are the same, and 10 pods are new`;
    });
    await step('the data of all members is deleted, and restored to a time', async () => {
      await isBackedUp();
      const objects = await objectsOf(plane, [PODS, ...COLLECTIONS]);
      const keys = await keysOf(store);
      const timeMs = Date.now();
      await isBackedUp();
      await addSecrets(plane, 'late');
      await isBackedUp();
      await Promise.all(store.members.map(({ process }) => process.kill()));
      const cluster = store.members.map(({ process }, i) => `m${i + 1}=${process.peerUrl}`).join();
      const restore = (i: number): Promise<string> => {
        const { dataDirectory, peerUrl } = store.members[i]!.process;
        const member = [`--name=m${i + 1}`, `--initial-cluster=${cluster}`, `--initial-advertise-peer-urls=${peerUrl}`];
        return backup('restore', `--at=${new Date(timeMs).toISOString()}`, `--data-dir=${dataDirectory}`, ...member);
      };
      for (const { process } of store.members) rmSync(process.dataDirectory, { recursive: true });
      await s3.kill();
      await assert.rejects(restore(0), /Error: s3:\/\/backups/);
      await s3.launch();
      for (const i of store.members.keys()) await restore(i);
      await Promise.all(store.members.map(({ process }) => process.startAgain()));
      assert.deepEqual(await keysOf(store), keys);
      await expectObjects(plane, [PODS, ...COLLECTIONS], objects);
      await scale(plane, 12);
      return `${objects.length} objects and ${keys.length} keys are the same`;
    });
    await step('the backup goes on with the restored cluster, and is sound', async () => {
      await isBackedUp();
      assert.match(await backup('verify'), /is sound/);
      assert.equal((await withoutKey('list')).match(/^chain /gm)?.length, 2, 'one chain for each history');
      await assert.rejects(withoutKey('log'), /is encrypted for age1/);
      return [...s3.counts].map(([name, count]) => `${count} × ${name}`).join(', ');
    });
  } finally {
    await s3.dispose();
  }
};

async function addSecrets({ api }: ControlPlane, name: string): Promise<void> {
  for (let i = 0; i < 30; i++) {
    await api.call('POST', `${NAMESPACE}/secrets`, { metadata: { name: `${name}-${i}` }, stringData: { name } });
    await sleep(100);
  }
}

/** Does the part of the kubelets. @returns whether the namespace is gone */
async function finishDeletion({ api }: ControlPlane): Promise<boolean> {
  for (const { metadata } of await api.list(PODS)) {
    await api.call('DELETE', `${PODS}/${metadata.name}?gracePeriodSeconds=0`);
  }
  return (await api.list('/api/v1/namespaces')).every(({ metadata }) => metadata.name !== 'shop');
}

/** Each with its identity and contents, without what changes when it is written again. */
async function objectsOf({ api }: ControlPlane, collections: readonly string[]): Promise<readonly string[]> {
  const objects = (await Promise.all(collections.map((path) => api.list(path)))).flat();
  const isKept = (name: string): boolean => !['resourceVersion', 'managedFields', 'status'].includes(name);
  return objects.map((object) => JSON.stringify(object, (name, value) => (isKept(name) ? value : undefined)));
}

function expectObjects(
  plane: ControlPlane,
  collections: readonly string[],
  objects: readonly string[],
): Promise<unknown> {
  return until('the API server has the same objects', async () => {
    assert.deepEqual(await objectsOf(plane, collections), objects);
    return true;
  });
}

/** With revisions and values, except for those that the control plane writes all the time. */
async function keysOf({ members }: Store): Promise<readonly string[]> {
  const range = { key: Buffer.from('/registry/'), rangeEnd: Buffer.from('/registry0') };
  const { kvs } = await until('a member answers', () => responseOf(members[0]!.client.kv.range(range)));
  return kvs
    .map(({ key, modRevision, value }) => `${Buffer.from(key)} ${modRevision} ${Buffer.from(value).toString('base64')}`)
    .filter((line) => !/^\/registry\/(?:leases|masterleases|events|ranges)\//.test(line));
}
