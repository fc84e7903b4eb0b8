/** Makes a gRPC call with Node's HTTP/2 client, and records the frames of its response. */
import { connect, constants, type OutgoingHttpHeaders } from 'node:http2';
import { Duplex } from 'node:stream';
import type { AnyMethodDefinition } from '@kontiki/proto';
import { connectTo } from '../../watch-readers.js';
import type { Exchange } from './calls.js';
import type { Transcript } from './differences.js';
import { DATA, END_STREAM, type Frame, frameParser, HEADERS, prefixed } from './http2-frames.js';

export interface RecorderOptions {
  /** The flow-control window of the stream. A small one makes responses wait. */
  readonly windowBytes?: number;
  readonly headers?: OutgoingHttpHeaders;
}

/** Follows the boundaries of messages through the DATA frames of a stream. */
class MessageBoundaries {
  messages = 0;
  hasSharedFrame = false;
  hasEmptyFrame = false;
  #prefix: number[] = [];
  #missingBytes = 0;

  get isMidMessage(): boolean {
    return this.#prefix.length > 0;
  }

  add(payload: Buffer): void {
    if (payload.length === 0) this.hasEmptyFrame = true;
    for (let at = 0; at < payload.length;) {
      if (at > 0 && !this.isMidMessage) this.hasSharedFrame = true;
      if (this.#prefix.length < 5) {
        if (this.#prefix.push(payload[at++]!) < 5) continue;
        this.#missingBytes = Buffer.from(this.#prefix).readUInt32BE(1);
      }
      const bytes = Math.min(this.#missingBytes, payload.length - at);
      at += bytes;
      this.#missingBytes -= bytes;
      if (this.#missingBytes > 0) continue;
      this.#prefix = [];
      this.messages++;
    }
  }
}

/** Uses a new connection, so that the call is its stream 1. */
export async function recordGrpc(
  endpoint: string,
  method: AnyMethodDefinition,
  { requests, token, responses, afterFirstResponse }: Exchange,
  { windowBytes, headers }: RecorderOptions = {},
): Promise<Transcript> {
  const transcript: Record<string, string> = {};
  const boundaries = new MessageBoundaries();
  const sequence: string[] = [];
  const session = connect(`http://${endpoint}`, {
    settings: windowBytes === undefined ? {} : { initialWindowSize: windowBytes },
    createConnection: () =>
      tap(endpoint, ({ type, flags, id, payload }) => {
        if (id !== 1 || (type !== DATA && type !== HEADERS)) return;
        if (type === DATA) boundaries.add(payload);
        const name = `${type === DATA ? 'DATA' : 'HEADERS'}${flags & END_STREAM ? ' with END_STREAM' : ''}`;
        if (type === HEADERS || sequence.at(-1) !== name) sequence.push(name);
      }),
  });
  const stream = session.request({
    ':method': 'POST',
    ':path': method.path,
    'content-type': 'application/grpc',
    te: 'trailers',
    ...(token !== undefined && { token }),
    ...headers,
  });
  const recordFields = (kind: string) => (fields: object) => {
    for (const [name, value] of Object.entries(fields)) transcript[`${kind} ${name}`] = String(value);
    transcript[`order of ${kind}s`] = Object.keys(fields)
      .filter((name) => /^(:status|content-type|grpc-status|grpc-message)$/.test(name))
      .join();
  };
  stream.on('response', recordFields('header')).on('trailers', recordFields('trailer'));
  let caused: Promise<unknown> | undefined;
  try {
    await new Promise<void>((resolve, reject) => {
      session.on('error', reject);
      stream.on('error', reject).on('close', resolve);
      stream.on('data', () => {
        if (boundaries.messages > 0) caused ??= afterFirstResponse?.().catch(reject);
        if (boundaries.messages >= (responses ?? Number.POSITIVE_INFINITY)) resolve();
      });
      stream.write(Buffer.concat(requests.map(prefixed)));
      if (responses === undefined || !method.requestStream) stream.end();
    });
    await caused;
  } finally {
    stream.close(constants.NGHTTP2_CANCEL);
    session.destroy();
  }
  const { messages, isMidMessage, hasSharedFrame, hasEmptyFrame } = boundaries;
  // The size of a snapshot, and so the number of its messages, depends on the storage engine.
  const count = method.name === 'Snapshot' && messages > 1 ? 'several' : String(messages);
  return {
    ...transcript,
    frames: sequence.join(', '),
    messages: `${count}${isMidMessage ? ' and a part' : ''}`,
    'a DATA frame with bytes of two messages': String(hasSharedFrame),
    'an empty DATA frame': String(hasEmptyFrame),
  };
}

/** A connection that shows each frame of the server to `onFrame` before its reader gets it. */
function tap(endpoint: string, onFrame: (frame: Frame) => void): Duplex {
  const socket = connectTo(endpoint).setNoDelay();
  const parse = frameParser(onFrame);
  const tapped = new Duplex({
    read() {},
    write: (chunk: Buffer, _encoding, done) => void socket.write(chunk, done),
    destroy(error, done) {
      socket.destroy();
      done(error);
    },
  });
  socket.on('error', (error) => tapped.destroy(error)).on('end', () => tapped.push(null));
  socket.on('data', (chunk: Buffer) => {
    parse(chunk);
    tapped.push(chunk);
  });
  return tapped;
}
