import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { freePorts } from '@kontiki-tools/harness';
import { ApiClient } from './api-client.js';
import type { Store, TlsFiles } from './store.js';
import { until } from './until.js';
import type { Daemon, Workspace } from './workspace.js';

/** The API server's defaults of minutes, shortened so that a run sees leases that expire. */
const HURRY = ['--event-ttl=5s', '--lease-reuse-duration-seconds=1'];

export interface ControlPlaneOptions {
  /** The folder with Kubernetes' programs. */
  readonly programs: string;
  /** How often the API server compacts, and how much history it leaves. Default: 10, so that every run sees it. */
  readonly compactionSeconds?: number;
  /** Controller manager and scheduler end if they cannot write for this long. Default: 60, enough for a busy machine. */
  readonly renewSeconds?: number;
  /** The addresses of services. They decide whether the cluster has IPv4 or IPv6. Default: a range of IPv4. */
  readonly serviceRange?: string;
  /** With which the API server connects to the store. Default: those with which it serves. */
  readonly clientFiles?: TlsFiles;
}

/** kube-apiserver, controller manager and scheduler on loopback. It has no kubelet: pods get a node, but do not run. */
export class ControlPlane {
  readonly api: ApiClient;
  readonly #workspace: Workspace;
  readonly #programs: string;
  readonly #kubeconfig: string;
  readonly #daemons: Daemon[] = [];
  #apiServerFlags: readonly string[] = [];
  #login = { ca: '', token: '' };

  private constructor(workspace: Workspace, programs: string, api: ApiClient, kubeconfig: string) {
    this.#workspace = workspace;
    this.#programs = programs;
    this.api = api;
    this.#kubeconfig = `--kubeconfig=${kubeconfig}`;
  }

  /** Resolves when the API server is ready. The workspace ends the processes. */
  static async start(
    workspace: Workspace,
    store: Pick<Store, 'endpoints' | 'files'> & { readonly tls: { readonly ca: string } },
    options: ControlPlaneOptions,
  ): Promise<ControlPlane> {
    const { programs, compactionSeconds = 10, renewSeconds = 60, serviceRange = '10.96.0.0/16' } = options;
    const [port] = await freePorts(1);
    const url = `https://127.0.0.1:${port}`;
    const token = randomUUID();
    const { ca, cert, key } = store.files;
    const client = options.clientFiles ?? store.files;
    const kubeconfig = workspace.write('kubeconfig', kubeconfigOf(url, ca, token));
    const plane = new ControlPlane(workspace, programs, new ApiClient(url, { ca: store.tls.ca, token }), kubeconfig);
    const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    const accountsKey = workspace.write('accounts.key', privateKey.export({ type: 'sec1', format: 'pem' }).toString());
    plane.#login = { ca: store.tls.ca, token };
    plane.#apiServerFlags = [
      `--etcd-servers=${store.endpoints.map((endpoint) => `https://${endpoint}`).join()}`,
      ...[`--etcd-cafile=${client.ca}`, `--etcd-certfile=${client.cert}`, `--etcd-keyfile=${client.key}`, ...HURRY],
      `--etcd-compaction-interval=${compactionSeconds}s`,
      // Without these it would look for the address of the machine. Loopback cannot be an endpoint of a service.
      ...['--bind-address', '--advertise-address', '--external-hostname'].map((flag) => `${flag}=127.0.0.1`),
      ...[`--secure-port=${port}`, '--endpoint-reconciler-type=none', `--service-cluster-ip-range=${serviceRange}`],
      ...[`--tls-cert-file=${cert}`, `--tls-private-key-file=${key}`, '--authorization-mode=RBAC'],
      `--token-auth-file=${workspace.write('tokens.csv', `${token},admin,1,system:masters\n`)}`,
      ...[`--service-account-key-file=${accountsKey}`, `--service-account-signing-key-file=${accountsKey}`],
      `--service-account-issuer=${url}`,
      // Nodes without a kubelet would never be ready.
      '--disable-admission-plugins=TaintNodesByCondition',
    ];
    plane.#start('kube-apiserver', plane.#apiServerFlags);
    await plane.ready();
    const componentFlags = [
      ...[plane.#kubeconfig, '--bind-address=127.0.0.1', '--secure-port=0'],
      ...[`--leader-elect-lease-duration=${renewSeconds + 10}s`, `--leader-elect-renew-deadline=${renewSeconds}s`],
    ];
    plane.#start('kube-controller-manager', [
      ...[...componentFlags, '--controllers=*,-node-lifecycle-controller'],
      ...[`--root-ca-file=${ca}`, `--service-account-private-key-file=${accountsKey}`],
      `--flex-volume-plugin-dir=${join(workspace.directory, 'volume-plugins')}`,
    ]);
    plane.#start('kube-scheduler', componentFlags);
    return plane;
  }

  /** Waits until the API server's own checks pass. @throws Error if a program has ended */
  async ready(timeoutMs?: number): Promise<void> {
    await until(
      'the API server is ready',
      async () => {
        for (const daemon of this.#daemons) daemon.checkRuns();
        return (await this.api.text('GET', '/readyz')) === 'ok';
      },
      timeoutMs,
    );
  }

  /** Kills the API server, and resolves when the next one is ready. */
  async restartApiServer(timeoutMs: number): Promise<void> {
    await this.#daemons[0]!.restart();
    await this.ready(timeoutMs);
  }

  /** Starts one more API server, with its own files for the store. @returns its client, when it is ready */
  async addApiServer({ ca, cert, key }: TlsFiles): Promise<ApiClient> {
    const [port] = await freePorts(1);
    // The last value of a flag counts.
    const own = [`--secure-port=${port}`, `--etcd-cafile=${ca}`, `--etcd-certfile=${cert}`, `--etcd-keyfile=${key}`];
    const program = join(this.#programs, 'kube-apiserver');
    const daemon = this.#workspace.start('second-apiserver', program, [...this.#apiServerFlags, ...own]);
    const api = new ApiClient(`https://127.0.0.1:${port}`, this.#login);
    await until('the second API server is ready', async () => {
      daemon.checkRuns();
      return (await api.text('GET', '/readyz')) === 'ok';
    });
    return api;
  }

  apiServerLog(): string {
    return this.#daemons[0]!.log();
  }

  /** @returns its output */
  kubectl(...args: readonly string[]): Promise<string> {
    return this.#workspace.run(join(this.#programs, 'kubectl'), [this.#kubeconfig, ...args]);
  }

  /** @returns its output */
  helm(program: string, ...args: readonly string[]): Promise<string> {
    return this.#workspace.run(program, [this.#kubeconfig, ...args]);
  }

  /** Creates objects by kubectl. */
  async create(...items: readonly object[]): Promise<void> {
    const file = this.#workspace.write('objects.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
    // Validation on the side of the client would download the schemas of all kinds.
    await this.kubectl('create', '--validate=false', `--filename=${file}`);
  }

  #start(name: string, flags: readonly string[]): void {
    this.#daemons.push(this.#workspace.start(name, join(this.#programs, name), flags));
  }
}

function kubeconfigOf(server: string, ca: string, token: string): string {
  return JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: 'test', cluster: { server, 'certificate-authority': ca } }],
    users: [{ name: 'admin', user: { token } }],
    contexts: [{ name: 'test', context: { cluster: 'test', user: 'admin' } }],
    'current-context': 'test',
  });
}
