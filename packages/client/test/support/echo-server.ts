import { once } from 'node:events';
import {
  createSecureServer,
  createServer,
  type IncomingHttpHeaders,
  type ServerHttp2Session,
  type ServerHttp2Stream,
} from 'node:http2';
import type { AddressInfo, Server } from 'node:net';
import type { Identity } from '@kontiki-tools/harness';

const HEAD = { ':status': 200, 'content-type': 'application/grpc' };

/**
 * A gRPC server on Node's `http2`. What it does depends on the name of the method: `Fail` fails with NotFound, `Hang`
 * neither reads nor responds, `Drop` closes the connection, and all others return their requests.
 */
export class EchoServer {
  /** The headers of all calls. */
  readonly calls: IncomingHttpHeaders[] = [];
  readonly streams: Set<ServerHttp2Stream> = new Set();
  readonly sessions: Set<ServerHttp2Session> = new Set();
  readonly #server: Server;

  constructor(tls?: Identity) {
    this.#server = tls === undefined ? createServer() : createSecureServer({ cert: tls.cert, key: tls.key });
    this.#server.on('session', (session: ServerHttp2Session) => {
      this.sessions.add(session.on('close', () => this.sessions.delete(session)));
    });
    this.#server.on('stream', (stream, headers) => this.#serve(stream, headers));
  }

  /** @param at  a port on loopback, or a path @returns the address */
  async listen(at: number | string = 0): Promise<string> {
    await once(
      this.#server.listen(typeof at === 'string' ? { path: at } : { port: at, host: '127.0.0.1' }),
      'listening',
    );
    return typeof at === 'string' ? `unix:${at}` : `127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  async close(): Promise<void> {
    for (const session of this.sessions) session.destroy();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  #serve(stream: ServerHttp2Stream, headers: IncomingHttpHeaders): void {
    this.calls.push(headers);
    this.streams.add(stream.on('close', () => this.streams.delete(stream)).on('error', () => undefined));
    const method = headers[':path']!.split('/')[2];
    if (method === 'Hang') return;
    if (method === 'Drop') return stream.session!.destroy();
    if (method === 'Fail') {
      return stream.respond({ ...HEAD, 'grpc-status': '5', 'grpc-message': 'not%20here' }, { endStream: true });
    }
    stream.respond(HEAD, { waitForTrailers: true });
    stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': '0' })).pipe(stream);
  }
}
