import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Authority, freePorts, programOf, repositoryRoot } from '@kontiki-tools/harness';
import type { ApiClient } from './api-client.js';
import { ControlPlane } from './control-plane.js';
import type { RunOptions } from './run.js';
import type { TlsFiles } from './store.js';
import { PATIENCE_MS, until } from './until.js';
import { deploy, scale } from './workload.js';
import { type Daemon, Workspace } from './workspace.js';

const MEMBERS = ['m1', 'm2', 'm3'];
const CTL = join(repositoryRoot, 'apps', 'ctl', 'dist', 'main.js');
const PATH = '/api/v1/namespaces/shop/secrets';
const WORKERS = 4;
const PAUSE_MS = 25;

/**
 * Sets a cluster up with `kontikictl`, and replaces every certificate and then the CA below a control plane. As behind
 * a load balancer, the load moves to a second API server while the first one restarts. The first one gets no new CA file
 * until the end.
 *
 * @throws Error at the first step in which a request fails. It names the directory with all logs, which is kept then
 */
export async function replaceCertificates(options: RunOptions): Promise<void> {
  const workspace = new Workspace();
  let hasFailed = false;
  try {
    await run(workspace, options);
  } catch (error) {
    hasFailed = true;
    throw new Error(`${(error as Error).message}\nlogs: ${workspace.directory}`, { cause: error });
  } finally {
    await workspace.close(hasFailed);
  }
}

async function run(workspace: Workspace, options: RunOptions): Promise<void> {
  const at = (...names: readonly string[]): string => join(workspace.directory, ...names);
  const ctl = (line: string): Promise<string> =>
    workspace.run(process.execPath, [CTL, ...line.split(' '), '--command-timeout=30s', '--dial-timeout=20s']);
  const ports = await freePorts(2 * MEMBERS.length);
  const endpoints = MEMBERS.map((_, i) => `127.0.0.1:${ports[2 * i]}`);
  await ctl(`cluster init ${MEMBERS.map((name, i) => `${name}=${endpoints[i]}:${ports[2 * i + 1]}`).join(' ')}`);
  const { command, leading } = programOf(options.kind, options);
  const members = MEMBERS.map((name): Daemon => {
    cpSync(at('cluster', name), at(name), { recursive: true });
    return workspace.start(name, command, [...leading, '--config-file', `${name}/config.yml`]);
  });
  await ctl('cluster enable-auth');
  await ctl('cert issue apiserver --role root');
  cpSync(at('cluster', 'apiserver'), at('apiserver'), { recursive: true });
  const plane = await startPlane(workspace, endpoints, options);

  const copy = (): void => {
    for (const name of MEMBERS) {
      for (const file of ['ca.crt', 'member.crt']) cpSync(at('cluster', name, file), at(name, file));
    }
    cpSync(at('cluster', 'apiserver', 'client.crt'), at('apiserver', 'client.crt'));
  };
  const restartMembers = async (): Promise<void> => {
    const admin = '--cacert=cluster/admin/ca.crt --cert=cluster/admin/client.crt --key=cluster/admin/client.key';
    for (const [i, member] of members.entries()) {
      await member.restart('SIGTERM');
      await until('the member serves', () => ctl(`endpoint health --endpoints=https://${endpoints[i]} ${admin}`));
    }
  };
  const isEtcd = options.kind === 'etcd';
  const load = new Load();
  const step = async (name: string, action: () => Promise<unknown>): Promise<void> => {
    await action();
    options.report(`${name}: ${await load.check()}`);
  };
  try {
    await deploy(plane);
    await load.moveTo(plane.api);
    await step('every certificate is renewed', async () => {
      await ctl('cert renew');
      copy();
      await ctl('cert check');
    });
    await step('the members trust the new CA', async () => {
      await ctl('cert replace-ca start');
      await assert.rejects(ctl('cert replace-ca switch'), /rejects the new CA/);
      copy();
      if (isEtcd) await restartMembers();
    });
    await step('every certificate is of the new CA', async () => {
      await ctl('cert replace-ca switch');
      await assert.rejects(ctl('cert replace-ca finish --clients-updated'), /still presents its old certificate/);
      copy();
      if (!isEtcd) await assert.rejects(ctl('cert replace-ca finish --clients-updated'), /"apiserver" is connected/);
    });
    await step('the API servers restart in turn', async () => {
      cpSync(at('cluster', 'apiserver'), at('second'), { recursive: true });
      await load.moveTo(await plane.addApiServer(filesIn('second')));
      await plane.restartApiServer(PATIENCE_MS);
      await load.moveTo(plane.api);
    });
    await step('the old CA is removed, and the controllers go on', async () => {
      await ctl('cert replace-ca finish --clients-updated');
      copy();
      if (isEtcd) await restartMembers();
      await ctl('cert check');
      await scale(plane, 15);
    });
    await load.stop();
    // Connections that stay open would hide a certificate that no longer works.
    await restartMembers();
    await plane.ready();
    await until('a write succeeds', () => plane.api.call('POST', PATH, { metadata: { generateName: 'last-' } }));
    options.report('after a restart of every member, the API server with the first CA file connects anew');
  } finally {
    await load.stop();
    plane.api.close();
  }
}

