/**
 * The composition root. `startServer` is the wiring diagram: one function per phase, in the order in which they must run.
 */

import type { Routes } from '@kontiki/daemon/http';
import type { ServerLogger } from '@kontiki/daemon/log';
import { CleanupStack } from '@kontiki/daemon/process';
import { systemClock } from '@kontiki/std/node';
import type { ServerOptions } from '../config/options.js';
import { rootPage } from '../console/root-page.js';
import type { LocalMember } from '../member/local-member.js';
import { preloadModules } from '../member/system/preload.js';
import { systemPorts } from '../member/system/system-ports.js';
import type { Parts } from '../member-parts.js';
import { logStart } from '../observability/events.js';
import { createMetrics } from '../observability/metrics.js';
import { RecordingLogger } from '../observability/recording-logger.js';
import { routesBehindGate } from './behind-gate.js';
import { advertiseBoundPorts, type BoundUrls } from './bound-ports.js';
import { openClientRelay } from './open-client-relay.js';
import { openLimitProbe } from './open-limit-probe.js';
import { checkFilePermissions, openPeerNetwork, openTlsAndListeners } from './open-network.js';
import { openSelfReport } from './open-self-report.js';
import { openServiceProbe } from './open-service-probe.js';
import { listenersOf, openConsole, serveClients } from './serve.js';
import { startServingMember } from './serving-member.js';
import type { StartContext } from './start-context.js';

/** Where a server listens: URLs with the ports that the system chose for port 0. */
export interface ListenAddresses {
  readonly clientUrls: readonly string[];
  readonly peerUrls: readonly string[];
}

export interface StartOptions {
  readonly onListening?: (addresses: ListenAddresses, bound: BoundUrls) => void;
  readonly signal?: AbortSignal;
}

/** A running server: a member and everything that listens. */
export class Server {
  private constructor(
    /** Rejects, once, with the error that made the member stop by itself. */
    readonly failed: Promise<never>,
    /** Accepts nothing new, completes the requests in progress, then closes everything. Resolves when all data is durable. */
    readonly stop: () => Promise<void>,
    /** Whether the web console is served below `/console/`. */
    readonly hasConsole: boolean,
    /**
     * Resolves when the member has joined its cluster: a quorum has committed an entry that it proposed after its start, and
     * it has applied the log up to there. Stays pending if the member stops first.
     */
    readonly ready: Promise<void>,
    /** Whether the member knows a leader now. */
    readonly hasLeader: () => boolean,
  ) {}

  /**
   * Resolves when clients are served, or after waiting five seconds for the cluster. Clients that connect earlier wait;
   * other members get answers as soon as the member runs.
   * @param onListening  called when every address is bound, which is long before `start` resolves
   * @param signal  ends the wait for the cluster, for a caller that is going to stop the server
   * @throws an Error whose message names the problem and, for a damaged directory, the remedy; MemberRemovedError
   */
  static async start(given: ServerOptions, logger: ServerLogger, how: StartOptions = {}): Promise<Server> {
    if (given.clustering.statefulSet !== undefined) throw new Error('--statefulset is for the program kontikid only');
    const { member, stop, hasConsole, ready } = await startServer(given, logger, how);
    return new Server(member.failed, stop, hasConsole, ready, () => member.consensus.hasLeader);
  }
}

export interface StartedServer extends Pick<Server, 'failed' | 'stop' | 'hasConsole' | 'ready'> {
  readonly member: LocalMember;
}

interface RouteOptions {
  /** Further routes of the peer address. */
  readonly peerRoutes?: Routes;
  /** Changes the routes of the metrics address. */
  readonly mapMetricsRoutes?: (routes: Routes, member: Parts<'consensus' | 'membership'>) => Routes;
}

/** {@link Server.start} for callers that work with the member. */
export async function startServer(
  given: ServerOptions,
  log: ServerLogger,
  { onListening, signal, peerRoutes, mapMetricsRoutes = (routes) => routes }: StartOptions & RouteOptions,
): Promise<StartedServer> {
  // A caller that logs warnings about the configuration has begun to record already.
  const logger = log instanceof RecordingLogger ? log : new RecordingLogger(log, systemClock);
  const stopSteps = new CleanupStack();
  try {
    logStart(given, logger.named('server'));
    // First, because the installed files may be replaced while the server runs.
    const modules = await preloadModules(given, logger);
    const metrics = createMetrics(given.metrics);
    const beforeListening: StartContext = {
      options: given,
      logger,
      metrics,
      onStop: (step) => stopSteps.push(step),
      onStopped: (step) => stopSteps.runLast(step),
    };
    beforeListening.onStop(async () => metrics.close());
    beforeListening.onStop(async () => modules.tracing?.close());
    beforeListening.onStop(async () => modules.profiles?.close());
    // Before the data directory and the TLS keys are used.
    await checkFilePermissions(beforeListening);
    // Before the data directory is opened, which can take long: clients that connect meanwhile wait instead of failing.
    const network = await openTlsAndListeners(beforeListening);
    const { bound } = network.listeners;
    onListening?.({ clientUrls: [...bound.client.values()], peerUrls: [...bound.peer.values()] }, bound);
    const options = advertiseBoundPorts(given, bound);
    const context = { ...beforeListening, options, lifetimes: network.tls.lifetimes };
    // Before the member, because members that bootstrap a cluster query each other: none may keep another one waiting.
    const peerSide = openPeerNetwork(context, network);
    for (const [path, handler] of peerRoutes ?? []) peerSide.routes.set(path, handler);
    const ports = {
      ...systemPorts(modules, peerSide.peerNetwork, logger),
      servesClients: openServiceProbe(context, network.tls),
      maxLearnersOf: openLimitProbe(context, network.tls),
      listClientsAt: openClientRelay(context, network.tls),
    };
    const plain = listenersOf(context, network, peerSide);
    const listeners: typeof plain = {
      ...plain,
      serve: (routes, member) => plain.serve({ ...routes, metrics: mapMetricsRoutes(routes.metrics, member) }, member),
    };
    const serving = await startServingMember(context, ports, listeners, signal);
    const { member, gate, ready } = serving;
    const page = routesBehindGate(gate, await openConsole(context, serving, peerSide, modules));
    const sources = { warnings: logger.warnings, tokenKeyId: modules.tokenKeyId };
    const report = openSelfReport(context, network, peerSide, serving, sources);
    serveClients(
      context,
      network,
      serving,
      new Map([['/self-report', report], ['/', rootPage], ...(modules.profiles?.routes ?? []), ...page]),
    );
    return {
      member,
      failed: member.failed,
      stop: () => stopSteps.run(),
      hasConsole: modules.consoleFiles.size > 0,
      ready,
    };
  } catch (error) {
    return stopSteps.abort(error);
  }
}
