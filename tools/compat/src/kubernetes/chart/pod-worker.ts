import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync } from 'node:fs';
import { isIPv6 } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { UnpackedImage } from '@kontiki-tools/acceptance/image';
import type { ApiClient } from '../control-plane/api-client.js';
import { CORE, type Container, type Pod, type Probe } from './objects.js';
import type { Sandbox } from './pod-network.js';
import { environmentOf, expand, prepareVolume } from './pod-resources.js';

/** Before a container is started again. That of a kubelet begins at 0, and grows. */
const RESTART_DELAY_MS = 2000;

/** `HOST:PORT`, for both families. */
export const hostAndPort = (address: string, port: number): string =>
  `${isIPv6(address) ? `[${address}]` : address}:${port}`;

/** Runs the containers of one pod, probes them, and reports their state, as a kubelet does. */
export class PodWorker {
  readonly pod: Pod;
  /** How often its container has ended or was killed, other than for the end of the pod. */
  restarts = 0;
  /** While this is set, its container is not started again. */
  isDown = false;
  readonly #api: ApiClient;
  readonly #image: UnpackedImage;
  readonly #sandbox: Sandbox;
  readonly #directory: string;
  readonly #volumes = new Map<string, string>();
  readonly #terminated = new AbortController();
  #isReady = false;
  #commands = 0;
  #child: ChildProcess | undefined;

  /** @param directory  for its logs and volumes */
  constructor(api: ApiClient, image: UnpackedImage, sandbox: Sandbox, pod: Pod, directory: string) {
    this.#api = api;
    this.#image = image;
    this.#sandbox = sandbox;
    this.pod = pod;
    this.#directory = directory;
    mkdirSync(directory, { recursive: true });
  }

  get isReady(): boolean {
    return this.#isReady;
  }

  get address(): string {
    return this.#sandbox.address;
  }

