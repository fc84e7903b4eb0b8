import { setTimeout as delay } from 'node:timers/promises';
import { ClusterBootstrapError } from '@kontiki/cluster';
import { type HttpHandler, type Routes, textResponse } from '@kontiki/daemon/http';
import type { ServerLogger } from '@kontiki/daemon/log';
import { MemberRemovedError } from '@kontiki/datadir';
import { messageOf } from '@kontiki/std';
import { systemClock } from '@kontiki/std/node';
import type { ClusteringOptions, ServerOptions } from '../config/options.js';
import { type StartedServer, startServer } from '../server/server.js';
import { START_GRACE_MS, Supervisor } from '../server/supervisor.js';
import { STAY_REASONS, UNUSED_RESTORE } from './advice.js';
import { ApiError } from './api-server.js';
import { decideLeaving, isNeededForQuorum, type PeerFacts, type StayReason } from './decide-leaving.js';
import type { PodReport } from './facts.js';
import { POD_PATH, podHandler } from './other-pods.js';
import { formerUrlOf, type RunningMember, reconcile } from './reconcile.js';
import { createObstacleLog, openSurroundings, type Surroundings } from './surroundings.js';
import { waitForCluster } from './wait-for-cluster.js';

const INTERVAL_MS = 500;
/** Times since the signal. The chart gives a pod 300 s. */
const OVERDUE_MS = 180_000;
const LAST_MS = 285_000;

/** `kontikid --statefulset`: runs the member of a pod whenever the pod has one, and otherwise waits for one. */
export class Pod {
  readonly #around: Surroundings;
  readonly #stopping = new AbortController();
  #supervisor: Supervisor<StartedServer> | undefined;
  #member: RunningMember | undefined;
  #isLeaving = false;
  /** Stays set if the update is rolled back, because this pod is replaced all the same. */
  #isUpdate = false;

  private constructor(around: Surroundings) {
    this.#around = around;
  }

  /** @throws as {@link openSurroundings} */
  static async open(options: ServerOptions, logger: ServerLogger): Promise<Pod> {
    return new Pod(await openSurroundings(options, logger));
  }

  /** Resolves only after {@link stop}. @throws what makes a member fail */
  async run(): Promise<void> {
    const { volume, log } = this.#around;
    const { signal } = this.#stopping;
    try {
      const hasMember = await volume.hasMember();
      if (hasMember) void this.#warnOfUnusedRestore();
      // A member with data starts whether or not the API server responds.
      for (let next = hasMember ? {} : undefined; ;) {
        try {
          await this.#runMember(next ?? (await waitForCluster(this.#around, signal)));
          log.warn('no quorum can return: this member goes on alone, and the other pods join it anew');
          await volume.allowForce();
          next = { forceNewCluster: true };
        } catch (error) {
          if (!(error instanceof MemberRemovedError || error instanceof ClusterBootstrapError)) throw error;
          log.warn(error.message);
          if (error instanceof ClusterBootstrapError) await delay(INTERVAL_MS);
          next = undefined;
        }
      }
    } catch (error) {
      if (!signal.aborted) throw error;
    }
  }

  /** Stops the member, but not before the cluster can do without it. */
  async stop(): Promise<void> {
    this.#isLeaving = true;
    await this.#stayWhileNeeded();
    this.#stopping.abort();
    await this.#supervisor?.stop(START_GRACE_MS);
  }

