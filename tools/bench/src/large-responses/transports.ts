/** Clients that keep no response: they count and hash its bytes as they arrive. */
import { createHash, type Hash } from 'node:crypto';
import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { connect } from 'node:http2';
import type { AnyMethodDefinition } from '@kontiki/proto';
import { httpPathOf, messagesOf, toJson } from '@kontiki/proto/json';
import { grpcFrame } from '../grpc-frame.js';

/** A response without its header, which names the member. */
export interface Digest {
  readonly bytes: number;
  readonly sha256: string | undefined;
}

/**
 * Makes a call, and yields the digests of its first `count` responses.
 * @param hashes  whether the bytes are hashed, which takes half as much CPU time as the member needs to send them
 */
export type Transport = (
  endpoint: string,
  method: AnyMethodDefinition,
  message: Uint8Array,
  count: number,
  hashes: boolean,
) => AsyncGenerator<Digest, void>;

const PREFIX_BYTES = 5;
/** Go's clients widen their windows for a large message, too. */
const WINDOW_BYTES = 16 * 2 ** 20;

class Hasher {
  readonly #hash: Hash | undefined;
  #bytes = 0;

  constructor(hashes: boolean) {
    this.#hash = hashes ? createHash('sha256') : undefined;
  }

  add(bytes: Uint8Array): void {
    this.#hash?.update(bytes);
    this.#bytes += bytes.length;
  }

  digest(): Digest {
    return { bytes: this.#bytes, sha256: this.#hash?.digest('hex') };
  }
}

async function* grpc(...[endpoint, { path }, message, count, hashes]: Parameters<Transport>): ReturnType<Transport> {
  const session = connect(`http://${endpoint}`, {
    settings: { initialWindowSize: WINDOW_BYTES },
    maxSessionMemory: 100,
  });
  try {
    await once(session, 'connect');
    session.setLocalWindowSize(WINDOW_BYTES);
    const stream = session.request({
      ':method': 'POST',
      ':path': path,
      'content-type': 'application/grpc',
      te: 'trailers',
    });
    let status = 'none';
    for (const event of ['response', 'trailers'])
      stream.on(event, (fields) => (status = fields['grpc-message'] ?? status));
    stream.end(grpcFrame(message));
    let head = Buffer.alloc(0);
    let hasher: Hasher | undefined;
    let [remaining, received] = [0, 0];
    for await (let chunk of stream as AsyncIterable<Buffer>) {
      while (chunk.length > 0) {
        if (hasher === undefined) {
          // The prefix, and the header: a tag, a length of one byte, and its fields.
          head = Buffer.concat([head, chunk]);
          const end = PREFIX_BYTES + 2 + (head[PREFIX_BYTES + 1] ?? 0);
          if (head.length < end) break;
          [hasher, remaining, chunk] = [
            new Hasher(hashes),
            PREFIX_BYTES + head.readUInt32BE(1) - end,
            head.subarray(end),
          ];
          head = Buffer.alloc(0);
        }
        const part = chunk.subarray(0, remaining);
        hasher.add(part);
        remaining -= part.length;
        chunk = chunk.subarray(part.length);
        if (remaining > 0) break;
        yield hasher.digest();
        hasher = undefined;
        if (++received === count) return;
      }
    }
    throw new Error(`${path} has ended after ${received} responses, with the error: ${status}`);
  } finally {
    session.destroy();
  }
}

async function* json(...[endpoint, { path }, message, count, hashes]: Parameters<Transport>): ReturnType<Transport> {
  const call = request(`http://${endpoint}${httpPathOf(path)}`, { method: 'POST', agent: false });
  try {
    call.end(JSON.stringify(toJson(messagesOf(path).request, message)));
    const [response] = (await once(call, 'response')) as [IncomingMessage];
    if (response.statusCode !== 200)
      throw new Error(`${path} has the status ${response.statusCode}: ${await response.toArray()}`);
    let hasher: Hasher | undefined;
    let received = 0;
    for await (let chunk of response as AsyncIterable<Buffer>) {
      while (chunk.length > 0) {
        if (hasher === undefined) {
          const headerEnd = chunk.indexOf('}');
          if (headerEnd < 0) break;
          [hasher, chunk] = [new Hasher(hashes), chunk.subarray(headerEnd)];
        }
        const lineEnd = chunk.indexOf('\n');
        const part = lineEnd < 0 ? chunk : chunk.subarray(0, lineEnd);
        // Some builds of etcd write a space after each comma.
        hasher.add(part.includes(' ') ? Buffer.from(part.toString('latin1').replaceAll(' ', ''), 'latin1') : part);
        if (lineEnd < 0) break;
        yield hasher.digest();
        [hasher, chunk] = [undefined, chunk.subarray(lineEnd + 1)];
        if (++received === count) return;
      }
    }
    if (hasher === undefined) throw new Error(`${path} has ended after ${received} responses`);
    yield hasher.digest();
  } finally {
    call.destroy();
  }
}

export const TRANSPORTS: Readonly<Record<string, Transport>> = { gRPC: grpc, JSON: json };
