import assert from 'node:assert/strict';
import type { ControlPlane } from './control-plane.js';
import { responseOf, type Store } from './store.js';
import { until } from './until.js';

const NAMESPACE = '/api/v1/namespaces/shop';
const WORKERS = 8;

/** Has controllers and scheduler turn a deployment into pods on nodes, and stores a custom resource. */
export async function deploy(plane: ControlPlane): Promise<void> {
  const resources = { cpu: '16', memory: '64Gi', pods: '500' };
  const labels = { app: 'web' };
  const schema = { openAPIV3Schema: { type: 'object' } };
  await plane.create(
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } },
    ...['a', 'b'].map((name) => ({
      apiVersion: 'v1',
      kind: 'Node',
      metadata: { name },
      status: { capacity: resources, allocatable: resources },
    })),
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'web', namespace: 'shop' },
      spec: {
        replicas: 0,
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'web' }] } },
      },
    },
    {
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: 'rafts.kontiki.test' },
      spec: {
        group: 'kontiki.test',
        scope: 'Cluster',
        names: { plural: 'rafts', kind: 'Raft' },
        versions: [{ name: 'v1', served: true, storage: true, schema }],
      },
    },
  );
  const raft = { apiVersion: 'kontiki.test/v1', kind: 'Raft', metadata: { name: 'balsa' } };
  await until('a custom resource is stored', () => plane.api.call('POST', '/apis/kontiki.test/v1/rafts', raft));
  await until('the controllers run', () => plane.api.call('GET', `${NAMESPACE}/serviceaccounts/default`));
  await scale(plane, 10);
}

/** Resolves when the deployment has this many pods, each on a node. That takes watches of all three programs. */
export async function scale(plane: ControlPlane, replicas: number): Promise<void> {
  await plane.kubectl('scale', '--namespace=shop', 'deployment/web', `--replicas=${replicas}`);
  await podsAreScheduled(plane, replicas);
}

export async function podsAreScheduled(plane: ControlPlane, replicas: number): Promise<void> {
  await until(`${replicas} pods are scheduled`, async () => {
    const pods = await plane.api.list(`${NAMESPACE}/pods`);
    return pods.length === replicas && pods.every(({ spec }) => spec?.nodeName !== undefined);
  });
}

/** Creates, changes and deletes objects. Lists must be complete, and a watch must have every change once, in order. */
export async function churn({ api }: ControlPlane, count: number): Promise<void> {
  const path = `${NAMESPACE}/secrets`;
  const names = Array.from({ length: count }, (_, i) => `item-${i}`);
  const forAll = async (action: (name: string) => Promise<unknown>): Promise<void> => {
    const remaining = names.values();
    const work = async (): Promise<void> => {
      for (const name of remaining) await action(name);
    };
    await Promise.all(Array.from({ length: WORKERS }, work));
  };
  const changes = new Map<string, string[]>(names.map((name) => [name, []]));
  const versions: number[] = [];
  const { resourceVersion } = (await api.call('GET', path)).metadata;
  let failure: unknown;
  void (async () => {
    for await (const { type, object } of api.watch(path, resourceVersion)) {
      assert.notEqual(type, 'ERROR', object.message);
      changes.get(object.metadata.name)?.push(type);
      if (versions.push(Number(object.metadata.resourceVersion)) === 3 * count) return;
    }
    assert.fail('the watch has ended early');
  })().catch((error) => void (failure = error));

  await forAll((name) => api.call('POST', path, { metadata: { name }, stringData: { text: 'x'.repeat(1000) } }));
  await forAll((name) => api.call('PATCH', `${path}/${name}`, { stringData: { text: name } }));
  assert.deepEqual((await api.list(path)).map(({ metadata }) => metadata.name).sort(), names.toSorted());
  await forAll((name) => api.call('DELETE', `${path}/${name}`));
  assert.deepEqual(await api.list(path), []);
  await until('the watch has all changes', () => failure !== undefined || versions.length === 3 * count);
  assert.ifError(failure);
  assert.deepEqual(new Set([...changes.values()].map(String)), new Set(['ADDED,MODIFIED,DELETED']));
  assert.ok(
    versions.every((version, i) => i === 0 || version > versions[i - 1]!),
    'the changes are not in the order of their versions',
  );
}

/**
 * Creates an event, which has a lease.
 * @returns a check that waits until it has expired, and until the API server has compacted its revision on all members
 */
export async function leaveEvent({ api }: ControlPlane, store: Store): Promise<() => Promise<void>> {
  const event = { metadata: { name: 'brief' }, involvedObject: { namespace: 'shop' }, reason: 'Test' };
  const revision = Number((await api.call('POST', `${NAMESPACE}/events`, event)).metadata.resourceVersion);
  const key = Buffer.from('/registry/events/shop/brief');
  const { kvs } = await responseOf(store.members[0]!.client.kv.range({ key, revision }));
  assert.ok(kvs[0] !== undefined && kvs[0].lease !== 0n, 'the event is not stored with a lease');
  return async () => {
    for (const { client } of store.members) {
      await until('the event has expired', async () => (await responseOf(client.kv.range({ key }))).count === 0);
      await until('the API server has compacted', async () => {
        const reply = await client.kv.range({ key, revision });
        return !reply.ok && reply.details.includes('has been compacted');
      });
    }
  };
}
