import { all } from '@kontiki/mvcc';
import { rpc } from '@kontiki/proto';
import { SeededRandom } from '@kontiki/std';
import type { PeerTransportPort } from '../../../src/member/dependencies.js';
import type { Fault } from './faults.js';
import { Host } from './host.js';
import { Promises } from './promises.js';
import { put, remove } from './requests.js';
import { optionsOf } from './simulated-member.js';
import { SimulatedTime } from './time.js';

const OPTIONS = optionsOf(0, 1);
const KEYS = 30;

const ALONE: PeerTransportPort = {
  send() {},
  addPeer() {},
  removePeer() {},
  activeSince: () => undefined,
  stop: async () => {},
};

/** One member without others, its clients, and whatever happens to its disk; all of it follows from the seed. */
export class MemberHistory {
  readonly #random: SeededRandom;
  readonly #time = new SimulatedTime();
  readonly #host: Host;
  readonly #faults: readonly Fault[];
  readonly #promises = new Promises();
  /** Keys with a write under way. */
  readonly #busy = new Set<string>();
  #values = 0;

  constructor(seed: number, faults: readonly Fault[], counts: Record<Fault, number>) {
    this.#random = new SeededRandom(seed);
    this.#faults = faults;
    this.#host = new Host(OPTIONS, { clock: this.#time.clock, random: this.#random, counts }, () => ALONE);
  }

  /** @returns acknowledged writes. @throws what is wrong, with what happened before */
  async run(): Promise<number> {
    try {
      await this.#start();
      for (let steps = 25 + this.#random.int(30); steps > 0; steps--) {
        if (!this.#host.faults.isOrdered && this.#random.int(100) < 35 && this.#faults.length > 0) {
          this.#host.faults.order(this.#faults[this.#random.int(this.#faults.length)]!);
        }
        await this.#time.until(this.#step(), 'a step');
        if (this.#host.member === undefined) await this.#start();
      }
      this.#host.heal();
      for (let i = 0; i < 2; i++) {
        await this.#time.until(this.#host.stop(), 'a stop');
        await this.#start();
      }
      await this.#time.until(this.#host.stop(), 'the last stop');
      return this.#promises.count;
    } catch (error) {
      const { trace, files } = this.#host;
      throw new Error(`${error}\n${trace.slice(-25).join('\n')}\n${files.join(' ')}`, { cause: error });
    }
  }

  /** Until it serves reads; then everything that was promised must be there. */
  async #start(): Promise<void> {
    for (let attempts = 0; ; attempts++) {
      if (attempts > 100) throw new Error('it never gets to serve anything');
      await this.#time.until(this.#host.start(), 'a start');
      const { member, process } = this.#host;
      if (member === undefined) continue;
      const ready = member.consensus.readBarrier().then(
        () => true,
        () => false,
      );
      const isReady = await this.#time.until(Promise.race([ready, this.#ended(process)]), 'a leader');
      if (isReady && process.isAlive) break;
    }
    const { store } = this.#host.member!;
    const wrong = this.#promises.checkPresent(store) ?? this.#promises.checkHistory(store);
    if (wrong !== undefined) throw new Error(`a promise was broken: ${wrong}`);
    const { count } = store.range(all());
    if (count !== store.size) throw new Error(`${store.size} keys are counted, ${count} are there`);
  }

  async #step(): Promise<void> {
    const { member, process } = this.#host;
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
      await this.#host.stop();
      return;
    } else work = this.#time.sleep(this.#random.int(200));
    // What fails, or is never answered, does so because of a fault: else the host reports it.
    await Promise.race([work.catch(() => {}), this.#ended(process)]);
  }

  async #write(): Promise<void> {
    const { member, process } = this.#host;
    const key = `k${this.#random.int(KEYS)}`;
    if (member === undefined || this.#busy.has(key)) return;
    this.#busy.add(key);
    const isDelete = this.#random.int(8) === 0;
    const value = isDelete ? undefined : `v${++this.#values}`;
    const filler = 'x'.repeat(this.#random.int(this.#random.int(10) === 0 ? 5000 : 100));
    this.#promises.sent(key, value);
    try {
      const writing = isDelete ? remove(member, key) : put(member, key, `${value} ${filler}`);
      const revision = await Promise.race([writing, this.#ended(process)]);
      if (revision !== false && process.isAlive) this.#promises.acknowledged(key, value, revision);
    } catch {
      // It may have taken effect all the same.
    } finally {
      this.#busy.delete(key);
    }
  }

  /** Resolves when the process has ended. */
  async #ended(process: { readonly isAlive: boolean }): Promise<false> {
    while (process.isAlive) await this.#time.sleep(2);
    return false;
  }
}
