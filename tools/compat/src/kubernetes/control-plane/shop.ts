/** The objects of the namespace that `deploy` creates, as the scenarios of backups change and compare them. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import type { BackupPlace } from './backup-place.js';
import type { ControlPlane } from './control-plane.js';
import { until } from './until.js';
import { podsAreScheduled } from './workload.js';

const NAMESPACE = '/api/v1/namespaces/shop';
export const PODS: string = `${NAMESPACE}/pods`;
/** Without pods. */
export const COLLECTIONS: readonly string[] = [
  ...['secrets', 'configmaps', 'serviceaccounts'].map((name) => `${NAMESPACE}/${name}`),
  ...['deployments', 'replicasets'].map((name) => `/apis/apps/v1/namespaces/shop/${name}`),
  ...['/api/v1/namespaces', '/api/v1/nodes', '/apis/kontiki.test/v1/rafts'],
];

/** Deletes the namespace, finds that in the log of the backup, and undoes it while everything runs. @returns figures */
export async function deleteAndPutBack(
  plane: ControlPlane,
  place: BackupPlace,
  isBackedUp: () => Promise<void>,
): Promise<string> {
  const objects = await objectsOf(plane, COLLECTIONS);
  const since = new Date().toISOString();
  await plane.api.call('DELETE', NAMESPACE);
  await until('the namespace is gone', () => finishDeletion(plane));
  await isBackedUp();
  const log = (await place.read('log', `--since=${since}`)).split('\n').map((line) => line.split('  '));
  const namespace = '/registry/namespaces/shop';
  const [mistake] = log.find(([, , , key]) => key === namespace) ?? assert.fail('the log lacks the deletion');
  // A replica set that is back creates pods at once, and would race with the old ones. Events are left to expire.
  const prefixes = new Set(
    log.flatMap(([, , , key = '']) => /^\/registry\/(?!events|pods)[^/]+\/shop\//.exec(key) ?? []),
  );
  const keys = [`--exact-key=${namespace}`, ...[...prefixes].map((each) => `--prefix=${each}`)];
  const undo = ['restore', '--into-cluster', `--at=${Number(mistake) - 1}`, ...keys];
  const [, apply = ''] = /repeat the command with (.*)/.exec(await place.read(...undo))!;
  const result = await place.read(...undo, ...apply.split(' '));
  await expectObjects(plane, COLLECTIONS, objects);
  await podsAreScheduled(plane, 10);
  return `${result.trim().split('\n').at(-1)}; ${objects.length} objects are the same, and 10 pods are new`;
}

export async function addSecrets({ api }: ControlPlane, name: string): Promise<void> {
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
export async function objectsOf({ api }: ControlPlane, collections: readonly string[]): Promise<readonly string[]> {
  const objects = (await Promise.all(collections.map((path) => api.list(path)))).flat();
  const isKept = (name: string): boolean => !['resourceVersion', 'managedFields', 'status'].includes(name);
  return objects.map((object) => JSON.stringify(object, (name, value) => (isKept(name) ? value : undefined)));
}

export function expectObjects(
  plane: ControlPlane,
  collections: readonly string[],
  objects: readonly string[],
): Promise<unknown> {
  return until('the API server has the same objects', async () => {
    assert.deepEqual(await objectsOf(plane, collections), objects);
    return true;
  });
}