  async #warnOfUnusedRestore(): Promise<void> {
    // The leader reports an API server that fails.
    const release = await this.#around.api.read().catch(() => undefined);
    if (release?.restore !== undefined) this.#around.log.warn(UNUSED_RESTORE);
  }

  /** Resolves when the member has stopped in order to recover. */
  async #runMember(changes: Partial<ClusteringOptions>): Promise<void> {
    const { options, logger, names, volume } = this.#around;
    const { signal } = this.#stopping;
    signal.throwIfAborted();
    // Without a log, these fail instead of bootstrapping a cluster.
    const initialCluster = options.advertise.peerUrls.map((url) => `${options.member.name}=${url}`).join();
    const clustering = { ...options.clustering, initialCluster, initialClusterState: 'existing' } as const;
    const supervisor = new Supervisor((signal, isRejoin) =>
      startServer({ ...options, clustering: { ...clustering, ...(!isRejoin && changes) } }, logger, {
        signal,
        mapMetricsRoutes: (routes, member) => withAddressCheck(routes, () => formerUrlOf(member, names)),
        peerRoutes: new Map([[POD_PATH, podHandler(names, () => this.#member && this.#report(this.#member))]]),
      }),
    );
    this.#supervisor = supervisor;
    try {
      await supervisor.run(async ({ member }, until) => {
        until.throwIfAborted();
        this.#member = member;
        until.addEventListener('abort', () => {
          this.#member = undefined;
        });
        await volume.discardPrepared();
        await reconcile(this.#around, member, () => this.#report(member), until);
      });
    } finally {
      if (!signal.aborted) await supervisor.stop();
      this.#supervisor = undefined;
    }
  }

  #report({ consensus }: RunningMember): PodReport {
    const { hasLeader } = consensus;
    const { commit, last } = consensus.raft();
    return { state: 'running', hasLeader, commit, last, isLeaving: this.#isLeaving };
  }

  /** Also ends when the member is removed. */
  async #stayWhileNeeded(): Promise<void> {
    const { log, names, api } = this.#around;
    const [logReason, logError] = [createObstacleLog(log, 0), createObstacleLog(log, 0)];
    const signalMs = systemClock.monotonic();
    const elapsedMs = (): number => systemClock.monotonic() - signalMs;
    let reason: StayReason | undefined;
    let mayStop = false;
    for (; this.#supervisor !== undefined && elapsedMs() < LAST_MS; await delay(INTERVAL_MS)) {
      const hasStayed: boolean = reason !== undefined && reason !== 'quorum';
      try {
        const release = await api.read();
        // The other reasons to stay also hold for an account that cannot read its pod.
        this.#isUpdate ||= await api.isUpdating().catch(() => false);
        const isOverdue = elapsedMs() >= OVERDUE_MS;
        const step = decideLeaving({ ...(await this.#peers()), url: names.url(0), release, hasStayed, isOverdue });
        // Pods that are terminated together get their signals at slightly different times, so an update decides twice.
        if (step.kind === 'stop' && (mayStop || !this.#isUpdate)) return;
        mayStop = step.kind === 'stop';
        if (step.kind === 'stop') continue;
        reason = step.kind === 'stay' ? step.reason : 'surplus';
        if (step.kind === 'scale') await api.scale(release, step.replicas);
      } catch (error) {
        logError(messageOf(error));
        // The StatefulSet or the pod's account is gone, as after an uninstallation.
        if (error instanceof ApiError && [401, 403, 404].includes(error.status ?? 0)) return;
        // A reason that the API server gave earlier still holds.
        if (!hasStayed && !isNeededForQuorum(await this.#peers())) return;
        reason ??= 'quorum';
      }
      logReason(STAY_REASONS[reason]);
    }
  }

  async #peers(): Promise<PeerFacts> {
    const { names, others } = this.#around;
    const member = this.#member;
    const seats = others.seatsOf(member?.membership.list() ?? []);
    const ordinals = seats.flatMap(({ ordinal }) => ordinal ?? []);
    const pods = member ? await others.reports(ordinals, this.#report(member)) : new Map();
    return { ordinal: names.ordinal, seats, pods, isUpdate: this.#isUpdate };
  }
}

/**
 * A member whose address the others do not know can still dial them, and seem healthy. If its pod were ready, the
 * update would go on until no member reaches another.
 */
function withAddressCheck(routes: Routes, formerUrl: () => string | undefined): Routes {
  const check = routes.get('/readyz')!;
  const readyz: HttpHandler = (request) =>
    formerUrl() === undefined ? check(request) : textResponse(503, 'this pod has the wrong peer address: see its log');
  return new Map([...routes, ['/readyz', readyz]]);
}
