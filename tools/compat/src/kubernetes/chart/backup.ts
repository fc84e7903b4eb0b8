import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { Authority, findHelm, findKubernetes, type Identity } from '@kontiki-tools/harness';
import { BackupPlace, backupMetric, PLACE, untilBackedUp } from '../control-plane/backup-place.js';
import { ControlPlane } from '../control-plane/control-plane.js';
import { addSecrets, deleteAndPutBack } from '../control-plane/shop.js';
import { until } from '../control-plane/until.js';
import { deploy } from '../control-plane/workload.js';
import { Workspace } from '../control-plane/workspace.js';
import { forward } from './forward.js';
import { KeyHistory } from './key-history.js';
import { CHART, type Context, DOMAIN } from './lifecycle.js';
import { CORE, NAMESPACE } from './objects.js';
import type { PodWorker } from './pod-worker.js';
import { restoreCluster } from './restored-cluster.js';

const MEMBERS = ['kontiki-0', 'kontiki-1', 'kontiki-2'];
/** Also the history that it leaves, which must outlast an undo, and a reconnection on a busy machine. */
const COMPACTION_SECONDS = 90;
/** The service and the watch of the test may each be this late, when their member has stopped. */
const MAX_LAG_MS = 15_000;

type Tls = Pick<Identity, 'cert' | 'key'> & { readonly ca: string };

interface Options {
  /** At which pods reach this process. */
  readonly nodeAddress: string;
  /** How many seconds are restored at most, evenly spread. */
  readonly restores: number;
}

/** A second control plane keeps its objects in the members of the chart, and the chart's service backs them up. */
export async function backUpControlPlane(context: Context, { nodeAddress, restores }: Options): Promise<void> {
  const { kubelet, workspace, step } = context;
  const authority = await Authority.create('chart');
  const identity = await authority.issue({ names: [`*.${DOMAIN}`], addresses: ['127.0.0.1'] });
  const tls = { cert: identity.cert, key: identity.key, ca: authority.certificate };
  const [ca, cert, key] = (['ca', 'cert', 'key'] as const).map((name) => workspace.write(`chart.${name}`, tls[name]));
  const endpoints = await Promise.all(
    MEMBERS.map((name) => forward('127.0.0.1', () => ({ host: kubelet.pod(name).address, port: 2379 }))),
  );
  const flags = [`--endpoints=${endpoints.join()}`, `--cacert=${ca}`, `--cert=${cert}`, `--key=${key}`];
  await using place = await BackupPlace.start(workspace, [...flags, '--dial-timeout=1m', '--command-timeout=1m']);
  await step('helm install --wait, with the backup service', () => install(context, place, tls, nodeAddress));
  const service = kubelet.workers.find(({ pod }) => pod.metadata.name.startsWith('kontiki-backup-'))!;
  const isBackedUp = (): Promise<void> => untilBackedUp(`${service.address}:2382`);
  await isBackedUp();

  await using history = new KeyHistory({ endpoints, tls });
  const guest = new Workspace();
  let seconds: readonly number[] = [];
  let isDone = false;
  try {
    let plane: ControlPlane;
    await step('a second control plane stores its objects there', async () => {
      const options = { programs: findKubernetes()!, compactionSeconds: COMPACTION_SECONDS, renewSeconds: 600 };
      plane = await ControlPlane.start(guest, { endpoints, tls, files: { ca: ca!, cert: cert!, key: key! } }, options);
      await deploy(plane);
      await addSecrets(plane, 'early');
      await isBackedUp();
      return sizeOf(place, /./, history.bytes);
    });
    await step('each member is restarted, while objects change and the API server compacts', async () => {
      seconds = await restartMembers(context, plane, history);
    });
    await step('a deleted namespace is found and put back', () => deleteAndPutBack(plane, place, isBackedUp));
    isDone = true;
  } finally {
    await guest.close(!isDone);
  }
  await isBackedUp();
  await step('the backup has every second, in one history', () => checkUnbroken(place, service, seconds));
  await step('seconds of the restarts are restored to three members', () => {
    const count = Math.min(restores, seconds.length);
    const chosen = Array.from({ length: count }, (_, i) => seconds[Math.floor(((i + 0.5) * seconds.length) / count)]!);
    return restoreEach(place, history, chosen).then((figures) => `${count} of ${seconds.length} seconds, ${figures}`);
  });
  await step('the backup has at most a third of the bytes', () => sizeOf(place, /./, history.bytes, 1 / 3));
  await step('the service takes a full snapshot on request', async () => {
    const request = ['run', '--once', '--full-every=1ms', `--to=${PLACE}`, `--recipient=${place.recipient}`];
    await workspace.run('env', [...place.command, ...request]);
    assert.equal(service.restarts, 0, 'the service has ended');
    // The first one is of the empty cluster.
    return sizeOf(place, /^full-(?!0+1-)/, history.currentBytes);
  });
}

