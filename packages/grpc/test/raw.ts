/** A connection without a socket, and functions to play its client in frames. */

import { readUint32 } from '@kontiki/std';
import { nodeInflate } from '../src/driver/gunzip.js';
import { Flag, FrameType, PREFACE, writeFrameHeader } from '../src/frames/frame.js';
import { BlockPool } from '../src/frames/output.js';
import { HpackDecoder } from '../src/hpack/decoder.js';
import { Admissions } from '../src/limits/admissions.js';
import { Budget } from '../src/limits/guards.js';
import { type GrpcLimits, limitsOf } from '../src/limits/limits.js';
import type { Method } from '../src/method.js';
import type { PlainHttpHandler } from '../src/plain-http.js';
import { Connection } from '../src/server/connection.js';
import type { ConnectionObserver, ServerContext } from '../src/server/server-context.js';
import { Deadlines } from '../src/timing/deadlines.js';

export interface Frame {
  readonly type: number;
  readonly flags: number;
  readonly id: number;
  readonly payload: Buffer;
}

/** A frame as bytes. */
export function frame(type: number, flags: number, id: number, payload: Uint8Array | number[] = []): Buffer {
  const bytes = Buffer.alloc(9 + payload.length);
  writeFrameHeader(bytes, 0, payload.length, type, flags, id);
  bytes.set(payload, 9);
  return bytes;
}

export const uint32 = (value: number): Buffer => {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value >>> 0);
  return bytes;
};

export const settings = (...pairs: [name: number, value: number][]): Buffer =>
  frame(
    FrameType.Settings,
    0,
    0,
    Buffer.concat(pairs.map(([name, value]) => Buffer.concat([Buffer.from([0, name]), uint32(value)]))),
  );

export const windowUpdate = (id: number, increment: number): Buffer =>
  frame(FrameType.WindowUpdate, 0, id, uint32(increment));

/** A header block of literals without indexing. */
export function block(fields: readonly (readonly [name: string, value: string])[]): Buffer {
  const string = (text: string): Buffer => {
    const bytes = Buffer.from(text, 'latin1');
    if (bytes.length < 127) return Buffer.concat([Buffer.from([bytes.length]), bytes]);
    const length: number[] = [127];
    let rest = bytes.length - 127;
    for (; rest >= 128; rest >>>= 7) length.push((rest & 127) | 128);
    return Buffer.concat([Buffer.from([...length, rest]), bytes]);
  };
  return Buffer.concat(fields.map(([name, value]) => Buffer.concat([Buffer.from([0]), string(name), string(value)])));
}

export type Fields = readonly (readonly [name: string, value: string])[];

export const request = (path: string, more: Fields = []): Fields => [
  [':method', 'POST'],
  [':scheme', 'http'],
  [':path', path],
  ['content-type', 'application/grpc'],
  ['te', 'trailers'],
  ...more,
];

export const headers = (id: number, fields: Fields, flags: number = Flag.EndHeaders): Buffer =>
  frame(FrameType.Headers, flags, id, block(fields));

/** A header block of any length, in as many frames as necessary. */
export function longHeaders(id: number, fields: Fields, flags = 0): Buffer {
  const bytes = block(fields);
  const frames: Buffer[] = [];
  for (let at = 0; at < bytes.length; at += 16_384) {
    const last = at + 16_384 >= bytes.length ? Flag.EndHeaders : 0;
    const payload = bytes.subarray(at, at + 16_384);
    frames.push(
      at === 0 ? frame(FrameType.Headers, flags | last, id, payload) : frame(FrameType.Continuation, last, id, payload),
    );
  }
  return Buffer.concat(frames);
}

/** A short header block that decodes to more than 2 MiB: it repeats one field of the table. */
export const hugeHeaders = (id: number, fields: Fields): Buffer => {
  const indexed = block([['x', 'y'.repeat(4000)]]);
  indexed[0] = 0x40;
  return frame(
    FrameType.Headers,
    Flag.EndHeaders,
    id,
    Buffer.concat([block(fields), indexed, Buffer.alloc(600, 0xbe)]),
  );
};

export const message = (text: string | Uint8Array, flag = 0): Buffer => {
  const body = Buffer.from(text as string);
  return Buffer.concat([Buffer.from([flag]), uint32(body.length), body]);
};

export const data = (id: number, payload: Uint8Array, flags: number = Flag.EndStream): Buffer =>
  frame(FrameType.Data, flags, id, payload);

/** A complete short call. */
export const call = (id: number, path: string, text = 'x'): Buffer =>
  Buffer.concat([headers(id, request(path)), data(id, message(text))]);

export function cut(bytes: Buffer): Frame[] {
  const frames: Frame[] = [];
  for (let at = 0; at < bytes.length;) {
    const length = bytes.readUIntBE(at, 3);
    const payload = bytes.subarray(at + 9, at + 9 + length);
    frames.push({ type: bytes[at + 3]!, flags: bytes[at + 4]!, id: readUint32(bytes, at + 5), payload });
    at += 9 + length;
  }
  return frames;
}

