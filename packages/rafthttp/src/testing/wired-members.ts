import type { AppendMessage, Message } from '@kontiki/raft';
import type { PeerTransportOptions } from '../transport.js';
import { connected, LoopbackMember } from './loopback.js';
import { Wire } from './wire.js';

/** The members and connections of a test. They are stopped together. */
export class WiredMembers {
  readonly #running: { stop(): Promise<void> }[] = [];

  async start(id: bigint, options: Partial<PeerTransportOptions> = {}, port?: number): Promise<LoopbackMember> {
    const member = await LoopbackMember.start(id, options, port);
    this.add(member);
    return member;
  }

  /** Starts two members with a controllable connection in each direction. */
  async startPair(
    options: Partial<PeerTransportOptions> = {},
  ): Promise<{ one: LoopbackMember; two: LoopbackMember; toOne: Wire; toTwo: Wire }> {
    const one = await this.start(1n, options);
    const two = await this.start(2n, options);
    const [toOne, toTwo] = [await Wire.start(one.url), await Wire.start(two.url)];
    this.add(toOne);
    this.add(toTwo);
    one.transport.addPeer(2n, [toTwo.url]);
    two.transport.addPeer(1n, [toOne.url]);
    await connected([one, two]);
    return { one, two, toOne, toTwo };
  }

  add(running: { stop(): Promise<void> }): void {
    this.#running.push(running);
  }

  async stop(): Promise<void> {
    await Promise.all(this.#running.splice(0).map((each) => each.stop()));
  }
}

export const heartbeat = (commit: number): Message => ({
  type: 'heartbeat',
  from: 1n,
  to: 2n,
  term: 1,
  commit,
  context: new Uint8Array(0),
});

export const append = (prevIndex: number, bytes: number): AppendMessage => ({
  type: 'append',
  from: 1n,
  to: 2n,
  term: 1,
  prevIndex,
  prevTerm: 1,
  entries: [{ index: prevIndex + 1, term: 1, kind: 'normal', data: new Uint8Array(bytes) }],
  commit: 0,
});

export const propose = (id: number): Message => ({
  type: 'propose',
  from: 1n,
  to: 2n,
  term: 0,
  entries: [{ kind: 'normal', data: Uint8Array.of(id >> 8, id & 255) }],
});

/** Commit indexes of the received heartbeats. */
export const commits = (member: LoopbackMember): number[] =>
  member.received.flatMap((message) => (message.type === 'heartbeat' ? [message.commit] : []));