async function install(
  { plane, workspace }: Context,
  place: BackupPlace,
  tls: Tls,
  nodeAddress: string,
): Promise<void> {
  const { AWS_ACCESS_KEY_ID: id, AWS_SECRET_ACCESS_KEY: secretKey } = place.s3.env;
  const secret = (name: string, stringData: object): object => ({
    ...{ apiVersion: 'v1', kind: 'Secret' },
    ...{ metadata: { name, namespace: NAMESPACE }, stringData },
  });
  const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' };
  await plane.create(
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: NAMESPACE, labels } },
    secret('client-tls', { 'tls.crt': tls.cert, 'tls.key': tls.key, 'ca.crt': tls.ca }),
    secret('s3', { credentials: `[default]\naws_access_key_id = ${id}\naws_secret_access_key = ${secretKey}\n` }),
  );
  await until('the controllers run', () => plane.api.call('GET', `${CORE}/serviceaccounts/default`));
  const port = Number(new URL(place.s3.endpoint).port);
  const endpoint = `http://${await forward(nodeAddress, () => ({ host: '127.0.0.1', port }))}`;
  const values = {
    // Two control planes starve the members of a small machine, which would then elect again and again.
    flags: { 'heartbeat-interval': 500, 'election-timeout': 5000 },
    tls: { client: { secret: 'client-tls', verifyClients: true }, peer: { allowPlaintext: true } },
    backup: { enabled: true, recipients: [place.recipient], s3: { url: PLACE, endpoint, profileSecret: 's3' } },
  };
  const file = workspace.write('values.json', JSON.stringify(values));
  await plane.helm(findHelm()!, 'install', 'kontiki', CHART, `--namespace=${NAMESPACE}`, `--values=${file}`, '--wait');
}

/** Replaces one pod after the other. @returns each second of that time, in which the API server has compacted */
async function restartMembers(
  { plane, kubelet }: Context,
  guest: ControlPlane,
  history: KeyHistory,
): Promise<readonly number[]> {
  const compaction = (): string | undefined =>
    history.keysAt(Number.POSITIVE_INFINITY).find((line) => line.startsWith('compact_rev_key '));
  // Its first round only notes a revision.
  await until('the API server has begun to compact', compaction);
  const [startMs, before] = [Date.now(), compaction()];
  let isChanging = true;
  const changes = (async (): Promise<void> => {
    for (let i = 0; isChanging; i++, await sleep(500)) {
      const patch = { metadata: { annotations: { round: String(i) } } };
      // A write may fail while its member stops. The watch has those that were applied.
      await guest.api.call('PATCH', '/apis/apps/v1/namespaces/shop/deployments/web', patch).catch(() => undefined);
    }
  })();
  try {
    for (const name of MEMBERS) {
      const old = kubelet.pod(name);
      await plane.api.call('DELETE', `${CORE}/pods/${name}`);
      await until(`${name} is ready again`, () => kubelet.pod(name) !== old && kubelet.pod(name).isReady);
    }
    await until('the API server has compacted', () => compaction() !== before);
  } finally {
    isChanging = false;
    await changes;
  }
  return Array.from({ length: Math.ceil((Date.now() - startMs) / 1000) }, (_, i) => startMs + 1000 * i);
}

async function checkUnbroken(place: BackupPlace, service: PodWorker, seconds: readonly number[]): Promise<void> {
  assert.equal(service.restarts, 0, 'the service has ended');
  for (const name of ['last_gap_timestamp_seconds', 'new_history_timestamp_seconds', 'damaged_files']) {
    assert.equal(await backupMetric(`${service.address}:2382`, name), 0, name);
  }
  assert.match(await place.read('verify'), /is sound/);
  const list = await place.readWithoutKey('list');
  const [, first = '', last = ''] = /^restorable: .*, (\S+) to (\S+)$/m.exec(list) ?? [];
  assert.ok(Date.parse(first) <= seconds[0]! && seconds.at(-1)! <= Date.parse(last), list);
  assert.doesNotMatch(list, /^(chain|keys only|gap)/m);
  await assert.rejects(place.readWithoutKey('log'), /is encrypted for age1/);
}

/** Compares stored files with the keys and values in them. @returns figures */
async function sizeOf({ s3 }: BackupPlace, names: RegExp, bytes: number, maxShare = 1): Promise<string> {
  const files = [...(await s3.sizesIn(PLACE.split('/').at(-1)!))].filter(([name]) => names.test(name));
  const stored = files.reduce((sum, [, size]) => sum + size, 0);
  const percent = Math.round((100 * stored) / bytes);
  const figures = `${stored} bytes in ${files.length} files for ${bytes} of keys and values, ${percent} %`;
  assert.ok(stored > 0 && stored <= maxShare * bytes, figures);
  return figures;
}

async function restoreEach(place: BackupPlace, history: KeyHistory, seconds: readonly number[]): Promise<string> {
  const revisions: number[] = [];
  for (const timeMs of seconds) {
    const { revision, keys } = await restoreCluster(place, timeMs);
    const [least, most] = [history.revisionAt(timeMs - MAX_LAG_MS), history.revisionAt(timeMs + MAX_LAG_MS)];
    assert.ok(least <= revision && revision <= most, `revision ${revision} is not between ${least} and ${most}`);
    // Events have leases, which may have ended since the restore.
    const lasting = (lines: readonly string[]): readonly string[] =>
      lines.filter((line) => !line.startsWith('/registry/events/'));
    assert.deepEqual(lasting(keys), lasting(history.keysAt(revision)));
    revisions.push(revision);
  }
  const behind = Math.max(...seconds.map((timeMs, i) => history.revisionAt(timeMs) - revisions[i]!));
  return `revisions ${revisions[0]} to ${revisions.at(-1)}, at most ${behind} behind the watch`;
}
