import { rpc } from '@kontiki/proto';
import type { Message, SnapshotMessage } from '@kontiki/raft';
import { SeededRandom } from '@kontiki/std';
import type { PeerOptions, PeerTransportPort } from '../../../src/member/dependencies.js';
import type { Fault } from './faults.js';
import { Host, type Process } from './host.js';
import { Promises } from './promises.js';
import { put } from './requests.js';
import { optionsOf } from './simulated-member.js';
import { SimulatedTime } from './time.js';

const MEMBERS = 3;
const OPTIONS = Array.from({ length: MEMBERS }, (_, i) => optionsOf(i, MEMBERS));
const WRITERS = 4;
const LOAD_MS = 3000;
/** A client gives up on a request after so long: it may take effect all the same. */
const ANSWER_MS = 300;

/** What a running member answers to others. */
interface Peer {
  readonly process: Process;
  readonly options: PeerOptions;
}

/** A cluster under load whose members lose their disks' power, are killed and fall behind until they need snapshots. */
export class ClusterHistory {
  readonly #random: SeededRandom;
  readonly #time = new SimulatedTime();
  readonly #faults: readonly Fault[];
  readonly #hosts: readonly Host[];
  readonly #peers = new Map<bigint, Peer>();
  readonly #promises = new Promises();
  /** No disk fails any more. A member may still end because of what its disk did before. */
  #isHealed = false;
  #isOver = false;
  #values = 0;
  /** Snapshots that another member has taken in. */
  snapshots = 0;

  constructor(seed: number, faults: readonly Fault[], counts: Record<Fault, number>) {
    this.#random = new SeededRandom(seed);
    this.#faults = faults;
    this.#hosts = OPTIONS.map((options, i) => {
      const random = new SeededRandom(seed + i + 1);
      return new Host(options, { clock: this.#time.clock, random, counts }, (peers, process) =>
        this.#connect(peers, process),
      );
    });
  }

  /** @returns acknowledged writes. @throws what is wrong, with what happened before */
  async run(): Promise<number> {
    try {
      // Ends early only when a member does not start.
      const lives = Promise.all(this.#hosts.map((host) => this.#supervise(host)));
      const load = Array.from({ length: WRITERS }, (_, i) => this.#load(i));
      await this.#time.until(Promise.race([Promise.all(load), lives]), 'the load');
      for (const host of this.#hosts) host.heal();
      this.#isHealed = true;
      await this.#time.until(Promise.race([this.#settle(), lives]), 'members that are equal');
      this.#isOver = true;
      await this.#time.until(lives, 'a start');
      await this.#check();
      for (const host of this.#hosts) await this.#time.until(host.stop(), 'a stop');
      return this.#promises.count;
    } catch (error) {
      const traces = this.#hosts.map(
        ({ trace, files }, i) => `m${i}: ${trace.slice(-12).join('\n    ')}\n    ${files.join(' ')}`,
      );
      throw new Error(`${error}\n${traces.join('\n')}`, { cause: error });
    }
  }

  /** Starts the member again whenever it ends. */
  async #supervise(host: Host): Promise<void> {
    while (!this.#isOver) {
      if (host.member === undefined) {
        await this.#time.sleep(this.#random.int(300));
        await host.start();
      }
      if (!this.#isHealed && !host.faults.isOrdered && this.#random.int(100) < 4) {
        host.faults.order(this.#faults[this.#random.int(this.#faults.length)]!);
      }
      await this.#time.sleep(5);
    }
  }

  async #load(writer: number): Promise<void> {
    const endMs = this.#time.clock.monotonic() + LOAD_MS;
    while (this.#time.clock.monotonic() < endMs) {
      const { member, process } = this.#hosts[this.#random.int(MEMBERS)]!;
      if (member === undefined) {
        await this.#time.sleep(5);
        continue;
      }
      const { store } = member;
      if (this.#random.int(60) === 0 && store.revision > store.compactedRevision + 5) {
        const revision = store.revision - this.#random.int(5);
        member.consensus.compact(rpc.CompactionRequest.fromPartial({ revision })).catch(() => {});
      }
      const key = `w${writer}-${this.#random.int(6)}`;
      const value = `v${++this.#values}`;
      const filler = 'x'.repeat(this.#random.int(8) === 0 ? this.#random.int(4000) : 20);
      const writing = put(member, key, `${value} ${filler}`).catch(() => undefined);
      const revision = await Promise.race([writing, this.#time.sleep(ANSWER_MS)]);
      if (revision !== undefined && process.isAlive) this.#promises.acknowledged(key, value, revision);
    }
  }

  /** Until all members run, know a leader and have applied the same, for a while. */
  async #settle(): Promise<void> {
    for (let equalMs = 0; equalMs < 200; equalMs += 10) {
      await this.#time.sleep(10);
      const members = this.#hosts.map(({ member }) => member);
      const applied = new Set(members.map((member) => member?.consensus.raft().applied));
      if (applied.size > 1 || !members.every((member) => member?.consensus.hasLeader === true)) equalMs = 0;
    }
  }

  async #check(): Promise<void> {
    const hashes = new Set<string>();
    for (const { member, unexpected } of this.#hosts) {
      if (unexpected !== undefined) throw new Error(`a member ended without a fault: ${unexpected}`);
      const { store } = member!;
      const wrong = this.#promises.checkHistory(store);
      if (wrong !== undefined) throw new Error(`a promise was broken: ${wrong}`);
      await this.#time.until(store.compacted(), 'a compaction');
      const { hash } = await this.#time.until(store.hash(), 'a hash');
      hashes.add(`hash ${hash}, revision ${store.revision}, compacted ${store.compactedRevision}`);
    }
    if (hashes.size > 1) throw new Error(`members differ: ${[...hashes].join('; ')}`);
  }

  #connect(options: PeerOptions, process: Process): PeerTransportPort {
    this.#peers.set(options.memberId, { options, process });
    return {
      send: (messages) => {
        for (const message of messages) void this.#deliver(message, { options, process });
      },
      addPeer() {},
      removePeer() {},
      activeSince: () => 0,
      stop: async () => {},
    };
  }

  async #deliver(message: Message, from: Peer): Promise<void> {
    await this.#time.sleep(this.#random.int(3));
    const to = this.#peers.get(message.to);
    if (!from.process.isAlive || to === undefined) return;
    if (message.type === 'snapshot') return this.#deliverSnapshot(message, from, to);
    if (to.process.isAlive) to.options.receive(message);
    else from.options.reportUnreachable(message.to);
  }

  async #deliverSnapshot(message: SnapshotMessage, from: Peer, to: Peer): Promise<void> {
    let isDelivered = false;
    try {
      const { chunks, sha256, release } = await from.options.snapshots.open(message.snapshot.data);
      try {
        const data = await Promise.race([
          to.options.snapshots.receive(message, copiesOf(chunks), sha256),
          this.#anyEnded(from, to),
        ]);
        if (data !== undefined && to.process.isAlive) {
          to.options.receive({ ...message, snapshot: { meta: message.snapshot.meta, data } });
          this.snapshots++;
          isDelivered = true;
        }
      } finally {
        await release();
      }
    } catch {
      // One of the two has ended, or its disk has failed.
    }
    if (from.process.isAlive) from.options.reportSnapshot(message.to, isDelivered);
  }

  async #anyEnded(...peers: readonly Peer[]): Promise<undefined> {
    while (peers.every(({ process }) => process.isAlive)) await this.#time.sleep(5);
    return undefined;
  }
}

/** What the network hands over is not the sender's memory. */
async function* copiesOf(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  for await (const chunk of chunks) yield new Uint8Array(chunk);
}