  /** All that its containers have printed. */
  log(): string {
    return existsSync(this.#logFile) ? readFileSync(this.#logFile, 'utf8') : '';
  }

  /** Resolves when the pod was terminated and is deleted. */
  async run(): Promise<void> {
    const { metadata, spec } = this.pod;
    const { signal } = this.#terminated;
    const terminated = once(signal, 'abort');
    if (spec.containers.length > 1) throw new Error('containers that run side by side are not implemented');
    for (const volume of spec.volumes ?? []) {
      this.#volumes.set(volume.name, await prepareVolume(this.#api, this.pod, volume, this.#directory));
    }
    await this.#report('Running');
    let isOk = true;
    for (const container of [...(spec.initContainers ?? []), ...spec.containers]) isOk &&= await this.#run(container);
    while (spec.restartPolicy === 'Always' && !signal.aborted) {
      this.restarts++;
      do await Promise.race([sleep(RESTART_DELAY_MS), terminated]);
      while (this.isDown && !signal.aborted);
      isOk = await this.#run(spec.containers[0]!);
    }
    this.#sandbox.close();
    await this.#report(isOk ? 'Succeeded' : 'Failed');
    await terminated;
    const options = { gracePeriodSeconds: 0, preconditions: { uid: metadata.uid } };
    await this.#api.call('DELETE', `${CORE}/pods/${metadata.name}`, options).catch(ignoreIfGone);
  }

  /** `kill -9` of its container. */
  kill(): void {
    if (this.#child !== undefined) UnpackedImage.signal(this.#child, 'SIGKILL');
  }

  terminate(): void {
    this.#terminated.abort();
  }

  /** Writes the present content of its secrets, as a kubelet does about once a minute. */
  async refreshSecrets(): Promise<void> {
    for (const volume of this.pod.spec.volumes ?? []) {
      if (volume.secret) await prepareVolume(this.#api, this.pod, volume, this.#directory);
    }
  }

  /** As `kubectl exec`. @returns what the command prints @throws Error with that if it fails */
  async exec(...command: readonly string[]): Promise<string> {
    const file = join(this.#directory, `command-${++this.#commands}.log`);
    const [code] = await once(await this.#start(this.pod.spec.containers[0]!, command, file), 'exit');
    const output = readFileSync(file, 'utf8');
    if (code !== 0) throw new Error(`${command.join(' ')}: ${output}`);
    return output;
  }

  get #logFile(): string {
    return join(this.#directory, 'containers.log');
  }

  /** @returns whether it has succeeded */
  async #run(container: Container): Promise<boolean> {
    const { signal } = this.#terminated;
    if (signal.aborted) return false;
    const child = await this.#start(container, container.args, this.#logFile);
    this.#child = child;
    const ended = new AbortController();
    const exited = once(child, 'exit').finally(() => ended.abort());
    const stop = (): void => {
      UnpackedImage.signal(child, 'SIGTERM');
      setTimeout(
        () => UnpackedImage.signal(child, 'SIGKILL'),
        this.pod.spec.terminationGracePeriodSeconds * 1000,
      ).unref();
    };
    if (signal.aborted) stop();
    signal.addEventListener('abort', stop, { signal: ended.signal });
    const [[code]] = await Promise.all([exited, this.#supervise(container, stop, ended.signal)]);
    await this.#setReady(false);
    return code === 0;
  }

  async #start(container: Container, command: readonly string[], logFile: string): Promise<ChildProcess> {
    const env = await environmentOf(this.#api, this.pod, container);
    const { runAsUser, runAsGroup } = this.pod.spec.securityContext;
    const mounts = (container.volumeMounts ?? []).map(({ name, mountPath, readOnly = false }) => ({
      source: this.#volumes.get(name)!,
      target: mountPath,
      isReadOnly: readOnly,
    }));
    const output = openSync(logFile, 'a');
    const options = { mounts, output, user: `${runAsUser}:${runAsGroup}`, network: this.#sandbox.path };
    const expanded = command.map((word) => expand(word, env));
    const child = this.#image.start(expanded, env, options);
    closeSync(output);
    return child;
  }

  /** Probes a container until it has ended. */
  async #supervise(container: Container, stop: () => void, ended: AbortSignal): Promise<void> {
    const { startupProbe, livenessProbe, readinessProbe } = container;
    for await (const hasStarted of this.#results(container, startupProbe, ended)) {
      if (!hasStarted) return stop();
      break;
    }
    const liveness = async (): Promise<void> => {
      for await (const isAlive of this.#results(container, livenessProbe, ended)) if (!isAlive) return stop();
    };
    const readiness = async (): Promise<void> => {
      for await (const isReady of this.#results(container, readinessProbe, ended)) await this.#setReady(isReady);
    };
    await Promise.all([liveness(), readiness()]);
  }

  /** Yields true for each success, and false for each failure from the threshold on. */
  async *#results(container: Container, probe: Probe | undefined, ended: AbortSignal): AsyncGenerator<boolean> {
    if (probe === undefined) return;
    const { httpGet, periodSeconds, timeoutSeconds, failureThreshold } = probe;
    const { containerPort } = container.ports!.find(({ name }) => name === httpGet.port)!;
    const url = `http://${hostAndPort(this.#sandbox.address, containerPort)}${httpGet.path}`;
    for (let failures = 0; !ended.aborted;) {
      const options = { headers: { connection: 'close' }, signal: AbortSignal.timeout(timeoutSeconds * 1000) };
      // No response is a failure like any other.
      const response = await fetch(url, options).catch(() => undefined);
      failures = response?.ok ? 0 : failures + 1;
      if (failures === 0 || failures >= failureThreshold) yield failures === 0;
      // It rejects when the container ends, and so does the loop.
      await sleep(periodSeconds * 1000, undefined, { signal: ended }).catch(() => undefined);
    }
  }

  async #setReady(isReady: boolean): Promise<void> {
    if (isReady === this.#isReady) return;
    this.#isReady = isReady;
    await this.#report('Running');
  }

  async #report(phase: 'Running' | 'Succeeded' | 'Failed'): Promise<void> {
    const { name, uid } = this.pod.metadata;
    const ip = this.#sandbox.address;
    const ready = { type: 'Ready', status: this.#isReady ? 'True' : 'False', lastTransitionTime: new Date() };
    const patch = { metadata: { uid }, status: { phase, podIP: ip, podIPs: [{ ip }], conditions: [ready] } };
    await this.#api.call('PATCH', `${CORE}/pods/${name}/status`, patch).catch(ignoreIfGone);
  }
}

/** The API server deletes a pod that has ended at once, and another one may have its name by now. */
function ignoreIfGone(error: Error): void {
  if (!/: (404|409) /.test(error.message)) throw error;
}
