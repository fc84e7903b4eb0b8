import { once } from 'node:events';
import { createServer as createHttpServer, type RequestListener } from 'node:http';
import { type AddressInfo, createServer } from 'node:net';
import type { Member } from '@kontiki/cluster';
import { HttpServer, type Routes } from '@kontiki/daemon/http';
import { noopLogger } from '@kontiki/std';
import { systemClock } from '@kontiki/std/node';
import { PeerClient } from '../peer-client.js';
import { PeerHttpClient } from '../peer-http-client.js';

export const CLUSTER = 0xcdf818194e3a8c32n;
/** Timeout of the requests. */
export const TIMEOUT_MS = 20_000;

export const MEMBERS: readonly Member[] = [
  {
    id: 7n,
    name: 'a "b" 12345678901234567890',
    peerUrls: ['http://a:1', 'http://a:2'],
    clientUrls: ['http://a:3'],
    isLearner: false,
  },
  { id: 2n ** 64n - 1n, name: '', peerUrls: ['http://b:1'], clientUrls: [], isLearner: true },
];

/** Clients and HTTP servers for tests of {@link PeerClient}. They are closed together. */
export class PeerApi {
  readonly #cleanups: (() => Promise<unknown> | unknown)[] = [];

  client(clusterId: bigint | undefined = CLUSTER): PeerClient {
    const client = new PeerClient({
      http: new PeerHttpClient({ clock: systemClock }),
      logger: noopLogger,
      clusterId: () => clusterId,
    });
    this.onClose(() => client.close());
    return client;
  }

  /** Starts a server with the peer API of a member. @returns its URL */
  async startMember(routes: Routes): Promise<string> {
    const http = new HttpServer({ routes, access: undefined, clock: systemClock, logger: noopLogger });
    const server = createServer((socket) => http.accept(socket)).listen(0, '127.0.0.1');
    await once(server, 'listening');
    this.onClose(async () => {
      server.close();
      await http.close(0);
    });
    return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  }

  /** Starts another HTTP server. @returns its URL */
  async startServer(listener: RequestListener): Promise<string> {
    const server = createHttpServer(listener).listen(0, '127.0.0.1');
    await once(server, 'listening');
    this.onClose(() => {
      server.closeAllConnections();
      server.close();
    });
    return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  }

  onClose(step: () => Promise<unknown> | unknown): void {
    this.#cleanups.push(step);
  }

  async close(): Promise<void> {
    for (const step of this.#cleanups.splice(0).reverse()) await step();
  }
}

/** A URL without a server. */
export async function unusedUrl(): Promise<string> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await new Promise((resolve) => server.close(resolve));
  return `http://127.0.0.1:${port}`;
}
