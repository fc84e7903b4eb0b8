import { once } from 'node:events';
import { type ClientHttp2Session, connect } from 'node:http2';
import { connect as connectTls } from 'node:tls';
import { rpc } from '@kontiki/proto';
import type { ClientTls } from '@kontiki-tools/harness';

const PUT = frame(rpc.PutRequest.encode(rpc.PutRequest.fromPartial({ key: Buffer.from('a') })).finish());
const TIMEOUT_MS = 10_000;

/** A legitimate client, with its own address. */
export class LegitimateClient {
  readonly #port: number;
  readonly #tls: ClientTls;
  #session: ClientHttp2Session | undefined;

  constructor(port: number, tls: ClientTls) {
    this.#port = port;
    this.#tls = tls;
  }

  /** Puts a key over a new connection. @returns milliseconds; Infinity if it was not served */
  async connectAndPut(): Promise<number> {
    const startedMs = performance.now();
    const session = this.#connect();
    const served = await put(session);
    session.destroy();
    return served ? performance.now() - startedMs : Number.POSITIVE_INFINITY;
  }

  /** Puts a key over the connection of the first call. @returns milliseconds; Infinity if it was not served */
  async putAgain(): Promise<number> {
    this.#session ??= this.#connect();
    const startedMs = performance.now();
    return (await put(this.#session)) ? performance.now() - startedMs : Number.POSITIVE_INFINITY;
  }

  close(): void {
    this.#session?.destroy();
  }

  #connect(): ClientHttp2Session {
    const session = connect(`https://localhost:${this.#port}`, {
      createConnection: () =>
        connectTls({
          port: this.#port,
          host: '127.0.0.1',
          ALPNProtocols: ['h2'],
          ...this.#tls,
        }),
    });
    session.on('error', () => {});
    return session;
  }
}

async function put(session: ClientHttp2Session): Promise<boolean> {
  if (session.destroyed) return false;
  const timer = setTimeout(() => session.destroy(), TIMEOUT_MS);
  try {
    const stream = session.request({
      ':method': 'POST',
      ':path': '/etcdserverpb.KV/Put',
      'content-type': 'application/grpc',
      te: 'trailers',
    });
    stream.resume().end(PUT);
    const [trailers] = (await once(stream, 'trailers')) as [Record<string, string>];
    return trailers['grpc-status'] === '0';
  } catch {
    return false;
  } finally {
    clearTimeout(timer);
  }
}

function frame(message: Uint8Array): Buffer {
  const prefix = Buffer.alloc(5);
  prefix.writeUInt32BE(message.length, 1);
  return Buffer.concat([prefix, message]);
}
