import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { cpuSecondsOf } from '../process-usage.js';
import { percentile } from '../spread.js';
import { ChildServer } from './child-server.js';
import type { Limit } from './limit.js';

/** About the size of a put of 256 bytes with its frames. */
const MESSAGE_BYTES = 300;

/**
 * Messages per second between two Node processes over plain sockets: `connections`, with `streams` messages in flight
 * on each. Since the client is also Node, the rate is limited by both; the CPU time per message is the server's.
 */
export async function echoLimit(connections: number, streams: number, seconds: number): Promise<Limit> {
  const server = await ChildServer.start('./echo-server.ts');
  try {
    const clients = await Promise.all(Array.from({ length: connections }, () => EchoClient.open(server.port, streams)));
    const cpuBefore = cpuSecondsOf(server.pid) ?? 0;
    const startedAt = performance.now();
    for (const client of clients) client.start();
    await sleep(seconds * 1e3);
    const elapsed = (performance.now() - startedAt) / 1e3;
    const cpuSeconds = (cpuSecondsOf(server.pid) ?? 0) - cpuBefore;
    const took = clients.flatMap((client) => client.stop()).sort((a, b) => a - b);
    return {
      name: `echo ${MESSAGE_BYTES} B over bare Node sockets`,
      perSecond: took.length / elapsed,
      p50Ms: percentile(took, 0.5),
      p99Ms: percentile(took, 0.99),
      cpuMicrosPerRequest: (cpuSeconds / took.length) * 1e6,
    };
  } finally {
    await server.stop();
  }
}

/** A connection with a constant number of messages in flight. */
class EchoClient {
  readonly #socket: Socket;
  readonly #message = new Uint8Array(MESSAGE_BYTES);
  readonly #took: number[] = [];
  /** The send times of the messages in flight, as a ring buffer: they return in order. */
  readonly #sentAt: number[];
  #oldest = 0;
  #bytes = 0;

  private constructor(socket: Socket, inFlight: number) {
    this.#socket = socket;
    this.#sentAt = Array.from({ length: inFlight }, () => 0);
    socket.on('data', (chunk) => this.#received(chunk.length));
    socket.on('error', () => socket.destroy());
  }

  static async open(port: number, inFlight: number): Promise<EchoClient> {
    const socket = connect({ port, host: '127.0.0.1', noDelay: true });
    await once(socket, 'connect');
    return new EchoClient(socket, inFlight);
  }

  start(): void {
    for (let i = 0; i < this.#sentAt.length; i++) this.#send(i);
  }

  /** @returns the latency of each message, in milliseconds */
  stop(): readonly number[] {
    this.#socket.destroy();
    return this.#took;
  }

  #received(bytes: number): void {
    for (this.#bytes += bytes; this.#bytes >= MESSAGE_BYTES; this.#bytes -= MESSAGE_BYTES) {
      const slot = this.#oldest;
      this.#oldest = (slot + 1) % this.#sentAt.length;
      this.#took.push(performance.now() - this.#sentAt[slot]!);
      this.#send(slot);
    }
  }

  #send(slot: number): void {
    this.#sentAt[slot] = performance.now();
    this.#socket.write(this.#message);
  }
}
