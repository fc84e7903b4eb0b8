import { Machine, ProcessLifetime, type SimProcess } from '@kontiki/sim';
import { AssertionError, type FileSystem, type SeededRandom } from '@kontiki/std';
import type { Run } from './run.js';

/** What a process knows of each of its sockets. */
interface Connection {
  readonly hello: unknown;
  readonly remote: Host;
  reset(): void;
  close(): void;
}

/** What a host and its programs see of the world. */
export interface Surroundings extends Run {
  readonly hosts: Map<string, Host>;
  /** A program has taken a rare branch. Ambushes wait for that. */
  reach(host: Host, branch: string): void;
}

/** A running program. */
export interface Process extends SimProcess {
  readonly host: Host;
  /** What accepts connections, by port. */
  readonly listeners: Map<number, (socket: Connection) => void>;
  readonly sockets: Set<Connection>;
  /** A call of its disk has failed or found no space, so it may end by itself. */
  hasDiskFailed: boolean;
}

/** Faults hit members and proxies in every way, and clients through their network only. */
export type HostKind = 'member' | 'proxy' | 'client';

/** What a scripted test puts in place of the disk and the supervisor of a host. */
export interface HostScript {
  /** The disk of the next process. */
  mount(): FileSystem;
  /** Called when the process was killed or has lost power. Nothing starts the next one. */
  onEnd(how: 'kill' | 'power cut'): void;
}

/** A machine with a supervisor, which starts its program again whenever that ends. */
export class Host {
  readonly world: Surroundings;
  readonly name: string;
  readonly kind: HostKind;
  readonly machine: Machine;
  readonly random: SeededRandom;
  process: Process | undefined;
  /** Runs while the machine has power. It delivers packets, and refuses connections for which there is no process. */
  kernel: ProcessLifetime;
  /** The hosts whose connections are refused, as by a firewall. */
  readonly refused: Set<Host> = new Set();
  /** The URLs to which its HTTP requests fail. */
  readonly unreachableUrls: Set<string> = new Set();
  /** A fault keeps the program from being started. */
  isHeldDown = false;
  /** The program is not wanted: it is removed from its cluster, or waits for an operator. */
  isDisabled = false;
  /** Up to how long a callback waits for the processor. Above 0, work takes time too: see `busyClock`. */
  busyMs = 0;
  /** Above 0, lookups of its name fail after this time. */
  lookupMs = 0;
  /** Called when its program is the first to apply an entry. */
  onCommit: (() => void) | undefined;
  /** Called when a process has been created, before its program runs. */
  onBoot: ((process: Process) => void) | undefined;
  /** Called with each message that its program logs, from the level `info` up. */
  onLog: ((message: string) => void) | undefined;
  script: HostScript | undefined;
  readonly #program: (process: Process) => void;

  constructor(world: Surroundings, name: string, kind: HostKind, program: (process: Process) => void = () => {}) {
    this.world = world;
    this.name = name;
    this.kind = kind;
    this.random = world.randomFor(`host ${name}`);
    this.machine = new Machine(name, world.simulation.timeline, this.random.split());
    this.kernel = this.#switchOn();
    this.#program = program;
    world.hosts.set(name, this);
  }

  /** Starts the program, unless it runs or is not to run. */
  start(): void {
    if (this.process !== undefined || this.isHeldDown || this.isDisabled) return;
    if (!this.kernel.alive) this.kernel = this.#switchOn();
    const process = { ...this.machine.boot(), host: this, listeners: new Map(), sockets: new Set<Connection>() };
    this.process = { ...process, fileSystem: this.script?.mount() ?? process.fileSystem, hasDiskFailed: false };
    this.world.record('start', this.name);
    this.onBoot?.(this.process);
    this.#program(this.process);
  }

  /** Ends the process, if one runs. The supervisor starts the next one soon. */
  end(how: 'kill' | 'power cut', reason: string = how): void {
    const { process } = this;
    this.process = undefined;
    this.machine.disk.clearIntercept();
    if (how === 'kill') this.machine.kill();
    else {
      this.machine.powerCut();
      this.kernel.end();
    }
    this.script?.onEnd(how);
    if (process === undefined) return;
    for (const socket of [...process.sockets]) socket.close();
    this.world.note(this.name, `ends: ${reason}`);
    if (this.script === undefined) this.world.after(20 + this.random.int(600), () => this.start());
  }

  /**
   * The program has ended with an error.
   * @param isExplained  whether something else than its disk justifies that. Nothing justifies a bug
   */
  crash(process: Process, error: unknown, isExplained = false): void {
    if (!process.life.alive) return;
    const causes = causesOf(error);
    const text = causes.join(' <- ');
    const isBug = causes.some((cause) => BUGS.some((kind) => cause instanceof kind));
    const hasNoSpace = /ENOSPC|is full/.test(text);
    if (isBug || !(isExplained || process.hasDiskFailed || hasNoSpace)) {
      this.world.fail('no crash', `${this.name} has ended: ${text}`, error);
    }
    this.end('kill', text);
  }

  #switchOn(): ProcessLifetime {
    const kernel = new ProcessLifetime(this.world.simulation.timeline);
    this.world.simulation.network.attach(this.name, kernel, (packet) => packet());
    return kernel;
  }
}

const BUGS = [AssertionError, TypeError, RangeError, ReferenceError];

function causesOf(error: unknown): readonly unknown[] {
  return error instanceof Error && error.cause !== undefined ? [error, ...causesOf(error.cause)] : [error];
}

/** Starts a machine whose program is the caller. */
export function startClientProcess(world: Surroundings, name: string): Process {
  const host = new Host(world, name, 'client');
  host.start();
  return host.process!;
}
