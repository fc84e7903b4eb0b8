/*
 * Asks the members through SSH, because the operator's machine may reach only port 22. The administrator's key stays
 * on that machine.
 */

import { rpc } from '@kontiki/proto';
import { Administrator, type MemberLimits } from '../../administration/administrator.js';
import type { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import { ADMIN } from '../../cluster-folder/names.js';
import type { Host } from '../../process/host.js';
import { get } from '../../session/http.js';
import { fetchMetrics, seriesOf } from '../../session/metrics.js';
import { readTls, type Settings } from '../../session/settings.js';
import type { ClusterFacts, Found, Service, Usage } from '../plan/model.js';
import { openRoute } from '../remote/relay.js';
import type { RemoteShell } from '../remote/remote-shell.js';

/** It includes starting `ssh`, perhaps through a jump host. */
export const TUNNEL_TIMEOUT_MS = 15_000;

interface Tunnel {
  readonly route?: Disposable;
  readonly url: string;
}

export class TunnelledCluster implements Disposable {
  /** Why each member was not ready when it was last asked. */
  readonly problems: Map<string, string> = new Map();
  readonly #host: Host;
  readonly #limits: MemberLimits['limits'];
  readonly #folder: ClusterFolder;
  readonly #tunnels: Map<string, Tunnel> = new Map();
  readonly #timeoutMs: number;

  constructor(host: Host, folder: ClusterFolder, { limits, timeoutMs }: MemberLimits) {
    this.#host = host;
    this.#limits = limits;
    this.#folder = folder;
    this.#timeoutMs = Math.max(timeoutMs, TUNNEL_TIMEOUT_MS);
  }

  async add({ name }: Service, shell: RemoteShell): Promise<void> {
    const { clientUrl } = this.#folder.state.members.find((each) => each.name === name)!;
    this.#tunnels.get(name)?.route?.[Symbol.dispose]();
    this.#tunnels.set(name, { route: await openRoute(shell.target, clientUrl), url: clientUrl });
  }

  /** For a folder whose machines are not managed over SSH: asks all members at their client URLs. */
  addDirect(): void {
    for (const { name, clientUrl } of this.#folder.state.members) this.#tunnels.set(name, { url: clientUrl });
  }

  /** Whether the member has caught up with a cluster that has a quorum, and has no trouble of its own. */
  async isReady(name: string): Promise<boolean> {
    const signal = AbortSignal.timeout(this.#timeoutMs);
    const { failure } = await get(this.#tunnels.get(name)!.url, '/readyz?exclude=non_learner', this.#tls()?.(), {
      signal,
    });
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

  /** It needs no quorum. Members that do not answer are missing. */
  async usage(names: readonly string[] = [...this.#tunnels.keys()]): Promise<ReadonlyMap<string, Usage>> {
    const answers = names.map(async (name) => {
      const metrics = await fetchMetrics(this.#tunnels.get(name)!.url, this.#tls(), this.#timeoutMs);
      const fill = (used: string, limit: string): Usage['quota'] => ({
        usedBytes: metrics.get(used) ?? 0,
        limitBytes: Math.max(metrics.get(limit) ?? 0, 0) || Infinity,
      });
      const alarms = seriesOf(metrics, 'etcd_debugging_server_alarms').filter(({ value }) => value > 0);
      const usage = {
        quota: fill('etcd_mvcc_db_total_size_in_bytes', 'etcd_server_quota_backend_bytes'),
        memory: fill('kontiki_server_memory_estimate_bytes', 'kontiki_server_memory_budget_bytes'),
        alarms: alarms.map(({ label }) => label('alarm_type')),
        hasLeader: metrics.get('etcd_server_has_leader') === 1,
        isLearner: metrics.get('etcd_server_is_learner') === 1,
        isEtcd: !metrics.has('kontiki_server_memory_budget_bytes'),
        hasRival: metrics.get('kontiki_server_client_gate{state="restored_alone"}') === 1,
        revision: metrics.get('etcd_debugging_mvcc_current_revision'),
        committedIndex: metrics.get('etcd_server_proposals_committed_total'),
      };
      return [name, usage] as const;
    });
    return new Map((await Promise.allSettled(answers)).flatMap((each) => ('value' in each ? [each.value] : [])));
  }

  connect(name: string): Promise<Administrator> {
    const endpoints = [this.#tunnels.get(name)!.url];
    return Administrator.open(this.#host, this.#folder, {
      endpoints,
      limits: this.#limits,
      timeoutMs: this.#timeoutMs,
    });
  }

  [Symbol.dispose](): void {
    for (const { route } of this.#tunnels.values()) route?.[Symbol.dispose]();
  }

  #tls(): Settings['tls'] {
    const { certFile, keyFile, caFile } = this.#folder.holder(ADMIN, 'client');
    return readTls({ cert: certFile, key: keyFile, ca: caFile, isInsecure: false });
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
        name: each.name,
        peerUrls: each.peerURLs,
        hasStarted: each.clientURLs.length > 0,
        isLearner: each.isLearner,
      })),
      isAuthEnabled: await admin.isAuthEnabled(),
      users: await admin.users(),
    };
  }
}
