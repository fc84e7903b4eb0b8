import { type Message, type NodeId, RaftError, type SnapshotMessage } from '@kontiki/raft';
import type { MessageReceiver, NodeTransport, PeerIntroduction, TcpTransportOptions } from '@kontiki/raft/node';
import { backoffMs, Deferred, messageOf, type Timer } from '@kontiki/std';
import type { Process } from '../world/host.js';
import { Socket } from '../world/socket.js';
import { receiveTransfer, sendTransfer } from '../world/transfer.js';

interface Hello extends PeerIntroduction {
  readonly to: NodeId;
  readonly snapshot?: SnapshotMessage;
}

/** The answer to a hello. */
type Answer = { readonly description: string } | { readonly code: string; readonly reason: string };

interface Link {
  address: string;
  socket?: Socket | undefined;
  isAccepted: boolean;
  failures: number;
  retry?: Timer;
}

export const NODE_PORT = 7000;
const LIMITS = { dialMs: 2000, silenceMs: 5000 };
const BACKOFF = { firstMs: 50, maxMs: 1000 };

/** Stands in for `TcpTransport`: each member connects to all others, and sends on its own connections. */
export class SimulatedTransport implements NodeTransport {
  readonly address: string;
  readonly #process: Process;
  readonly #options: TcpTransportOptions;
  readonly #links = new Map<NodeId, Link>();
  /** The connections of peers that were admitted. */
  readonly #admitted = new WeakSet<object>();
  #receiver: MessageReceiver | undefined;
  #isClosed = false;

  constructor(process: Process, options: TcpTransportOptions) {
    this.address = options.listen;
    this.#process = process;
    this.#options = options;
    Socket.listen(process, NODE_PORT, (socket) => void this.#accept(socket));
  }

  attach(receiver: MessageReceiver): void {
    this.#receiver = receiver;
  }

  connect(id: NodeId, address: string): void {
    if (id === this.#options.id || this.#isClosed) return;
    const link = this.#links.get(id) ?? { address, isAccepted: false, failures: 0 };
    link.address = address;
    this.#links.set(id, link);
    this.#dial(id, link, false);
  }

  isKnown(id: NodeId): boolean {
    return this.#links.has(id);
  }

  addressOf(id: NodeId): string | undefined {
    return this.#links.get(id)?.address;
  }

  disconnect(id: NodeId): void {
    this.#links.get(id)?.retry?.cancel();
    this.#links.get(id)?.socket?.close();
    this.#links.delete(id);
    for (const socket of [...this.#process.sockets]) {
      if (this.#admitted.has(socket) && (socket.hello as Hello).from === id) socket.close();
    }
  }

  probe(id: NodeId, address: string, timeoutMs: number): Promise<string> {
    const socket = Socket.connect<Answer>(this.#process, address, { ...LIMITS, hello: this.#helloTo(id) });
    const answered = new Deferred<string>();
    const timer = this.#process.clock.after(timeoutMs, () => answered.reject(new Error('no answer')));
    socket.onMessage = (answer) =>
      'code' in answer ? answered.reject(new Error(answer.reason)) : answered.resolve(answer.description);
    socket.onClose = (reason) => answered.reject(new Error(`connection ${reason}`));
    return answered.promise.finally(() => {
      timer.cancel();
      socket.close();
    });
  }

  send(messages: readonly Message[]): void {
    for (const message of messages) {
      const link = this.#links.get(message.to);
      if (message.type === 'snapshot') void this.#sendSnapshot(message, link?.address ?? '');
      else if (link?.isAccepted === true) link.socket!.send(message);
      else this.#receiver?.reportUnreachable(message.to);
    }
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#receiver = undefined;
    this.#process.listeners.delete(NODE_PORT);
    for (const id of [...this.#links.keys()]) this.disconnect(id);
    for (const socket of this.#process.sockets) socket.reset();
  }

  #helloTo(to: NodeId): Hello {
    const { id, identity, describe } = this.#options;
    return { from: id, to, identity: identity!, address: this.address, description: describe!(to) };
  }

  async #admit(socket: Socket): Promise<void> {
    const { id, admit } = this.#options;
    const hello = socket.hello as Hello;
    if (hello.to !== id) throw new RaftError('INVALID_OPTIONS', `this is member ${id}, and not ${hello.to}`);
    await admit!(hello);
    this.#admitted.add(socket);
  }

  /** @param wasUp  a refusal then shows that the peer's process has ended */
  #dial(id: NodeId, link: Link, wasUp: boolean): void {
    if (link.socket !== undefined) return;
    const socket = Socket.connect(this.#process, link.address, { ...LIMITS, hello: this.#helloTo(id) });
    link.retry?.cancel();
    link.socket = socket;
    socket.onMessage = (message) => {
      const answer = message as Answer;
      if ('description' in answer) [link.isAccepted, link.failures] = [true, 0];
      else this.#options.onRefused!(id, answer.code, answer.reason);
    };
    socket.onClose = (reason) => {
      const { isAccepted } = link;
      [link.socket, link.isAccepted] = [undefined, false];
      if (wasUp && reason === 'refused') this.#receiver?.reportProcessExit(id);
      const delayMs = backoffMs(BACKOFF, ++link.failures, this.#process.random);
      link.retry = this.#process.clock.after(delayMs, () => this.#dial(id, link, isAccepted));
    };
  }

  async #accept(socket: Socket): Promise<void> {
    const hello = socket.hello as Hello;
    const { describe, snapshots } = this.#options;
    const { snapshot: message } = hello;
    if (message !== undefined) {
      return receiveTransfer(socket, async (chunks) => {
        await this.#admit(socket);
        const { meta } = message.snapshot;
        const data = await snapshots!.write(meta, chunks);
        this.#receiver?.receive({ ...message, snapshot: { meta, data } });
      });
    }
    try {
      await this.#admit(socket);
      this.connect(hello.from, hello.address);
      socket.onMessage = (received) => this.#receiver?.receive(received as Message);
      socket.send({ description: describe!(hello.from) } satisfies Answer);
    } catch (error) {
      socket.send({ code: error instanceof RaftError ? error.code : '', reason: messageOf(error) } satisfies Answer);
      socket.close();
    }
  }

  async #sendSnapshot(snapshot: SnapshotMessage, address: string): Promise<void> {
    const chunks = this.#options.snapshots!.read(snapshot.snapshot);
    const sending = sendTransfer(this.#process, address, { ...this.#helloTo(snapshot.to), snapshot }, chunks);
    const isDelivered = await sending.then(
      () => true,
      () => false,
    );
    this.#receiver?.reportSnapshot(snapshot.to, isDelivered);
  }
}
