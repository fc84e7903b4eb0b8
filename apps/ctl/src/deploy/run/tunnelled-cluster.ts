/*
 * Asks the members through SSH, because the operator's machine may reach only port 22. The administrator's key stays
 * on that machine.
 */
import { once } from 'node:events';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { type ConnectionOptions, checkServerIdentity } from 'node:tls';
import { rpc } from '@kontiki/proto';
import { Administrator } from '../../administration/administrator.js';
import type { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import { ADMIN } from '../../cluster-folder/names.js';
import type { Invocation } from '../../command-line/command.js';
import { hostOf, portOf } from '../../formats/member-address.js';
import { get } from '../../session/http.js';
import { readTls } from '../../session/settings.js';
import type { ClusterFacts, Found, Service } from '../plan/model.js';
import { relay } from '../remote/relay.js';
import type { RemoteShell } from '../remote/remote-shell.js';

/** It includes starting `ssh`, perhaps through a jump host. */
const MIN_TIMEOUT_MS = 15_000;

interface Tunnel {
  readonly server: Server;
  readonly endpoints: readonly [string];
  tls(): ConnectionOptions;
}

export class TunnelledCluster implements Disposable {
  /** Why each member was not ready when it was last asked. */
  readonly problems: Map<string, string> = new Map();
  readonly #invocation: Invocation;
  readonly #folder: ClusterFolder;
  readonly #tunnels: Map<string, Tunnel> = new Map();
  readonly #timeoutMs: number;

  constructor(invocation: Invocation, folder: ClusterFolder) {
    this.#invocation = invocation;
    this.#folder = folder;
    this.#timeoutMs = Math.max(invocation.flags.number('command-timeout'), MIN_TIMEOUT_MS);
  }

  async add({ name }: Service, shell: RemoteShell): Promise<void> {
    const { clientUrl } = this.#folder.state.members.find((each) => each.name === name)!;
    const { certFile, keyFile, caFile } = this.#folder.holder(ADMIN, 'client');
    const files = readTls({ cert: certFile, key: keyFile, ca: caFile, isInsecure: false })!;
    const server = createServer((socket) => relay(shell.target, socket, hostOf(clientUrl), portOf(clientUrl)));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    this.#tunnels.set(name, {
      server,
      endpoints: [`https://127.0.0.1:${(server.address() as AddressInfo).port}`],
      tls: () => ({ ...files(), checkServerIdentity: (_, cert) => checkServerIdentity(hostOf(clientUrl), cert) }),
    });
  }

  /** Whether the member has caught up with a cluster that has a quorum, and has no trouble of its own. */
  async isReady(name: string): Promise<boolean> {
    const { endpoints, tls } = this.#tunnels.get(name)!;
    const signal = AbortSignal.timeout(this.#timeoutMs);
    const { failure } = await get(endpoints[0], '/readyz?exclude=non_learner', tls(), { signal });
    if (failure === undefined) this.problems.delete(name);
    else this.problems.set(name, failure.message);
    return failure === undefined;
  }

  async survey(names: readonly string[] = [...this.#tunnels.keys()]): Promise<Pick<Found, 'ready' | 'cluster'>> {
    const answers = await Promise.all(names.map((name) => this.isReady(name)));
    const ready = new Set(names.filter((_, i) => answers[i]));
    for (const name of ready) {
      try {
        return { ready, cluster: await this.#describe(name) };
      } catch (error) {
        // A learner refuses these calls.
        this.problems.set(name, (error as Error).message.split('\n')[0]!);
      }
    }
    return { ready };
  }

  connect(name: string): Promise<Administrator> {
    const { endpoints, tls } = this.#tunnels.get(name)!;
    return Administrator.connect(this.#invocation, this.#folder, { endpoints, tls, timeoutMs: this.#timeoutMs });
  }

  [Symbol.dispose](): void {
    for (const { server } of this.#tunnels.values()) server.close();
  }

  async #describe(name: string): Promise<ClusterFacts> {
    await using admin = await this.connect(name);
    const { header, leader, isLearner } = await admin.call(rpc.MaintenanceDefinition.methods.status, {});
    if (isLearner) throw new Error('it is a learner');
    return {
      id: header!.clusterId,
      leader,
      members: (await admin.members()).map((each) => ({
        id: each.ID,
        peerUrls: each.peerURLs,
        hasStarted: each.clientURLs.length > 0,
        isLearner: each.isLearner,
      })),
      isAuthEnabled: await admin.isAuthEnabled(),
      users: await admin.users(),
    };
  }
}
