import type { Timer } from '@kontiki/std';
import type { Host, Process } from './host.js';
import { resolveName } from './name-service.js';

/** `refused`: nothing listens. `reset`: the other end has closed it, or its process has ended. */
export type CloseReason = 'refused' | 'reset' | 'timeout' | 'unresolved';

export interface SocketOptions {
  /** Sent with the request for the connection. */
  readonly hello?: unknown;
  readonly dialMs: number;
  /** Each end closes the connection when the other one has sent nothing for this time, not even its pings. */
  readonly silenceMs?: number;
}

const RETRANSMIT_MS = 200;
/** The kernel repeats a segment for this time. */
const GIVE_UP_MS = 15_000;
const PINGS_PER_SILENCE = 3;

/**
 * One end of a connection, with the manners of TCP: messages arrive in order and once, lost ones are sent again, and so
 * may arrive long after a partition began. Messages are objects, and must not be changed.
 */
export class Socket<Message = unknown> {
  readonly hello: unknown;
  isOpen = false;
  onOpen: () => void = () => {};
  onMessage: (message: Message) => void = () => {};
  /** Not called after {@link close}. */
  onClose: (reason: CloseReason) => void = () => {};
  readonly remote: Host;
  readonly #process: Process;
  readonly #kernel: Host['kernel'];
  readonly #silenceMs: number | undefined;
  #peer: Socket<Message> | undefined;
  #isClosed = false;
  #timer: Timer | undefined;
  #heardMs = 0;
  #sent = 0;
  #received = 0;
  /** Segments that have overtaken others, or wait for a paused process. */
  readonly #early = new Map<number, () => void>();
  #isReadScheduled = false;
  /** Segments that wait to be sent again. */
  #lost: (() => void)[] = [];
  #stuckSinceMs: number | undefined;

  private constructor(process: Process, remote: Host, { hello, silenceMs }: SocketOptions) {
    this.hello = hello;
    this.remote = remote;
    this.#process = process;
    this.#kernel = process.host.kernel;
    this.#silenceMs = silenceMs;
    process.sockets.add(this as Socket);
  }

  /** Accepts connections until the port is deleted from the listeners of the process. */
  static listen(process: Process, port: number, accept: (socket: Socket) => void): void {
    process.listeners.set(port, (socket) => accept(socket as Socket));
  }

  /** @param address  `host:port`, or a URL. Nothing may be sent before `onOpen` */
  static connect<Message>(process: Process, address: string, options: SocketOptions): Socket<Message> {
    const [name, port] = address.replace(/^\w+:\/\//, '').split(':');
    const remote = process.host.world.hosts.get(name!);
    const socket = new Socket<Message>(process, remote ?? process.host, options);
    socket.#timer = process.life.after(options.dialMs, () => socket.#end('timeout'));
    // A name without a machine does not answer.
    if (remote === undefined || !process.life.alive) return socket;
    void resolveName(process, remote.name).then((isFound) => {
      if (!process.life.alive || socket.#isClosed) return;
      if (isFound) socket.#transmit(() => socket.#arrive(Number(port), options));
      else socket.#end('unresolved');
    });
    return socket;
  }

  send(message: Message): void {
    const peer = this.#peer!;
    if (!this.#isClosed) this.#segment(() => peer.onMessage(message));
  }

  /** What was sent before still arrives. */
  close(): void {
    if (this.#isClosed) return;
    const peer = this.#peer;
    if (peer !== undefined) this.#segment(() => peer.#end('reset'));
    this.#isClosed = true;
    this.isOpen = false;
    this.#timer?.cancel();
    this.#process.sockets.delete(this as Socket);
  }

  /** As if the other end had closed it, for faults. */
  reset(): void {
    this.#process.life.after(0, () => this.#end('reset'));
  }

  /** The request for this connection has reached the remote machine. */
  #arrive(port: number, options: SocketOptions): void {
    const { host } = this.#process;
    const { process } = this.remote;
    if (this.#isClosed) return;
    const accept = this.remote.refused.has(host) ? undefined : process?.listeners.get(port);
    if (accept === undefined) {
      const refuse = (): void => void this.#process.life.after(0, () => this.#end('refused'));
      return host.world.simulation.network.send(this.remote.name, host.name, refuse, { once: true });
    }
    const accepted = new Socket<Message>(process!, host, options);
    accepted.#peer = this;
    this.#peer = accepted;
    accepted.#segment(() => this.#open());
    // The kernel accepts also for a paused process.
    accepted.#receive(this.#sent++, () => {
      accepted.#open();
      accept(accepted as Socket);
    });
  }

  #open(): void {
    const { clock } = this.#process;
    const silenceMs = this.#silenceMs;
    this.isOpen = true;
    this.#timer?.cancel();
    if (silenceMs !== undefined) {
      // It counts its own ticks, so that a process which was paused does not blame the other end.
      this.#timer = clock.every(silenceMs / PINGS_PER_SILENCE, () => {
        this.#heardMs += silenceMs / PINGS_PER_SILENCE;
        if (this.#heardMs > silenceMs) this.#end('timeout');
        else this.#segment(() => {});
      });
    }
    this.onOpen();
  }

  #segment(deliver: () => void): void {
    const sequence = this.#sent++;
    const peer = this.#peer!;
    this.#transmit(() => peer.#receive(sequence, deliver));
  }

  #transmit(packet: () => void): void {
    const { name, world } = this.#process.host;
    if (!this.#kernel.alive) return;
    if (this.#lost.length > 0) return void this.#lost.push(packet);
    world.simulation.network.send(name, this.remote.name, packet, {
      once: true,
      onOutcome: (isDelivered) => {
        if (isDelivered) this.#stuckSinceMs = undefined;
        else if (this.#lost.push(packet) === 1) this.#retransmitLater();
      },
    });
  }

  #retransmitLater(): void {
    const { name, world } = this.#process.host;
    const stuckSinceMs = (this.#stuckSinceMs ??= world.nowMs);
    this.#kernel.after(RETRANSMIT_MS, () => {
      if (world.nowMs - stuckSinceMs > GIVE_UP_MS) return this.reset();
      const { network } = world.simulation;
      if (network.isCut(name, this.remote.name) || !this.remote.kernel.alive) return this.#retransmitLater();
      for (const packet of this.#lost.splice(0)) this.#transmit(packet);
    });
  }

  #receive(sequence: number, deliver: () => void): void {
    if (this.#kernel.alive) {
      this.#early.set(sequence, deliver);
      this.#read();
      return;
    }
    // The machine has lost its power since, and does not know the connection.
    const { name, world } = this.#process.host;
    world.simulation.network.send(name, this.remote.name, () => this.#peer!.reset(), { once: true });
  }

  #read(): void {
    const { life, host } = this.#process;
    if (this.#isReadScheduled) return;
    if (life.pausedMs > 0) {
      this.#isReadScheduled = true;
      // After the timers that are due, as in Node's event loop, and the sockets in any order.
      life.after(0, () =>
        life.after(host.random.int(100) / 1000, () => {
          this.#isReadScheduled = false;
          this.#read();
        }),
      );
      return;
    }
    for (let next = this.#early.get(this.#received); next !== undefined; next = this.#early.get(this.#received)) {
      this.#early.delete(this.#received++);
      this.#heardMs = 0;
      if (!this.#isClosed) next();
    }
  }

  #end(reason: CloseReason): void {
    if (this.#isClosed) return;
    this.close();
    this.onClose(reason);
  }
}
