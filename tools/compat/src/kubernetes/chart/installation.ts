import assert from 'node:assert/strict';
import { findHelm } from '@kontiki-tools/harness';
import { until } from '../control-plane/until.js';
import { CHART, type Context, createNamespace, PASSWORD, SERVICE } from './lifecycle.js';
import { CORE, NAMESPACE } from './objects.js';
import type { PodWorker } from './pod-worker.js';
import { Writer } from './writer.js';

const VALUES = {
  // The machine may be busy.
  flags: { 'bcrypt-cost': 4, 'heartbeat-interval': 200, 'election-timeout': 2000 },
  tls: { client: { secret: 'client-tls' }, peer: { secret: 'peer-tls' } },
  auth: { rootPasswordSecret: 'root' },
};
/** With kills, a change takes many restarts. */
const CHANGE_MS = 300_000;

/** A release of the chart with TLS and authentication, and an application that writes to it. */
export class Installation {
  readonly #context: Context;
  readonly #ca: string;
  readonly #flags: readonly string[];
  #writer: Writer | undefined;
  #clusterId: string | undefined;

  private constructor(context: Context, ca: string) {
    this.#context = context;
    this.#ca = ca;
    this.#flags = [
      `--namespace=${NAMESPACE}`,
      `--values=${context.workspace.write('values.json', JSON.stringify(VALUES))}`,
    ];
  }

  static async prepare(context: Context): Promise<Installation> {
    return new Installation(context, await createNamespace(context.plane));
  }

  kubectl(...args: readonly string[]): Promise<string> {
    return this.#context.plane.kubectl(`--namespace=${NAMESPACE}`, ...args);
  }

  /** @param settings  as for `--set` */
  helm(command: 'install' | 'upgrade' | 'template', settings: string, chart: string = CHART): Promise<string> {
    return this.#context.plane.helm(findHelm()!, command, 'kontiki', chart, ...this.#flags, `--set=${settings}`);
  }

  /** An upgrade that also sets the fields that others have changed. */
  forceUpgrade(settings: string): Promise<string> {
    const flags = [...this.#flags, `--set=${settings}`, '--force-conflicts'];
    return this.#context.plane.helm(findHelm()!, 'upgrade', 'kontiki', CHART, ...flags);
  }

  async rollback(revision: number): Promise<void> {
    await this.#context.plane.helm(findHelm()!, 'rollback', 'kontiki', `${revision}`, `--namespace=${NAMESPACE}`);
  }

  /** `helm template | kubectl apply`. */
  async apply(settings: string): Promise<void> {
    const file = this.#context.workspace.write('manifests.yaml', await this.helm('template', settings));
    await this.kubectl('apply', '--validate=false', `--filename=${file}`);
  }

  /** The newest pod with this ordinal. */
  pod(ordinal: number): PodWorker {
    return this.#context.kubelet.pod(`kontiki-${ordinal}`);
  }

  /** Of members, the oldest first. */
  get pods(): readonly PodWorker[] {
    return this.#context.kubelet.workers.filter(({ pod }) => /^kontiki-\d$/.test(pod.metadata.name));
  }

  kontikictl(ordinal: number, ...args: readonly string[]): Promise<string> {
    const login = [`--user=root:${PASSWORD}`, '--dial-timeout=20s', '--command-timeout=20s'];
    return this.pod(ordinal).exec('kontikictl', ...login, ...args);
  }

  /** Begins to write, when authentication is enabled. */
  async startWriting(): Promise<void> {
    const isEnabled = async (): Promise<boolean> =>
      (await this.kontikictl(0, 'auth', 'status')).includes('Status: true');
    await until('authentication is enabled', () => this.pod(0).isReady && isEnabled(), CHANGE_MS);
    const options = { tls: { ca: this.#ca, servername: SERVICE }, auth: { username: 'root', password: PASSWORD } };
    this.#writer = new Writer(() => this.#context.kubelet.addressesOf('kontiki'), { ...options, timeout: '1m' });
  }

  /** Waits for another write; then so many pods of the service must have all acknowledged writes. */
  verifyWrites(pods: number): Promise<string> {
    return this.#writer!.verify(pods);
  }

  async stopWriting(): Promise<void> {
    await this.#writer?.stop();
  }

  /** The next check expects another cluster than the earlier ones did. */
  expectNewCluster(): void {
    this.#clusterId = undefined;
  }

  /** Waits until there are so many pods, all of them ready and of the latest settings, and as many voters are recorded. */
  async settle(members: number): Promise<void> {
    const { api } = this.#context.plane;
    const isSettled = async (): Promise<boolean> => {
      const set = `/apis/apps/v1/namespaces/${NAMESPACE}/statefulsets/kontiki`;
      const { metadata, spec, status } = JSON.parse(await api.text('GET', set));
      const { data } = JSON.parse(await api.text('GET', `${CORE}/configmaps/kontiki-cluster`));
      const counts = [spec.replicas, status.replicas, status.readyReplicas, status.updatedReplicas, Number(data?.size)];
      const areReady = Array.from({ length: members }, (_, i) => this.pod(i)).every(({ isReady }) => isReady);
      return status.observedGeneration === metadata.generation && areReady && counts.every((each) => each === members);
    };
    await until(`the release has ${members} members`, isSettled, CHANGE_MS);
  }

  /** Waits until there are only so many pods of members, also terminated ones. */
  async awaitPods(count: number, timeoutMs: number = CHANGE_MS): Promise<void> {
    const names = async (): Promise<string> => this.kubectl('get', 'pods', '--output=name');
    const hasCount = async (): Promise<boolean> => ((await names()).match(/kontiki-\d$/gm) ?? []).length === count;
    await until(`there are ${count} pods`, hasCount, timeoutMs);
  }

  /** {@link settle}; then each pod must vote in the same cluster as before, and have all acknowledged writes. */
  async verify(members: number): Promise<string> {
    await this.settle(members);
    const figures = await this.#writer!.verify(members);
    const list = await until('the first member responds', () => this.kontikictl(0, 'member', 'list'));
    assert.deepEqual(
      [...list.matchAll(/^\w+, (\w+), ([\w-]*), .*, (\w+)$/gm)].map((row) => row.slice(1).join()).sort(),
      Array.from({ length: members }, (_, i) => `started,kontiki-${i},false`),
    );
    // DNS may still have the old address of a pod.
    const status = await until('all members respond', () =>
      this.kontikictl(0, 'endpoint', 'status', '--cluster', '--write-out=json'),
    );
    const ids = [...status.matchAll(/"cluster_id":(\d+)/g)].map(([, id]) => id);
    this.#clusterId ??= ids[0];
    assert.deepEqual(ids, Array(members).fill(this.#clusterId));
    return figures;
  }

  /** How many clusters the pods have begun. */
  countBootstraps(): number {
    const lines = this.pods.flatMap((pod) => pod.log().match(/bootstrapping the cluster of this release.*/g) ?? []);
    return new Set(lines).size;
  }

  async moveLeaderTo(ordinal: number): Promise<void> {
    const [, id, url] = new RegExp(`^(\\w+), started, kontiki-${ordinal}, \\S+, (\\S+),`, 'm').exec(
      await this.kontikictl(0, 'member', 'list'),
    )!;
    const leader = /^([^,]+), .*, true, false, \d+, /m.exec(
      await this.kontikictl(0, 'endpoint', 'status', '--cluster'),
    )![1]!;
    if (leader === url) return;
    await this.kontikictl(Number(/kontiki-(\d)/.exec(leader)![1]), 'move-leader', id!);
  }

  /** Deletes pods with their volume claims. Resolves when the next pods are there. */
  async loseVolumes(...ordinals: readonly number[]): Promise<void> {
    const old = ordinals.map((each) => this.pod(each));
    // A member that is only terminated would run on until the others can do without it.
    for (const pod of old) {
      pod.isDown = true;
      pod.kill();
    }
    await this.kubectl('delete', ...ordinals.flatMap((each) => [`pvc/data-kontiki-${each}`, `pod/kontiki-${each}`]));
    await until('the pods are replaced', () => ordinals.every((each) => !old.includes(this.pod(each))));
  }

  async awaitLog(ordinal: number, pattern: RegExp): Promise<void> {
    await until(`the log of kontiki-${ordinal} has ${pattern}`, () => pattern.test(this.pod(ordinal).log()));
  }

  /** Waits until the log of a pod has a command that makes a request. @returns its arguments for kubectl */
  async requestInLog(ordinal: number, request: string): Promise<readonly string[]> {
    const line = await until(
      `the log has the command to ${request}`,
      () =>
        this.pod(ordinal)
          .log()
          .split('\n')
          .find((each) => each.includes('patch configmap') && each.includes(request)) ?? false,
    );
    const [, words, patch] = /kubectl (.*) '(.*)'$/.exec(JSON.parse(line).msg)!;
    return [...words!.split(' '), patch!];
  }
}