/** A connection under test. `send` returns its response. */
export class Peer {
  readonly connection: Connection;
  readonly events: string[] = [];
  readonly broken: unknown[] = [];
  readonly shared: ServerContext;
  readonly decoder: HpackDecoder = new HpackDecoder({ maxTableBytes: 4096, maxListBytes: 1e6, maxFields: 1000 });
  nowMs = 1000;
  woken = 0;
  /** Frames that were written with `flushNow`. */
  readonly #pushed: Frame[] = [];
  /** The socket accepts nothing, so that congestion lasts. */
  stuck = false;

  constructor(
    methods: Readonly<Record<string, Method>>,
    limits: Partial<GrpcLimits> = {},
    withSettings = true,
    httpHandler?: PlainHttpHandler,
  ) {
    const all = limitsOf(limits);
    const observer: ConnectionObserver = {
      opened: () => this.events.push('opened'),
      closed: (_peer, reason) => this.events.push(`closed: ${reason}`),
      refusedStream: () => this.events.push('refused'),
      guardTripped: (_peer, limit) => this.events.push(`guard: ${limit}`),
    };
    this.shared = {
      methods: new Map(Object.entries(methods)),
      unknownPath: (path) => ({ code: 12, details: `unknown path ${path}` }),
      limits: all,
      messages: { maxReceiveBytes: all.maxReceiveBytes, maxInflateRatio: all.maxInflateRatio, inflate: nodeInflate },
      deadlines: new Deadlines(),
      pool: new BlockPool(),
      queued: new Budget(all.maxQueuedBytesOfAll),
      reading: new Budget(all.maxQueuedBytesOfAll / 8),
      received: new Budget(all.maxReceivedBytesOfAll),
      unaryCalls: new Budget(all.maxUnaryCallsOfAll),
      admissions:
        limits.maxLongRequestBytesOfAll === undefined ? undefined : new Admissions(limits.maxLongRequestBytesOfAll),
      overloaded: { code: 8, details: 'overloaded' },
      observer,
      onHandlerError: (_path, error) => this.broken.push(error),
    };
    this.connection = new Connection({
      shared: this.shared,
      peer: 'test',
      httpHandler,
      nowMs: this.nowMs,
      wake: () => this.woken++,
      flushNow: () => this.#push(),
    });
    if (withSettings) {
      this.send(Buffer.from(PREFACE), settings(), frame(FrameType.Settings, Flag.Ack, 0));
    }
  }

  /** Sends bytes of the client. @returns the frames of the server */
  send(...bytes: Buffer[]): Frame[] {
    this.connection.receive(Buffer.concat(bytes), this.nowMs);
    return this.taken();
  }

  #push(): boolean {
    if (this.stuck) return false;
    this.#take(this.#pushed);
    return true;
  }

  #take(into: Frame[]): void {
    const { chunks, blocks } = this.connection.output.take();
    into.push(...cut(Buffer.concat(chunks)));
    for (const each of blocks) this.shared.pool.release(each);
  }

  taken(): Frame[] {
    const frames: Frame[] = this.#pushed.splice(0);
    do {
      this.connection.outputTaken();
      this.#take(frames);
      if (this.connection.congested && !this.stuck) this.connection.congested = false;
      frames.push(...this.#pushed.splice(0));
    } while (this.connection.output.bytes > 0);
    return frames;
  }

  /** Advances the clock. */
  wait(ms: number, stepMs: number = ms): Frame[] {
    const frames: Frame[] = [];
    for (let left = ms; left > 0; left -= stepMs) {
      this.nowMs += Math.min(left, stepMs);
      this.shared.deadlines.advance(this.nowMs, (item) => (item as unknown as { expire(): void }).expire());
      this.connection.tick(this.nowMs);
      this.shared.admissions?.tick(this.nowMs, false);
      frames.push(...this.taken());
    }
    return frames;
  }

  /** Decodes a header block of the server. Must be called for every block, in order. */
  fields(sent: Frame): Record<string, string> {
    const { fields } = this.decoder.decode(sent.payload, 0, sent.payload.length);
    return Object.fromEntries(fields.map(({ name, value }) => [name, value]));
  }
}

const TYPES = Object.entries(FrameType);

/** One line per frame: `HEADERS 1`, `GOAWAY 1 text`, `RST_STREAM 1 8`. */
export function describe(frames: readonly Frame[]): string[] {
  return frames.map(({ type, id, payload, flags }) => {
    const name = TYPES.find(([, value]) => value === type)?.[0] ?? String(type);
    if (type === FrameType.GoAway) return `GoAway ${readUint32(payload, 4)}`;
    if (type === FrameType.RstStream) return `RstStream ${id} ${readUint32(payload, 0)}`;
    if (type === FrameType.WindowUpdate) return `WindowUpdate ${id} ${readUint32(payload, 0)}`;
    if (type === FrameType.Ping || type === FrameType.Settings) return `${name}${flags & Flag.Ack ? ' ack' : ''}`;
    return `${name} ${id}${flags & Flag.EndStream ? ' end' : ''}`;
  });
}
