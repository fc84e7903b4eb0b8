import { ClusterBootstrapError } from '@kontiki/cluster';
import { MemberRemovedError } from '@kontiki/datadir';
import { chance } from '@kontiki/sim/internal';
import { assert } from '@kontiki/std';
import { type LocalMember, parseCommandLine, type ServerOptions } from 'kontiki/internal';
import type { ClusterChecks } from '../checks/cluster-checks.js';
import { MemberChecks } from '../checks/member-checks.js';
import { Host, type Process } from '../world/host.js';
import type { World } from '../world/world.js';
import { CLIENT_PORT } from './grpc-frames.js';
import { type AdaptPorts, MemberProcess, PEER_PORT } from './member-process.js';
import type { Settings } from './settings.js';

export function peerUrlOf(name: string): string {
  return `http://${name}:${PEER_PORT}`;
}

/** A machine that runs a member as `kontikid` does, under a supervisor. */
export class MemberHost {
  readonly host: Host;
  readonly name: string;
  readonly peerUrl: string;
  readonly clientUrl: string;
  /** The flags that say which cluster it starts or joins; evaluated at each start. */
  clusterFlags: () => readonly string[];
  /** Of the last member that has run here. */
  id: bigint | undefined;
  /** The id of a member whose files were damaged or lost. Until it is replaced, anything may stop it. */
  damagedId: bigint | undefined;
  /** A process has ended with an error since the damage. */
  hasCrashed = false;
  isReplica = false;
  /** A learner that was added beside the founders, whose number is odd. It votes only on request. */
  isStandby = false;
  /** The error with which the last process has ended by itself. */
  exit: unknown;
  adaptPorts: AdaptPorts = (ports) => ports;
  /** For a member whose history is not that of the cluster. */
  ownChecks: ClusterChecks | undefined;
  readonly #settings: Settings;
  readonly #checks: ClusterChecks;
  #running: MemberProcess | undefined;

  constructor(world: World, name: string, settings: Settings, checks: ClusterChecks, flags: () => readonly string[]) {
    this.host = new Host(world, name, 'member', (process) => void this.#run(process));
    this.name = name;
    this.peerUrl = peerUrlOf(name);
    this.clientUrl = `http://${name}:${CLIENT_PORT}`;
    this.clusterFlags = flags;
    this.#settings = settings;
    this.#checks = checks;
  }

  get running(): MemberProcess | undefined {
    return this.#running?.process.life.alive === true ? this.#running : undefined;
  }

  get member(): LocalMember | undefined {
    return this.running?.member;
  }

  get priority(): number {
    return this.#settings.priorities[Number(this.name.slice(1)) - 1] ?? 1;
  }

  /** One character for the timeline. */
  get lane(): string {
    const { running, member } = this;
    if (running === undefined) return this.host.isDisabled ? ' ' : '.';
    if (running.process.life.pausedMs > 0) return 'z';
    if (member === undefined) return 's';
    return member.leadership.isLeader ? 'L' : member.consensus.isLearner ? 'n' : member.consensus.hasLeader ? 'f' : '?';
  }

  /** Ends the process as SIGTERM does, if it has opened its data. */
  async stop(): Promise<void> {
    const { running } = this;
    if (running?.member === undefined) return;
    await running.stop().catch((error: unknown) => this.host.crash(running.process, error, this.#mayFail));
    if (running.process.life.alive) this.host.end('kill', 'stopped');
  }

  get #mayFail(): boolean {
    return this.damagedId !== undefined;
  }

  async #run(process: Process): Promise<void> {
    const { host } = this;
    const running = new MemberProcess(process);
    this.#running = running;
    this.exit = undefined;
    const checks = new MemberChecks(this.ownChecks ?? this.#checks, process, (id) => {
      this.id = id;
      if (id !== this.damagedId) [this.damagedId, this.hasCrashed] = [undefined, false];
    });
    try {
      await running.run(this.#withDrawnGate(this.#options(), process), this.#settings, checks, this.adaptPorts);
    } catch (error) {
      if (process.life.alive) this.exit = error;
      // A script decides for itself whether the refusal of a start is right.
      const isRefusal = host.script !== undefined && running.member === undefined;
      // A member cannot join while nobody answers, or if the members have changed since its flags were written.
      const mayFail = this.#mayFail || isRefusal || error instanceof ClusterBootstrapError;
      if (this.#mayFail && process.life.alive) this.hasCrashed ||= !(error instanceof MemberRemovedError);
      if (!(error instanceof MemberRemovedError)) return host.crash(process, error, mayFail);
      await running.stop().catch((failure: unknown) => host.crash(process, failure, mayFail));
      if (!process.life.alive) return;
      // It has ended with exit code 0.
      if (!error.rejoins) host.isDisabled = true;
      host.end('kill', error.rejoins ? 'joins again' : 'removed');
      host.start();
    }
  }

  #withDrawnGate(options: ServerOptions, { random }: Process): ServerOptions {
    const { followerCommitPerMille: perMille } = this.#settings;
    if (perMille === undefined) return options;
    this.host.world.count(`gate FollowerCommit in ${perMille / 10} % of the processes`);
    return { ...options, featureGates: new Map(options.featureGates).set('FollowerCommit', chance(random, perMille)) };
  }

  #options(): ServerOptions {
    const options = optionsOf([
      ...[`--name=${this.name}`, '--data-dir=/data', `--advertise-client-urls=${this.clientUrl}`],
      ...[`--listen-peer-urls=http://0.0.0.0:${PEER_PORT}`, `--initial-advertise-peer-urls=${this.peerUrl}`],
      ...this.#settings.flags,
      ...this.clusterFlags(),
      ...(this.priority === 1 ? [] : [`--leader-priority=${this.priority}`]),
      ...(this.isReplica ? ['--read-replica'] : []),
    ]);
    const { promoteLearnersAfterMs } = this.#settings;
    if (promoteLearnersAfterMs === undefined) return options;
    return { ...options, clustering: { ...options.clustering, promoteLearnersAfterMs } };
  }
}

export function optionsOf(flags: readonly string[]): ServerOptions {
  const parsed = parseCommandLine(flags, {}, () => '');
  assert(parsed.kind === 'run', `the flags are wrong: ${'message' in parsed && parsed.message}`);
  return parsed.options;
}
