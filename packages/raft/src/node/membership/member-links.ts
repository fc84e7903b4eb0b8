import type { Clock, Timer } from '@kontiki/std';
import type { ConfState, NodeId } from '../../types.js';
import type { NodeTransport } from '../options.js';
import type { Identity } from '../storage/identity.js';
import type { NodeRecords } from '../storage/node-records.js';

export interface NodeMember {
  readonly id: NodeId;
  /** `host:port`; undefined while it is unknown, which ends when the member connects. */
  readonly address: string | undefined;
  /** Learners receive the log, and do not vote. */
  readonly learner: boolean;
}

export interface MemberLinksContext {
  readonly id: NodeId;
  readonly transport: NodeTransport;
  readonly identity: Identity;
  readonly clock: Clock;
  /** Of the `peers` option. */
  readonly addresses: ReadonlyMap<NodeId, string>;
  readonly electionMs: number;
  records(): NodeRecords;
  confState(): ConfState;
}

/** Knows where the members are, and keeps the transport connected to them. */
export class MemberLinks {
  readonly #context: MemberLinksContext;
  /** Removed members whose connections are still open. */
  readonly #leaving = new Map<NodeId, Timer>();
  /** The addresses of founders, as other peers have told them. */
  readonly #heard = new Map<NodeId, string>();
  #isClosed = false;

  constructor(context: MemberLinksContext) {
    this.#context = context;
  }

  get members(): readonly NodeMember[] {
    const { voters, learners, votersOutgoing = [], learnersNext = [] } = this.#context.confState();
    const votes = new Set([...voters, ...votersOutgoing]);
    return [...new Set([...votes, ...learners, ...learnersNext])]
      .sort((a, b) => (a < b ? -1 : 1))
      .map((id) => ({ id, address: this.addressOf(id), learner: !votes.has(id) }));
  }

  /** A member that has connected has told its address. That of another one may still be corrected by a later change. */
  addressOf(id: NodeId): string | undefined {
    const { transport, identity, addresses, records } = this.#context;
    if (id === this.#context.id) return transport.address;
    const told = identity.peer(id)?.address;
    if (told !== undefined) return transport.addressOf(id) ?? addresses.get(id) ?? told;
    return addresses.get(id) ?? records().addresses.get(id) ?? this.#heard.get(id) ?? transport.addressOf(id);
  }

  /** Whether the option `peers` names this member. */
  isGiven(id: NodeId): boolean {
    return this.#context.addresses.has(id);
  }

  /** The known addresses of the founders, by id. */
  get founders(): Readonly<Record<string, string>> {
    const { founders = [] } = this.#context.identity.cluster;
    return Object.fromEntries(founders.map((id) => [id, this.addressOf(BigInt(id))]).filter(([, address]) => address));
  }

  /** A member that has joined could not otherwise lead a founder that was down at the time, and so does not know it. */
  hear(addresses: Readonly<Record<string, string>>): void {
    for (const id of this.#context.identity.cluster.founders ?? []) {
      if (addresses[id] !== undefined) this.#heard.set(BigInt(id), addresses[id]);
    }
    if (!this.#isClosed) this.update();
  }

  /** Connects to new members, and disconnects from removed ones. */
  update(): void {
    const { transport, clock, electionMs, records } = this.#context;
    for (const { id, address } of this.members) {
      if (id !== this.#context.id && address !== undefined && address !== transport.addressOf(id))
        transport.connect(id, address);
    }
    for (const id of records().removed) {
      if (!transport.isKnown(id) || this.#leaving.has(id)) continue;
      // A removed leader first transfers its leadership.
      const timer = clock.after(2 * electionMs, () => {
        this.#leaving.delete(id);
        transport.disconnect(id);
      });
      this.#leaving.set(id, timer);
    }
  }

  close(): void {
    this.#isClosed = true;
    for (const timer of this.#leaving.values()) timer.cancel();
  }
}
