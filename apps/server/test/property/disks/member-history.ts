import { all } from '@kontiki/mvcc';
import { rpc } from '@kontiki/proto';
import type { Random } from '@kontiki/std';
import { Machine, SimulatedCluster } from '@kontiki-tools/sim';
import type { LocalMember } from '../../../src/member/local-member.js';
import { DiskFaults, type Fault } from './faults.js';
import { Promises } from './promises.js';
import { put, remove } from './requests.js';

const FLAGS = ['--max-wals=1', '--heartbeat-interval=10', '--election-timeout=100'];
const KEYS = 30;

/** One member without others, its clients, and whatever happens to its disk; all of it follows from the seed. */
export class MemberHistory {
  readonly #cluster: SimulatedCluster;
  readonly #random: Random;
  readonly #machine: Machine;
  readonly #disk: DiskFaults;
  readonly #faults: readonly Fault[];
  readonly #promises = new Promises();
  /** Keys with a write under way. */
  readonly #busy = new Set<string>();
  #values = 0;

  constructor(seed: number, faults: readonly Fault[], counts: Record<Fault, number>) {
    this.#cluster = new SimulatedCluster(seed);
    this.#random = this.#cluster.random;
    this.#faults = faults;
    this.#machine = new Machine(this.#cluster, FLAGS);
    this.#disk = new DiskFaults(this.#machine, this.#random, counts);
  }

  /** @returns acknowledged writes. @throws what is wrong, with what happened before */
  async run(): Promise<number> {
    this.#cluster.time.clock.every(200, () => this.#attendToFullDisk());
    try {
      await this.#start();
      for (let steps = 25 + this.#random.int(30); steps > 0; steps--) {
        if (!this.#disk.isOrdered && this.#random.int(100) < 35 && this.#faults.length > 0) {
          this.#disk.order(this.#faults[this.#random.int(this.#faults.length)]!);
        }
        await this.#cluster.time.until(this.#step(), 'a step');
        if (this.#machine.member === undefined) await this.#start();
      }
      this.#disk.stop();
      for (let i = 0; i < 2; i++) {
        await this.#cluster.time.until(this.#machine.stop(), 'a stop');
        await this.#start();
      }
      await this.#cluster.time.until(this.#machine.stop(), 'the last stop');
      return this.#promises.count;
    } catch (error) {
      throw new Error(`${error}\n${this.#cluster.timeline}\n${this.#machine.disk.paths().join(' ')}`, { cause: error });
    }
  }

  /** A member waits while its disk is full. The operator restarts it, or makes room. */
  #attendToFullDisk(): void {
    if (!this.#disk.isFull) return;
    if (this.#random.int(2) === 0) this.#machine.kill();
    else this.#machine.disk.capacityBytes = Number.POSITIVE_INFINITY;
  }

  /** Until it serves reads; then everything that was promised must be there. */
  async #start(): Promise<void> {
    for (let attempts = 0; ; attempts++) {
      if (attempts > 100) throw new Error('it never gets to serve anything');
      const machine = this.#machine;
      if (!machine.isRunning) this.#disk.hasFailed = this.#disk.isFull;
      machine.start();
      await this.#cluster.until('a start', () => machine.member !== undefined || !machine.isRunning);
      const { member, exit } = machine;
      if (exit !== undefined && !this.#disk.hasFailed) throw new Error(`it does not start: ${exit}`, { cause: exit });
      if (member === undefined) continue;
      const ready = member.consensus.readBarrier().then(
        () => true,
        () => false,
      );
      const isReady = await this.#cluster.time.until(Promise.race([ready, this.#ended(member)]), 'a leader');
      if (isReady && this.#machine.member === member) break;
    }
    const { store } = this.#machine.member!;
    const wrong = this.#promises.checkPresent(store) ?? this.#promises.checkHistory(store);
    if (wrong !== undefined) throw new Error(`a promise was broken: ${wrong}`);
    const { count } = store.range(all());
    if (count !== store.size) throw new Error(`${store.size} keys are counted, ${count} are there`);
  }

  async #step(): Promise<void> {
    const { member } = this.#machine;
    if (member === undefined) return;
    const dice = this.#random.int(100);
    let work: Promise<unknown>;
    if (dice < 60) work = Promise.all(Array.from({ length: 1 + this.#random.int(12) }, () => this.#write()));
    else if (dice < 72) {
      const revision = member.store.compactedRevision + 1 + this.#random.int(20);
      work =
        revision < member.consensus.revision()
          ? member.consensus.compact(rpc.CompactionRequest.fromPartial({ revision }))
          : Promise.resolve();
    } else if (dice < 77) work = member.database.defragment();
    else if (dice < 87) {
      work = this.#machine.stop();
    } else work = this.#cluster.time.sleep(this.#random.int(200));
    // What fails, or is never answered, does so because of a fault: else the simulator reports it.
    await Promise.race([work.catch(() => {}), this.#ended(member)]);
  }

  async #write(): Promise<void> {
    const { member } = this.#machine;
    const key = `k${this.#random.int(KEYS)}`;
    if (member === undefined || this.#busy.has(key)) return;
    this.#busy.add(key);
    const isDelete = this.#random.int(8) === 0;
    const value = isDelete ? undefined : `v${++this.#values}`;
    const filler = 'x'.repeat(this.#random.int(this.#random.int(10) === 0 ? 5000 : 100));
    this.#promises.sent(key, value);
    try {
      const writing = isDelete ? remove(member, key) : put(member, key, `${value} ${filler}`);
      const revision = await Promise.race([writing, this.#ended(member)]);
      if (revision !== false && this.#machine.member === member) this.#promises.acknowledged(key, value, revision);
    } catch {
      // It may have taken effect all the same.
    } finally {
      this.#busy.delete(key);
    }
  }

  /** Resolves when the process has ended. */
  async #ended(member: LocalMember): Promise<false> {
    while (this.#machine.member === member) await this.#cluster.time.sleep(2);
    return false;
  }
}
