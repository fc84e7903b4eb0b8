import { type AddressInfo, createServer, type Server, type Socket, connect as tcpConnect } from 'node:net';
import type { Links } from './link.js';
import { Pipe, type PipeTime } from './pipe.js';

export interface ProxyOptions {
  /** The port on 127.0.0.1 to listen on; 0: any free port. */
  readonly port: number;
  /** The port to forward to. */
  readonly targetPort: number;
  /** The name of the member behind it. */
  readonly name: string;
  readonly links: Links;
  /** The only caller, if there is only one; default: identified by a request header. */
  readonly from?: string;
  /** The name of the member with this id, hexadecimal as in `X-Server-From`; undefined if it is unknown. */
  nameOf(id: string): string | undefined;
  /** 0 ≤ n < 1, for jitter. Default `Math.random`. */
  readonly chance?: () => number;
}

/**
 * A proxy in front of a member's address that applies the rules of the links.
 *
 * The caller is identified by the `X-Server-From` header of the first request that has it: members send no requests
 * without it except health checks, which do not matter. So a rule holds for one direction between two members,
 * whichever of them opened the connection.
 */
export class PeerProxy {
  readonly #options: ProxyOptions;
  readonly #server: Server;
  readonly #connections = new Set<ProxiedConnection>();
  readonly #stopListening: () => void;

  private constructor(options: ProxyOptions) {
    this.#options = options;
    this.#server = createServer({ allowHalfOpen: true }, (socket) => this.#accept(socket));
    this.#stopListening = options.links.onChange(() => {
      for (const connection of this.#connections) connection.rulesChanged();
    });
  }

  /** @throws Error if the port is in use */
  static async listen(options: ProxyOptions): Promise<PeerProxy> {
    const proxy = new PeerProxy(options);
    await new Promise<void>((resolve, reject) => {
      proxy.#server.once('error', reject);
      proxy.#server.listen(options.port, '127.0.0.1', resolve);
    });
    return proxy;
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  /** The number of open connections, by the member that opened them. */
  get dialled(): readonly (string | undefined)[] {
    return [...this.#connections].map(({ from }) => from);
  }

  /** Resets the connections that a member opened; undefined: all. */
  reset(from?: string): void {
    for (const connection of this.#connections) {
      if (from === undefined || connection.from === from) connection.reset();
    }
  }

  async close(): Promise<void> {
    this.#stopListening();
    const closed = new Promise<void>((resolve) => this.#server.close(() => resolve()));
    this.reset();
    await closed;
  }

  #accept(socket: Socket): void {
    const connection = new ProxiedConnection(socket, this.#options, () => this.#connections.delete(connection));
    this.#connections.add(connection);
  }
}

const systemTime = (chance: () => number): PipeTime => ({
  now: () => performance.now(),
  after: (ms, wake) => {
    const timer = setTimeout(wake, ms);
    return () => clearTimeout(timer);
  },
  chance,
});

/** The maximum length of the headers of a first request. */
const MAX_HEAD_BYTES = 16 * 1024;

class ProxiedConnection {
  readonly #options: ProxyOptions;
  readonly #dialler: Socket;
  readonly #target: Socket;
  readonly #there: Pipe;
  readonly #back: Pipe;
  readonly #onClosed: () => void;
  #head = '';
  #id: string | undefined;
  #closed = false;

  constructor(dialler: Socket, options: ProxyOptions, onClosed: () => void) {
    this.#options = options;
    this.#dialler = dialler;
    this.#onClosed = onClosed;
    this.#target = tcpConnect({ host: '127.0.0.1', port: options.targetPort, allowHalfOpen: true });
    const { links, name } = options;
    const time = systemTime(options.chance ?? Math.random);
    this.#there = new Pipe(endsOf(dialler, this.#target), () => links.rule(this.from, name), time);
    this.#back = new Pipe(endsOf(this.#target, dialler), () => links.rule(name, this.from), time);
    dialler.setNoDelay(true);
    this.#target.setNoDelay(true);
    dialler.on('data', (bytes: Buffer) => {
      this.#learn(bytes);
      if (this.#refused) this.reset();
      else this.#there.push(bytes);
    });
    this.#target.on('data', (bytes: Buffer) => this.#back.push(bytes));
    dialler.on('drain', () => this.#back.drained());
    this.#target.on('drain', () => this.#there.drained());
    dialler.on('end', () => this.#there.end());
    this.#target.on('end', () => this.#back.end());
    for (const socket of [dialler, this.#target]) {
      // An error means that the connection ended; the other end is closed in the same way.
      socket.on('error', () => this.#broken());
      socket.on('close', () => {
        if (dialler.destroyed && this.#target.destroyed) this.#over();
      });
    }
  }

  /** The caller; undefined if it has not identified itself yet or its id is unknown. */
  get from(): string | undefined {
    return this.#options.from ?? (this.#id === undefined ? undefined : this.#options.nameOf(this.#id));
  }

  get #refused(): boolean {
    const { links, name } = this.#options;
    return this.from !== undefined && links.rule(this.from, name).refuse;
  }

  rulesChanged(): void {
    if (this.#refused) return this.reset();
    this.#there.pump();
    this.#back.pump();
    const { links, name } = this.#options;
    const whole = links.rule(this.from, name).cut === 'no' && links.rule(name, this.from).cut === 'no';
    if (whole && (this.#there.lost || this.#back.lost)) this.reset();
  }

  reset(): void {
    this.#there.close();
    this.#back.close();
    for (const socket of [this.#dialler, this.#target]) {
      if (socket.destroyed) continue;
      // A socket that is still connecting cannot be reset, nor can the handle of one that has sent its end.
      if (socket.connecting || socket.writableEnded) socket.destroy();
      else socket.resetAndDestroy();
    }
  }

  /** One end was closed. If the link is cut, the other end is not informed until the link is restored. */
  #broken(): void {
    const { links, name } = this.#options;
    const cut = links.rule(this.from, name).cut !== 'no' || links.rule(name, this.from).cut !== 'no';
    if (!cut) this.reset();
    else {
      this.#there.abandon();
      this.#back.abandon();
    }
  }

  #over(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#there.close();
    this.#back.close();
    this.#onClosed();
  }

  #learn(bytes: Buffer): void {
    if (this.#id !== undefined || this.#options.from !== undefined) return;
    // The headers may arrive in one chunk with a long body.
    const text = this.#head + bytes.toString('latin1');
    this.#id = /\r\nx-server-from: *([0-9a-f]+)\r\n/i.exec(text)?.[1]?.toLowerCase();
    this.#head = this.#id === undefined ? text.slice(-MAX_HEAD_BYTES) : '';
  }
}

function endsOf(source: Socket, sink: Socket): ConstructorParameters<typeof Pipe>[0] {
  return {
    write: (bytes) => (sink.writable ? sink.write(bytes) : true),
    end: () => {
      if (sink.writable) sink.end();
    },
    pauseSource: () => source.pause(),
    resumeSource: () => source.resume(),
  };
}
