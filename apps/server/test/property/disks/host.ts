import { type Logger, noopLogger, type Random } from '@kontiki/std';
import { type ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import type { ServerOptions } from '../../../src/config/options.js';
import type { PeerOptions, PeerTransportPort } from '../../../src/member/dependencies.js';
import type { LocalMember } from '../../../src/member/local-member.js';
import { DiskFaults, type Fault } from './faults.js';
import { openMember } from './simulated-member.js';

/** What one process does after its end reaches nobody. */
export interface Process {
  readonly isAlive: boolean;
}

/** A machine on which one member is started again and again, whatever becomes of it. */
export class Host {
  readonly faults: DiskFaults;
  member: LocalMember | undefined;
  /** What happened, for whoever has to find out why something is wrong. */
  readonly trace: string[] = [];
  process: { isAlive: boolean } = { isAlive: false };
  #disk = new MemoryFileSystem();
  readonly #options: ServerOptions;
  readonly #clock: ManualClock;
  readonly #random: Random;
  readonly #connect: (peers: PeerOptions, process: Process) => PeerTransportPort;

  constructor(
    options: ServerOptions,
    { clock, random, counts }: { clock: ManualClock; random: Random; counts: Record<Fault, number> },
    connect: (peers: PeerOptions, process: Process) => PeerTransportPort,
  ) {
    this.#options = options;
    this.#clock = clock;
    this.#random = random;
    this.#connect = connect;
    this.faults = new DiskFaults(random, counts);
  }

  get files(): readonly string[] {
    return this.#disk.paths();
  }

  /** Starts processes until one of them runs. @throws when one does not start although nothing is wrong with its disk */
  async start(): Promise<void> {
    do {
      if (this.#disk.capacityBytes !== Number.POSITIVE_INFINITY && this.#random.int(2) === 0) {
        this.trace.push('made room');
        this.#disk.capacityBytes = Number.POSITIVE_INFINITY;
      }
    } while (!(await this.#tryStart()));
  }

  /** From now on nothing is wrong with the disk, also not for the next process. */
  heal(): void {
    this.faults.stop();
    this.#disk.capacityBytes = Number.POSITIVE_INFINITY;
  }

  /** Ends the process as a signal does that asks for it. */
  async stop(): Promise<void> {
    const { member, process } = this;
    this.member = undefined;
    await member?.stop().catch((error: unknown) => this.#mayFail(error));
    if (process.isAlive) this.#end('stopped', this.#disk.restart());
  }

  async #tryStart(): Promise<boolean> {
    const process = { isAlive: true };
    this.process = process;
    this.faults.attach(this.#disk, (found) => this.#end('ended by a fault', found));
    try {
      const member = await openMember(this.#options, {
        disk: this.#disk,
        clock: this.#clock,
        random: this.#random,
        logger: this.#logger(),
        connect: (peers) => this.#connect(peers, process),
      });
      if (!process.isAlive) {
        void member.stop().catch(() => {});
        return false;
      }
      this.member = member;
      member.failed.catch((error: unknown) => {
        if (!process.isAlive) return;
        this.#mayFail(error);
        this.#end(`ended by itself: ${error}`, this.#disk.restart());
      });
      return true;
    } catch (error) {
      if (!process.isAlive) return false;
      this.#end(`did not start: ${error}`, this.#disk.restart());
      if (this.faults.hasFailed) return false;
      throw new Error(`it does not start: ${error}`, { cause: error });
    }
  }

  /** @throws the error when nothing was wrong with the disk */
  #mayFail(error: unknown): void {
    if (this.process.isAlive && !this.faults.hasFailed) this.unexpected ??= error;
  }

  /** A failure of the member without a fault of its disk. */
  unexpected: unknown;

  #end(how: string, found: MemoryFileSystem): void {
    this.trace.push(how);
    this.process.isAlive = false;
    found.capacityBytes = this.#disk.capacityBytes;
    this.#disk = found;
    const { member } = this;
    this.member = undefined;
    void member?.stop().catch(() => {});
  }

  #logger(): Logger {
    const say = (message: string, fields?: object): void => {
      this.trace.push(`  ${message} ${JSON.stringify(fields)}`);
    };
    return { ...noopLogger, warn: say, error: say };
  }
}
