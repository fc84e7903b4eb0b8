/** A client for every protocol of a server, which reports each outcome in a form that can be compared. */
import { Agent, type IncomingMessage, request } from 'node:http';
import { type ClientHttp2Session, connect as connectHttp2, type IncomingHttpHeaders } from 'node:http2';
import { connect, type Socket } from 'node:net';
import { connect as connectTls, type SecureContext } from 'node:tls';
import { WebSocket } from 'ws';

export const SERVED = 'served';
export const NO_CONNECTION = 'no connection';
const TIMEOUT_MS = 20_000;

export interface Outcome<Body> {
  /** {@link SERVED}, {@link NO_CONNECTION}, or the status with its text. */
  readonly answer: string;
  readonly body?: Body;
}

/** The holder of one certificate. It keeps its connections, and does not verify the servers, which the test has started. */
export class Caller {
  readonly #context: SecureContext;
  readonly #sessions = new Map<string, ClientHttp2Session>();
  readonly #agents = new Map<string, Agent>();
  /** Listeners that have closed a connection without any response, by protocol and URL. They are not asked again. */
  readonly #closed = new Set<string>();

  constructor(context: SecureContext) {
    this.#context = context;
  }

  /** Sends one message, and resolves with the first one of the response. */
  grpc(url: string, path: string, message: Uint8Array, token?: string): Promise<Outcome<Uint8Array>> {
    return this.#ask(`grpc ${url}`, (resolve) => {
      const headers = { ':method': 'POST', ':path': path, 'content-type': 'application/grpc', te: 'trailers' };
      const stream = this.#session(url).request({ ...headers, ...(token !== undefined && { token }) });
      const onStatus = ({ 'grpc-status': code, 'grpc-message': text = '' }: IncomingHttpHeaders): void => {
        if (code !== undefined) resolve({ answer: `${code} ${decodeURIComponent(String(text))}` });
      };
      let bytes = Buffer.alloc(0);
      stream.on('data', (chunk: Buffer) => {
        bytes = Buffer.concat([bytes, chunk]);
        const end = bytes.length < 5 ? Number.POSITIVE_INFINITY : 5 + bytes.readUInt32BE(1);
        if (bytes.length < end) return;
        resolve({ answer: SERVED, body: bytes.subarray(5, end) });
        stream.close();
      });
      stream.on('response', onStatus).on('trailers', (trailers) => stream.once('end', () => onStatus(trailers)));
      stream.on('error', ignore).on('close', () => resolve({ answer: NO_CONNECTION }));
      const frame = Buffer.concat([Buffer.alloc(5), message]);
      frame.writeUInt32BE(message.length, 1);
      // A server may end a stream of both directions when the client does.
      if (/(Watch|KeepAlive)$/.test(path)) stream.write(frame);
      else stream.end(frame);
    });
  }

  /** A GET, or a POST if there is a body. Resolves with the first line of a watch. */
  http(url: string, path: string, body?: object, headers: Record<string, string> = {}): Promise<Outcome<string>> {
    return this.#ask(`http ${url}`, (resolve) => {
      const options = { method: body === undefined ? 'GET' : 'POST', headers, agent: this.#agent(url) };
      const sent = request(url.replace('https', 'http') + path, options, (response) =>
        read(response, path.endsWith('watch'), resolve),
      );
      sent.on('error', () => resolve({ answer: NO_CONNECTION })).end(body && JSON.stringify(body));
    });
  }

  webSocket(url: string, path: string, message: object, token?: string): Promise<Outcome<string>> {
    return this.#ask(`WebSocket ${url}`, (resolve) => {
      const protocols = token === undefined ? [] : ['Bearer', token];
      const createConnection = (): Socket => this.#connect(url, 'http/1.1');
      const socket = new WebSocket(url.replace(/^https?/, 'ws') + path, protocols, { createConnection });
      const end = (outcome: Outcome<string>): void => {
        resolve(outcome);
        socket.terminate();
      };
      socket.on('open', () => socket.send(JSON.stringify(message)));
      socket.on('message', (text) => end({ answer: SERVED, body: String(text) }));
      socket.on('unexpected-response', (_, response) => read(response, false, end));
      socket.on('error', ignore).on('close', () => resolve({ answer: NO_CONNECTION }));
    });
  }

  close(): void {
    for (const each of [...this.#sessions.values(), ...this.#agents.values()]) each.destroy();
  }

  async #ask<Body>(key: string, send: (resolve: (outcome: Outcome<Body>) => void) => void): Promise<Outcome<Body>> {
    if (this.#closed.has(key)) return { answer: NO_CONNECTION };
    let timer: NodeJS.Timeout | undefined;
    const outcome = await new Promise<Outcome<Body>>((resolve, reject) => {
      timer = setTimeout(() => reject(new Error(`no answer to ${key}`)), TIMEOUT_MS);
      send(resolve);
    }).finally(() => clearTimeout(timer));
    if (outcome.answer === NO_CONNECTION) this.#closed.add(key);
    return outcome;
  }

  #session(url: string): ClientHttp2Session {
    const session =
      this.#sessions.get(url) ??
      connectHttp2(url, { createConnection: () => this.#connect(url, 'h2') }).on('error', ignore);
    this.#sessions.set(url, session);
    return session;
  }

  #agent(url: string): Agent {
    const createConnection = (): Socket => this.#connect(url, 'http/1.1');
    const agent = this.#agents.get(url) ?? Object.assign(new Agent({ keepAlive: true }), { createConnection });
    this.#agents.set(url, agent);
    return agent;
  }

  #connect(url: string, protocol: string): Socket {
    const address = { host: '127.0.0.1', port: Number(new URL(url).port) };
    const tls = { secureContext: this.#context, rejectUnauthorized: false, ALPNProtocols: [protocol] };
    return (url.startsWith('https') ? connectTls({ ...address, ...tls }) : connect(address))
      .setNoDelay()
      .on('error', ignore);
  }
}

function read(response: IncomingMessage, isEndless: boolean, resolve: (outcome: Outcome<string>) => void): void {
  let body = '';
  const end = (): void =>
    resolve({ answer: response.statusCode === 200 ? SERVED : `HTTP ${response.statusCode} ${textOf(body)}`, body });
  response.on('error', ignore).on('close', end);
  response.setEncoding('utf8').on('data', (chunk: string) => {
    body += chunk;
    if (isEndless && body.endsWith('\n')) response.destroy();
  });
}

/** The message of an error in JSON, or the text itself. */
function textOf(body: string): string {
  if (!body.startsWith('{')) return body.trim();
  const json = JSON.parse(body) as { message?: string; error?: { message: string } };
  return json.error?.message ?? json.message ?? body.trim();
}

function ignore(): void {}
