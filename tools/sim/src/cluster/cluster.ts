import { type Client, type ClientOptions, createClient } from '@kontiki/client';
import { isRunning, type Member } from '@kontiki/cluster';
import { grpcProxyFlags, openProxyMethods, parseArguments } from '@kontiki/proxy';
import { assert } from '@kontiki/std';
import { ClusterChecks } from '../checks/cluster-checks.js';
import type { Conditions } from '../world/conditions.js';
import { Host, type Process } from '../world/host.js';
import { loggerOf } from '../world/logger.js';
import type { World } from '../world/world.js';
import { BRANCHES } from './branches.js';
import { GrpcChannel } from './grpc-channel.js';
import { CLIENT_PORT } from './grpc-frames.js';
import { GrpcListener } from './grpc-listener.js';
import { MemberHost, peerUrlOf } from './member-host.js';
import type { Settings } from './settings.js';

export const ROOT = { username: 'root', password: 'secret' } as const;

/** The members and the proxy of a run, as an operator with a view of everything has them. */
export class Cluster {
  readonly world: World;
  readonly settings: Settings;
  readonly checks: ClusterChecks;
  /** All that there ever were. */
  readonly hosts: MemberHost[] = [];
  /** The clients that are not closed by their workload. */
  readonly clients: Client[] = [];
  /** Whether clients have credentials. */
  hasUsers = false;
  /** The operator may have asked for a change of the members that has not happened yet. */
  isChanging = false;
  readonly #conditions: Conditions;

  constructor(world: World, settings: Settings, conditions: Conditions, leaseShare: number) {
    this.world = world;
    this.settings = settings;
    this.checks = new ClusterChecks(world, settings.voters, leaseShare);
    this.#conditions = conditions;
    const names = Array.from({ length: settings.voters }, (_, i) => `m${i + 1}`);
    const founders = [`--initial-cluster=${names.map((name) => `${name}=${peerUrlOf(name)}`).join()}`];
    for (const _ of names) this.addHost(() => founders).host.start();
    if (settings.hasProxy) new Host(world, 'proxy', 'proxy', (process) => this.#runProxy(process)).start();
    world.onBranch(() => {
      const blamed = this.hosts.find((each) => each.damagedId === undefined && each.member?.trouble.has('corruption'));
      if (blamed !== undefined) world.fail('equal members', `${blamed.name} has sound data, and counts as corrupt`);
    });
    world.onBranch(() => {
      const ours = this.hosts.filter(({ ownChecks }) => ownChecks === undefined);
      const identities = new Set(ours.flatMap(({ member }) => member?.peerGuard.identity ?? []));
      if (identities.size > 1) world.fail('one cluster', `the members have the identities ${[...identities]}`);
    });
    world.onBranch((_, branch) => {
      const standby = this.members.find((member) => this.hostOf(member)?.isStandby);
      if (branch !== 'members changed' || standby === undefined) return;
      if (standby.wasAutoPromoted) world.fail('promotion', `the standby ${standby.name} was promoted unasked`);
      // From now on it may be rebuilt as a voter.
      if (!standby.isLearner) this.hostOf(standby).isStandby = false;
      else if (this.voters.length % 2 === 0) world.count('branch standby beside even voters');
    });
    world.lanes = () => this.hosts.map(({ lane }) => lane).join('');
  }

  /** As of the last change that any member has applied. */
  get members(): readonly Member[] {
    return this.checks.roster.members;
  }

  get voters(): readonly Member[] {
    return this.members.filter(({ isLearner }) => !isLearner);
  }

  /** Of the highest term. */
  get leader(): MemberHost | undefined {
    const leaders = this.hosts.filter(({ member }) => member?.leadership.isLeader === true);
    return leaders.sort((a, b) => b.member!.leadership.term - a.member!.leadership.term)[0];
  }

  /** Whether the cluster survives the loss of one member's data. */
  get isWhole(): boolean {
    const { index, rebuilds } = this.checks.roster;
    const knowsMembers = (member: Member): boolean => {
      const host = this.hostOf(member);
      return host.id === member.id && (host.member?.driver.applied.value ?? 0) >= index;
    };
    const isAnyDamaged = this.hosts.some(({ damagedId }) => damagedId !== undefined);
    return !this.isChanging && !isAnyDamaged && !rebuilds.some(isRunning) && this.voters.every(knowsMembers);
  }

  hostOf({ peerUrls }: Pick<Member, 'peerUrls'>): MemberHost {
    return this.hosts.find(({ peerUrl }) => peerUrl === peerUrls[0])!;
  }

  /** Its program is not started. */
  addHost(flags: () => readonly string[]): MemberHost {
    const host = new MemberHost(this.world, `m${this.hosts.length + 1}`, this.settings, this.checks, flags);
    this.hosts.push(host);
    this.#conditions.apply();
    return host;
  }

  /** The flags with which a member joins the cluster as it is now. */
  joinFlags(): readonly string[] {
    const members = this.members.map((member) => `${this.hostOf(member).name}=${member.peerUrls[0]}`);
    return [`--initial-cluster=${members.join()}`, '--initial-cluster-state=existing'];
  }

  /** A client whose calls are checked. Default: as root, to the voters of this moment. */
  connect(process: Process, options: Partial<ClientOptions> = {}): Client {
    const client = createClient({
      endpoints: this.voters.map((member) => this.hostOf(member).clientUrl),
      clock: process.clock,
      random: process.random,
      transport: ({ address }) => new GrpcChannel(process, address, this.checks.calls),
      ...(this.hasUsers && { auth: ROOT }),
      ...options,
    });
    this.clients.push(client);
    return client;
  }

  #runProxy(process: Process): void {
    const parsed = parseArguments(grpcProxyFlags, []);
    assert(parsed.kind === 'run', 'the proxy has defaults');
    const members = this.members.length > 0 ? this.members.map((member) => this.hostOf(member)) : this.hosts;
    const { methods } = openProxyMethods(parsed.values, {
      ...process,
      logger: loggerOf(process, BRANCHES),
      endpoints: members.map(({ name }) => ({ address: `${name}:${CLIENT_PORT}`, secure: false, priority: 0 })),
      createChannel: ({ address }) => new GrpcChannel(process, address),
    });
    new GrpcListener(process).serve(methods);
  }
}