function filesIn(folder: string): TlsFiles {
  return { ca: `${folder}/ca.crt`, cert: `${folder}/client.crt`, key: `${folder}/client.key` };
}

/** The API server serves with a certificate of a CA of its own, as it does with kubeadm. */
async function startPlane(
  workspace: Workspace,
  endpoints: readonly string[],
  options: RunOptions,
): Promise<ControlPlane> {
  const authority = await Authority.create('control plane');
  const { cert, key } = await authority.issue({ addresses: ['127.0.0.1'] });
  const ca = authority.certificate;
  const files = {
    ca: workspace.write('ca.crt', ca),
    cert: workspace.write('tls.crt', cert),
    key: workspace.write('tls.key', key),
  };
  return ControlPlane.start(
    workspace,
    { endpoints, files, tls: { ca } },
    { ...options, clientFiles: filesIn('apiserver') },
  );
}

/** Objects are created, read, listed and deleted, and watched. Nothing is tried again. */
class Load {
  readonly #failures: string[] = [];
  #workers: readonly Promise<void>[] = [];
  /** Workers and watches of an earlier generation end. */
  #generation = 0;
  #requests = 0;
  #created = 0;
  #seen = 0;
  #slowestMs = 0;

  /** Completes the requests in progress, and sends all further ones to this API server. */
  async moveTo(api: ApiClient): Promise<void> {
    await this.stop();
    const { metadata } = await api.call('GET', PATH);
    this.#created = this.#seen = 0;
    void this.#watch(api, metadata.resourceVersion, this.#generation);
    this.#workers = Array.from({ length: WORKERS }, (_, i) => this.#work(api, i, this.#generation));
  }

  /** Waits for more requests, and for their events. @returns figures so far @throws Error if something has failed */
  async check(): Promise<string> {
    const goal = this.#created + 5 * WORKERS;
    await until('objects are created and seen', () => this.#seen >= goal || this.#failures.length > 0);
    assert.deepEqual(
      this.#failures,
      [],
      `${this.#failures.length} of ${this.#requests} requests have failed: ${this.#failures[0]}`,
    );
    return `${this.#requests} requests so far, none failed, the slowest took ${Math.round(this.#slowestMs)} ms`;
  }

  async stop(): Promise<void> {
    this.#generation++;
    await Promise.all(this.#workers);
  }

  async #work(api: ApiClient, worker: number, generation: number): Promise<void> {
    for (let i = 0; generation === this.#generation; i++) {
      const name = `load-${generation}-${worker}-${i}`;
      await this.#request(api, 'POST', PATH, { metadata: { name } });
      this.#created++;
      await this.#request(api, 'GET', `${PATH}/${name}`);
      await this.#request(api, 'GET', PATH);
      await this.#request(api, 'DELETE', `${PATH}/${name}`);
      await sleep(PAUSE_MS);
    }
  }

  async #request(api: ApiClient, method: string, path: string, body?: object): Promise<void> {
    const startedMs = performance.now();
    await api.text(method, path, body).catch((error: Error) => this.#failures.push(error.message));
    this.#requests++;
    this.#slowestMs = Math.max(this.#slowestMs, performance.now() - startedMs);
  }

  async #watch(api: ApiClient, resourceVersion: string, generation: number): Promise<void> {
    let end = 'the API server has ended it';
    try {
      for await (const { type, object } of api.watch(PATH, resourceVersion)) {
        if (generation !== this.#generation) return;
        if (type === 'ADDED') this.#seen++;
        if (type === 'ERROR') end = String(object.message);
      }
    } catch (error) {
      end = String(error);
    }
    if (generation === this.#generation) this.#failures.push(`the watch has failed: ${end}`);
  }
}
