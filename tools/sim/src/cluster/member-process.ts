import type { Routes } from '@kontiki/daemon/http';
import {
  createMetrics,
  type LocalMember,
  type MemberPorts,
  PeerClient,
  type PeerOptions,
  type ServerOptions,
  type ServingMember,
  startServingMember,
} from 'kontiki/internal';
import { excessOf } from '../checks/held-bytes.js';
import type { MemberChecks } from '../checks/member-checks.js';
import type { Process } from '../world/host.js';
import { loggerOf } from '../world/logger.js';
import { Socket } from '../world/socket.js';
import { BRANCHES } from './branches.js';
import { GrpcListener } from './grpc-listener.js';
import { localPortsOf } from './member-ports.js';
import { answerRequest, peerHttpOf, type RequestHello } from './peer-requests.js';
import { PeerTransport, type RaftHello } from './peer-transport.js';
import type { Settings } from './settings.js';

export const PEER_PORT = 2380;

/** Lets a scripted test observe or replace ports. */
export type AdaptPorts = (ports: MemberPorts) => MemberPorts;

/** What follows a member through its ports. */
export type MemberObserver = Pick<MemberChecks, 'connected' | 'runs' | 'sent' | 'logWriter' | 'stateMachine'>;

/** One start of the shipped member, as `Server.start` makes it, with the simulation in place of sockets and files. */
export class MemberProcess {
  readonly process: Process;
  readonly startedMs: number;
  readonly clients: GrpcListener;
  /** From the moment at which raft runs. */
  member: LocalMember | undefined;
  /** From the moment at which it takes calls. */
  gate: ServingMember['gate'] | undefined;
  isServing = false;
  /** Called when `member` is set. */
  onOpen: (member: LocalMember) => void = () => {};
  readonly #stopSteps: (() => Promise<unknown>)[] = [];
  #transport: PeerTransport | undefined;
  #peerRoutes: Routes | undefined;

  constructor(process: Process) {
    this.process = process;
    this.startedMs = process.host.world.nowMs;
    this.clients = new GrpcListener(process);
    Socket.listen(process, PEER_PORT, (socket) => {
      const { purpose } = socket.hello as RaftHello | RequestHello;
      if (purpose === 'request') void answerRequest(socket, this.#peerRoutes);
      else if (this.#transport === undefined) socket.close();
      else this.#transport.accept(socket);
    });
  }

  /** Rejects with the error that ends the member. */
  async run(options: ServerOptions, settings: Settings, checks: MemberObserver, adapt: AdaptPorts): Promise<never> {
    const { process } = this;
    const { limits } = settings;
    const logger = loggerOf(process, BRANCHES);
    let connected: PeerOptions | undefined;
    const ports: MemberPorts = {
      ...localPortsOf(process),
      limits,
      remote: new PeerClient({
        http: peerHttpOf(process),
        logger,
        clusterId: () => connected?.clusterId,
        identity: () => connected?.admission.identity,
      }),
      connect: (peers) => {
        connected = peers;
        checks.connected(peers.memberId, peers.clusterId);
        this.#transport = new PeerTransport(process, peers, settings, (message) => checks.sent(message));
        return this.#transport;
      },
      tracing: {
        method: (_, method) => method,
        logWriter: (writer, recovered) => checks.logWriter(writer, recovered!),
        stateMachine: (machine) => checks.stateMachine(machine),
      },
    };
    const context = {
      options,
      logger,
      metrics: createMetrics(options.metrics),
      onStop: (step: () => Promise<unknown>) => void this.#stopSteps.push(step),
      onStopped: (step: () => Promise<unknown>) => void this.#stopSteps.unshift(step),
    };
    context.onStop(() => this.#closeListeners());
    const { member, rpc, gate } = await startServingMember(context, adapt(ports), {
      serve: ({ peers }, started) => {
        this.#peerRoutes = peers;
        this.member = started;
        checks.runs(started);
        this.#checkWatchEnds(started, options.member.electionMs);
        this.onOpen(started);
      },
      close: () => this.#closeListeners(),
    });
    this.clients.shortStreamBytes = limits.responses!.maxWholeBytes;
    this.clients.onWhole = (path, message) => {
      const excess = excessOf(path, message, limits.responses!.maxWholeBytes);
      if (excess !== undefined) process.host.world.fail('bounded memory', `${process.host.name} holds ${excess}`);
    };
    // While the gate is closed, calls are refused as those of the JSON gateway are.
    this.clients.serve(rpc.server.methods);
    this.gate = gate;
    await Promise.race([gate.opened, member.failed]);
    if (gate.state !== 'serving') {
      const serving = new Promise<void>((resolve) => gate.onChange(() => gate.state === 'serving' && resolve()));
      await Promise.race([serving, member.failed]);
    }
    this.isServing = true;
    return member.failed;
  }

  /** As on SIGTERM. */
  async stop(): Promise<void> {
    this.isServing = false;
    for (const step of this.#stopSteps.splice(0).reverse()) await step();
  }

  #closeListeners(): Promise<void> {
    this.process.listeners.delete(PEER_PORT);
    return this.clients.close();
  }

  /** A watch that requires a leader must outlast an election. */
  #checkWatchEnds({ consensus }: LocalMember, electionMs: number): void {
    const { world, name } = this.process.host;
    let lostMs = this.startedMs;
    let hadLeader = consensus.hasLeader;
    consensus.onLeader((hasLeader) => {
      if (hadLeader && !hasLeader) lostMs = world.nowMs;
      hadLeader = hasLeader;
    });
    this.clients.onEnd = (path, details) => {
      if (hadLeader || world.nowMs - lostMs >= electionMs || !details.endsWith('no leader')) return;
      if (path.endsWith('Watch/Watch')) world.fail('watches', `${name} ends a watch during an election`);
    };
  }
}
