/** Clients of the JSON gateway that show how a response is divided into chunks and frames. */
import { once } from 'node:events';
import { connect as connectHttp2 } from 'node:http2';
import { connect, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import type { ClientTls } from '@kontiki-tools/harness';

export interface Target {
  readonly endpoint: string;
  readonly tls?: ClientTls | undefined;
}

export interface JsonRequest {
  readonly path: string;
  readonly messages: readonly string[];
  /** Lower-case names. With `expect`, the body is sent only after the interim response. */
  readonly headers?: Readonly<Record<string, string>>;
}

export interface JsonResponse {
  readonly status: number;
  /** Lower-case names. */
  readonly headers: Readonly<Record<string, string>>;
  /** Complete after the last piece. */
  readonly trailers: Readonly<Record<string, string>>;
  /**
   * The HTTP chunks, DATA frames or WebSocket frames of the body, read on demand. A body with a `Content-Length` is one
   * piece. The last frame of a WebSocket message gets a line end.
   */
  readonly pieces: AsyncIterable<Buffer>;
  close(): void;
}

export type JsonClient = (target: Target, request: JsonRequest) => Promise<JsonResponse>;

export const Opcode = { continuation: 0, text: 1, close: 8, ping: 9, pong: 10 } as const;

/** Reads from a socket only as far as it is asked to, so that the server sees a stalled client in between. */
class SocketReader {
  readonly #chunks: AsyncIterator<Buffer>;
  #buffered: Buffer = Buffer.alloc(0);

  constructor(socket: Socket) {
    this.#chunks = socket[Symbol.asyncIterator]();
  }

  /** @throws Error if the connection ends before */
  async take(length: number): Promise<Buffer> {
    const parts = [this.#buffered];
    for (let bytes = this.#buffered.length; bytes < length; bytes += parts.at(-1)!.length) {
      const { done, value } = await this.#chunks.next();
      if (done === true) throw new Error('the server closed the connection');
      parts.push(value);
    }
    const all = parts.length === 1 ? this.#buffered : Buffer.concat(parts);
    this.#buffered = all.subarray(length);
    return all.subarray(0, length);
  }

  async line(): Promise<string> {
    let line = '';
    while (!line.endsWith('\r\n')) line += (await this.take(1)).toString('latin1');
    return line.slice(0, -2);
  }

  async fields(): Promise<Record<string, string>> {
    const fields: Record<string, string> = {};
    for (let line = await this.line(); line !== ''; line = await this.line()) {
      const colon = line.indexOf(':');
      fields[line.slice(0, colon).toLowerCase()] = line.slice(colon + 1).trim();
    }
    return fields;
  }

  async head(): Promise<Pick<JsonResponse, 'status' | 'headers'>> {
    return { status: Number((await this.line()).split(' ')[1]), headers: await this.fields() };
  }
}

function sendHead({ endpoint, tls }: Target, start: string, headers: Readonly<Record<string, string>>): Socket {
  const address = { host: '127.0.0.1', port: Number(endpoint.split(':')[1]) };
  const socket = tls === undefined ? connect(address) : connectTls({ ...tls, ...address });
  const lines = Object.entries({ host: endpoint, ...headers }).map(([name, value]) => `${name}: ${value}\r\n`);
  // The reader reports errors.
  socket.on('error', () => {}).setNoDelay();
  socket.write(`${start} HTTP/1.1\r\n${lines.join('')}\r\n`);
  return socket;
}

export const http1Client: JsonClient = async (target, { path, messages, headers = {} }) => {
  const body = messages.join('\n');
  const socket = sendHead(target, `POST ${path}`, { ...headers, 'content-length': `${Buffer.byteLength(body)}` });
  const reader = new SocketReader(socket);
  if ('expect' in headers && (await reader.head()).status !== 100) throw new Error('expected 100 Continue');
  socket.write(body);
  const head = await reader.head();
  const trailers: Record<string, string> = {};
  async function* pieces(): AsyncGenerator<Buffer> {
    if ('content-length' in head.headers) return yield await reader.take(Number(head.headers['content-length']));
    for (let length: number; (length = Number.parseInt(await reader.line(), 16)) > 0; await reader.line()) {
      yield await reader.take(length);
    }
    Object.assign(trailers, await reader.fields());
  }
  return { ...head, trailers, pieces: pieces(), close: () => void socket.destroy() };
};

/** Node reports a frame in several pieces if it arrives in several reads, but never two frames in one. */
export const http2Client: JsonClient = async ({ endpoint, tls }, { path, messages, headers = {} }) => {
  const session = connectHttp2(`https://${endpoint}`, { ...tls }).on('error', () => {});
  const stream = session.request({ ':method': 'POST', ':path': path, ...headers });
  const received: Buffer[] = [];
  const trailers: Record<string, string> = {};
  let wake = (): void => {};
  let failure: Error | undefined;
  stream.on('trailers', (fields) => Object.assign(trailers, Object.fromEntries(Object.entries(fields))));
  stream.on('error', (error) => (failure = error));
  stream.on('data', (piece: Buffer) => received.push(piece) && wake());
  stream.on('close', () => wake());
  if ('expect' in headers) await once(stream, 'continue', { signal: AbortSignal.timeout(30_000) });
  stream.end(messages.join('\n'));
  const [{ ':status': status, ...fields }] = await once(stream, 'response');
  async function* pieces(): AsyncGenerator<Buffer> {
    while (received.length > 0 || !stream.destroyed) {
      if (received.length > 0) yield received.shift()!;
      else await new Promise<void>((resolve) => (wake = resolve));
    }
    if (failure !== undefined) throw failure;
  }
  return { status, headers: fields, trailers, pieces: pieces(), close: () => session.destroy() };
};

export interface Frame {
  readonly opcode: number;
  readonly isFinal: boolean;
  readonly payload: Buffer;
}

export interface RawWebSocket extends Pick<JsonResponse, 'status' | 'headers' | 'close'> {
  send(opcode: number, payload: Uint8Array): void;
  /** @param afterHeader  called before the payload is read */
  read(afterHeader?: () => unknown): Promise<Frame>;
}

export async function openWebSocket(target: Target, { path, messages, headers }: JsonRequest): Promise<RawWebSocket> {
  const socket = sendHead(target, `GET ${path}`, {
    connection: 'Upgrade',
    upgrade: 'websocket',
    'sec-websocket-version': '13',
    'sec-websocket-key': Buffer.alloc(16).toString('base64'),
    ...(headers?.['user-agent'] && { 'user-agent': headers['user-agent'] }),
    ...(headers?.['authorization'] && { 'sec-websocket-protocol': `Bearer, ${headers['authorization']}` }),
  });
  const reader = new SocketReader(socket);
  const head = await reader.head();
  const send: RawWebSocket['send'] = (opcode, payload) => {
    const { length } = payload;
    const lengthBytes = length < 126 ? 0 : length < 2 ** 16 ? 2 : 8;
    // The mask is all zeros.
    const header = Buffer.alloc(2 + lengthBytes + 4);
    header.set([0x80 | opcode, 0x80 | { 0: length, 2: 126, 8: 127 }[lengthBytes]]);
    if (lengthBytes === 2) header.writeUInt16BE(length, 2);
    if (lengthBytes === 8) header.writeUInt32BE(length, 6);
    socket.write(Buffer.concat([header, payload]));
  };
  const read: RawWebSocket['read'] = async (afterHeader) => {
    const [first = 0, second = 0] = await reader.take(2);
    let length = second;
    if (second === 126) length = (await reader.take(2)).readUInt16BE();
    if (second === 127) length = Number((await reader.take(8)).readBigUInt64BE());
    await afterHeader?.();
    return { opcode: first & 0x7f, isFinal: first >= 0x80, payload: await reader.take(length) };
  };
  for (const message of messages) send(Opcode.text, Buffer.from(message));
  return { ...head, send, read, close: () => void socket.destroy() };
}

export const webSocketClient: JsonClient = async (target, request) => {
  const socket = await openWebSocket(target, request);
  async function* pieces(): AsyncGenerator<Buffer> {
    for (let frame = await socket.read(); frame.opcode !== Opcode.close; frame = await socket.read()) {
      if (frame.opcode > Opcode.text) throw new Error(`unexpected frame with opcode ${frame.opcode}`);
      yield frame.isFinal ? Buffer.concat([frame.payload, Buffer.from('\n')]) : frame.payload;
    }
  }
  return { ...socket, trailers: {}, pieces: pieces() };
};
