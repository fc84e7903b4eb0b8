/** The image in the containers that kubeadm, etcd's operator and Bitnami's chart describe. Each has a network of its own. */
import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  chmodSync,
  chownSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findKubernetes, IS_THOROUGH } from '@kontiki-tools/harness';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { type ContainerOptions, UnpackedImage } from '../../src/unpacked-image.js';

type Variables = Readonly<Record<string, string>>;

const isSupported = UnpackedImage.isSupported() && spawnSync('ip', ['-Version']).status === 0;
if (!isSupported) console.warn('skipped: pods without a container engine need Linux, root and ip');
const kubernetes = findKubernetes();
const PATIENCE = { timeout: 90_000, interval: 500 };

describe.skipIf(!isSupported)('the image', () => {
  let image: UnpackedImage;
  let folder: string;
  const processes: ChildProcess[] = [];

  beforeAll(() => {
    image = new UnpackedImage();
    image.setHosts('127.0.0.1 localhost\n');
    folder = mkdtempSync(join(tmpdir(), 'kontiki-manifests-'));
  });
  afterEach(() => Promise.all(processes.splice(0).map(kill)));
  afterAll(() => {
    image?.dispose();
    rmSync(folder, { recursive: true, force: true });
  });

  if (IS_THOROUGH) {
    it.skipIf(kubernetes === undefined)("runs kubeadm's static pod with the target etcd", async () => {
      const network = await createNetwork('address add 10.0.0.1/32 dev lo');
      const { spec } = runKubeadm(network);
      const [{ command, volumeMounts, ports, startupProbe, livenessProbe, readinessProbe, securityContext }] =
        spec.containers;
      expect([spec.securityContext.runAsUser, securityContext]).toEqual([undefined, undefined]);
      const mounts = volumeMounts.map(({ mountPath }: Variables) => ({
        source: join(folder, mountPath!),
        target: mountPath,
      }));
      const refused = image.run(command, {}, { network, mounts });
      expect(refused).toMatchObject({ status: 1, output: expect.stringMatching(/permission denied.*user that runs/) });

      const pod = { network, mounts, user: image.userOf('etcd') };
      processes.push(image.start(command, {}, pod));
      for (const { httpGet } of [startupProbe, livenessProbe, readinessProbe]) {
        await answers(`http://${httpGet.host}:${ports[0].containerPort}${httpGet.path}`, pod);
      }
      const pki = '/etc/kubernetes/pki/etcd';
      const files = [
        `--cacert=${pki}/ca.crt`,
        `--cert=${pki}/healthcheck-client.crt`,
        `--key=${pki}/healthcheck-client.key`,
      ];
      await succeeds(['etcdctl', '--endpoints=https://10.0.0.1:2379', ...files, 'snapshot', 'save', 'backup.db'], pod);
    });

    it("runs the pods of etcd's operator with the target etcd, which grow by a learner", async () => {
      const second = await createNetwork();
      const first = await createNetwork(`link add eth0 type veth peer name eth0 netns ${second.split('/')[2]}`);
      const hostOf = (i: number): string => `store-${i}.store.default.svc.cluster.local`;
      const [leader, learner] = [first, second].map((network, i): ContainerOptions => {
        configure(network, `address add 10.0.0.${i + 1}/24 dev eth0`, 'link set eth0 up');
        return { network, mounts: [{ source: createVolume(0), target: '/var/lib/etcd' }], user: image.userOf('etcd') };
      }) as [ContainerOptions, ContainerOptions];
      const containerOf = (i: number): [readonly string[], Variables] => [
        [
          ...['/usr/local/bin/etcd', `--name=store-${i}`],
          ...['--listen-peer-urls=http://0.0.0.0:2380', `--initial-advertise-peer-urls=http://${hostOf(i)}:2380`],
          ...['--listen-client-urls=http://0.0.0.0:2379', `--advertise-client-urls=http://${hostOf(i)}:2379`],
        ],
        {
          ETCD_DATA_DIR: '/var/lib/etcd',
          ETCD_INITIAL_CLUSTER: Array.from({ length: i + 1 }, (_, j) => `store-${j}=http://${hostOf(j)}:2380`).join(),
          ETCD_INITIAL_CLUSTER_STATE: i === 0 ? 'new' : 'existing',
          // Of a service named etcd, since the operator leaves service links on.
          ...{ ETCD_PORT: 'tcp://10.96.0.9:2379', ETCD_SERVICE_HOST: '10.96.0.9' },
        },
      ];
      const refused = image.run(...containerOf(0), { network: first, mounts: leader.mounts! });
      expect(refused).toMatchObject({ status: 1, output: expect.stringMatching(/permission denied.*user that runs/) });

      // The operator's service publishes the name of a pod only after its start.
      processes.push(image.start(...containerOf(0), leader));
      await succeeds(['etcdctl', 'put', 'health', 'good'], leader);
      image.setHosts(`10.0.0.1 ${hostOf(0)}\n`);
      const added = await succeeds(
        ['etcdctl', 'member', 'add', 'store-1', '--learner', `--peer-urls=http://${hostOf(1)}:2380`],
        leader,
      );
      processes.push(image.start(...containerOf(1), learner));
      await answers('http://127.0.0.1:2379/version', learner);
      image.setHosts(`127.0.0.1 localhost\n10.0.0.1 ${hostOf(0)}\n10.0.0.2 ${hostOf(1)}\n`);
      await succeeds(['etcdctl', 'get', 'health', '--consistency=s'], learner);
      await succeeds(['etcdctl', 'member', 'promote', /Member +(\w+) added/.exec(added)![1]!], leader);
      expect(await succeeds(['etcdctl', 'get', 'health'], learner)).toBe('health\ngood\n');
    });
  }

  describe("with the settings of Bitnami's image", () => {
    const DATA = { ETCD_DATA_DIR: '/bitnami/etcd/data' };
    const createPod = async (): Promise<ContainerOptions> => ({
      network: await createNetwork(),
      mounts: [{ source: createVolume(1001), target: '/bitnami/etcd' }],
      user: '1001:1001',
    });

    it.each<[string, Variables, (readonly string[])?]>([
      ['Use the chart of Kontiki', { ...DATA, ETCD_ON_K8S: 'yes' }],
      ['Use the chart of Kontiki', DATA, ['/opt/bitnami/scripts/etcd/entrypoint.sh', 'preupgrade.sh']],
      ['etcdctl auth enable', { ...DATA, ETCD_ROOT_PASSWORD: 'secret' }],
      ['Set ETCD_DATA_DIR', { ALLOW_NONE_AUTHENTICATION: 'yes' }],
    ])('changes nothing, and says "%s", for %j', async (remedy, env, command = image.command) => {
      const pod = await createPod();
      const volume = pod.mounts![0]!.source;
      // The database of etcd.
      mkdirSync(join(volume, 'data/member/snap'), { recursive: true });
      writeFileSync(join(volume, 'data/member/snap/db'), '');
      execFileSync('chown', ['-R', '1001', volume]);
      const before = readdirSync(volume, { recursive: true });
      expect(image.run(command, env, pod)).toEqual({ status: 2, output: expect.stringContaining(remedy) });
      expect(readdirSync(volume, { recursive: true })).toEqual(before);
    });

    it('starts with the remedy, and then goes on whatever the variables and as root', async () => {
      const pod = await createPod();
      const container = image.start(image.command, { ...DATA, ALLOW_NONE_AUTHENTICATION: 'yes' }, pod);
      processes.push(container);
      await succeeds(['etcdctl', 'put', 'greeting', 'hello'], pod);
      UnpackedImage.signal(container, 'SIGTERM');
      await once(container, 'exit');
      const env = { ...DATA, ETCD_ON_K8S: 'yes', ETCD_ROOT_PASSWORD: 'secret' };
      processes.push(image.start(image.command, env, { ...pod, user: image.userOf('etcd') }));
      expect(await succeeds(['etcdctl', 'get', 'greeting'], pod)).toBe('greeting\nhello\n');
    });
  });

  /** Repeats a command until it succeeds. @returns what it has printed */
  async function succeeds(command: readonly string[], pod: ContainerOptions): Promise<string> {
    const results: ReturnType<UnpackedImage['run']>[] = [];
    await expect
      .poll(() => results[results.push(image.run(command, {}, pod)) - 1], PATIENCE)
      .toMatchObject({ status: 0 });
    return results.at(-1)!.output;
  }

  function answers(url: string, pod: ContainerOptions): Promise<string> {
    return succeeds(['node', '--eval', `http.get('${url}', (r) => process.exit(r.statusCode === 200 ? 0 : 1))`], pod);
  }

  /** @returns the file of a new network namespace */
  async function createNetwork(...commands: readonly string[]): Promise<string> {
    const holder = spawn('unshare', ['--net', 'sh', '-c', 'echo && exec cat']);
    processes.push(holder);
    await once(holder.stdout, 'data');
    const network = `/proc/${holder.pid}/ns/net`;
    configure(network, 'link set lo up', ...commands);
    return network;
  }

  function createVolume(owner: number): string {
    const volume = mkdtempSync(join(folder, 'volume-'));
    chownSync(volume, owner, owner);
    chmodSync(volume, 0o755);
    return volume;
  }

  /** Has kubeadm write keys, data directory and manifest below the folder. @returns the pod */
  function runKubeadm(network: string): ReturnType<typeof parse> {
    const kubeadm = (...args: readonly string[]): string =>
      execFileSync('nsenter', [`--net=${network}`, join(kubernetes!, 'kubeadm'), ...args], { encoding: 'utf8' });
    const apiVersion = 'kubeadm.k8s.io/v1beta4';
    const node = { nodeRegistration: { name: 'node', criSocket: 'unix:///none' } };
    const documents = [
      { apiVersion, kind: 'InitConfiguration', localAPIEndpoint: { advertiseAddress: '10.0.0.1' }, ...node },
      // Without a version, kubeadm would look for the latest one.
      { apiVersion, kind: 'ClusterConfiguration', kubernetesVersion: kubeadm('version', '--output=short').trim() },
    ];
    mkdirSync(join(folder, 'etc'));
    writeFileSync(join(folder, 'etc', 'kubeadm.yaml'), documents.map((each) => JSON.stringify(each)).join('\n---\n'));
    const certificates = ['ca', 'server', 'peer', 'healthcheck-client'].map((name) => ['certs', `etcd-${name}`]);
    for (const phase of [...certificates, ['etcd', 'local']]) {
      kubeadm('init', 'phase', ...phase, '--config=/etc/kubeadm.yaml', `--rootfs=${folder}`);
    }
    return parse(readFileSync(join(folder, 'etc/kubernetes/manifests/etcd.yaml'), 'utf8'));
  }
});

function configure(network: string, ...commands: readonly string[]): void {
  execFileSync('nsenter', [`--net=${network}`, 'ip', '-batch', '-'], { input: `${commands.join('\n')}\n` });
}

async function kill(child: ChildProcess): Promise<void> {
  if (child.kill('SIGKILL')) await once(child, 'exit');
}
