import { ClusterBootstrapError } from '@kontiki/cluster';
import { DataDirError, MemberRemovedError } from '@kontiki/datadir';
import { RaftError } from '@kontiki/raft';
import type { FileSystem } from '@kontiki/std';
import { MemoryFileSystem } from '@kontiki/std/testing';
import type { LocalMember } from 'kontiki/internal';
import { CLIENT_PORT } from '../cluster/grpc-frames.js';
import { optionsOf, peerUrlOf } from '../cluster/member-host.js';
import { type MemberObserver, MemberProcess, PEER_PORT } from '../cluster/member-process.js';
import type { Settings } from '../cluster/settings.js';
import { SETTINGS } from '../scripted/settings.js';
import { Host, type Process } from '../world/host.js';
import type { World } from '../world/world.js';
import type { Directory } from './history.js';

/** Moves the simulation's wall time into the years in which revisions follow the clock. */
export const CLOCK_OFFSET_MS: number = 800 * 86_400_000;

const MEMBER: Settings = {
  ...SETTINGS,
  flags: ['--snapshot-count=40', '--snapshot-catchup-entries=10', '--heartbeat-interval=200'],
  limits: { ...SETTINGS.limits, wal: { segmentBytes: 20_000 }, leaseIdleMs: 2000 },
};
/** The checks of raft and of the reference model assume a single history. */
const UNCHECKED: MemberObserver = {
  connected() {},
  runs() {},
  sent() {},
  logWriter: (writer) => writer,
  stateMachine: (machine) => machine,
};

export interface SiteEvents {
  opened(site: Site): void;
  /** The process has ended by itself. */
  ended(site: Site, error: Error, process: MemberProcess): void;
}

/** A machine with its disk and the flags in its unit. Only the operator starts its member. */
export class Site {
  readonly host: Host;
  readonly name: string;
  readonly peerUrl: string;
  readonly address: string;
  /** By path. */
  readonly directories: Map<string, Directory> = new Map();
  disk: MemoryFileSystem = new MemoryFileSystem();
  path = '/data';
  listenerHost = '0.0.0.0';
  clusterFlags: readonly string[] = [];
  hasForceFlag = false;
  /** Why the last process has ended by itself. */
  exit: Error | undefined;
  /** The next process is cut off before this operation of its disk. */
  crashesAt: number | undefined;
  readonly #events: SiteEvents;
  #process: MemberProcess | undefined;

  constructor(world: World, name: string, events: SiteEvents) {
    this.host = new Host(world, name, 'member', (process) => void this.#run(process));
    this.name = name;
    this.peerUrl = peerUrlOf(name);
    this.address = `${name}:${CLIENT_PORT}`;
    this.#events = events;
    this.host.script = {
      mount: () => this.#mount(),
      onEnd: (how) => {
        this.disk = how === 'kill' ? this.disk.restart() : this.disk.powerCut(this.host.random);
      },
    };
  }

  get directory(): Directory {
    return this.directories.getOrInsert(this.path, { history: undefined, revision: 0 });
  }

  get hasData(): boolean {
    return this.disk.paths().some((path) => path.startsWith(`${this.path}/member/wal/`) && path.endsWith('.wal'));
  }

  get process(): MemberProcess | undefined {
    return this.#process?.process.life.alive === true ? this.#process : undefined;
  }

  get member(): LocalMember | undefined {
    return this.process?.member;
  }

  get lane(): string {
    const { process, member } = this;
    if (member === undefined) return process === undefined ? '.' : 's';
    return member.consensus.isLeader ? 'L' : member.consensus.hasLeader ? 'f' : '?';
  }

  #mount(): FileSystem {
    const { crashesAt, disk, host } = this;
    this.crashesAt = undefined;
    let operations = 0;
    disk.before = () => {
      if (++operations === crashesAt) host.end(host.random.int(2) === 0 ? 'kill' : 'power cut');
    };
    return untilReplaced(disk, () => this.disk !== disk);
  }

  async #run(process: Process): Promise<void> {
    const running = new MemberProcess(process);
    [this.#process, this.exit] = [running, undefined];
    process.clock.jump(CLOCK_OFFSET_MS);
    running.onOpen = () => void (process.life.alive && this.#events.opened(this));
    const options = optionsOf([
      ...[`--name=${this.name}`, `--data-dir=${this.path}`, `--advertise-client-urls=http://${this.address}`],
      `--listen-peer-urls=http://${this.listenerHost}:${PEER_PORT}`,
      ...[`--initial-advertise-peer-urls=${this.peerUrl}`, ...MEMBER.flags, ...this.clusterFlags],
      ...(this.hasForceFlag ? ['--force-new-cluster'] : []),
    ]);
    try {
      await running.run(options, MEMBER, UNCHECKED, (ports) => ports);
    } catch (error) {
      if (!process.life.alive) return;
      if (error instanceof MemberRemovedError) await running.stop();
      if (!process.life.alive) return;
      this.exit = error as Error;
      const kinds = [DataDirError, ClusterBootstrapError, MemberRemovedError, RaftError];
      const isDeliberate = kinds.some((kind) => error instanceof kind);
      this.host.crash(process, error, isDeliberate);
      if (isDeliberate) this.#events.ended(this, this.exit, running);
    }
  }
}

/** The calls of a process that has ended never return, as on a real machine. `MemoryFileSystem` would reject them. */
function untilReplaced<T extends object>(target: T, isReplaced: () => boolean): T {
  const never = new Promise(() => {});
  return new Proxy(target, {
    get(_, name) {
      const member: unknown = Reflect.get(target, name);
      if (typeof member !== 'function') return member;
      return (...args: unknown[]) => {
        const result: unknown = member.apply(target, args);
        if (!(result instanceof Promise)) return result;
        return result.then(
          (value) => (name === 'open' ? untilReplaced(value, isReplaced) : value),
          (error: unknown) => (isReplaced() ? never : Promise.reject(error)),
        );
      };
    },
  });
}
