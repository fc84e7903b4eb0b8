/** A channel without sockets, and functions to play its server in frames. */
import type { CallOptions, ClientCall } from '../src/client/call.js';
import { ClientConnection, type ClientConnectionOptions } from '../src/client/connection.js';
import { Dispatcher } from '../src/client/dispatcher.js';
import { StreamCall } from '../src/client/stream-call.js';
import { UnaryCall } from '../src/client/unary-call.js';
import { nodeInflate } from '../src/driver/gunzip.js';
import { Flag, FrameType, PREFACE } from '../src/frames/frame.js';
import { BlockPool } from '../src/frames/output.js';
import { HpackDecoder } from '../src/hpack/decoder.js';
import { cut, type Fields, type Frame, frame, headers, settings } from './raw.js';

export const MAX_MESSAGE_BYTES = 1_000_000;

/** A channel under test. `serve` sends frames of the server. */
export class Client {
  readonly connections: ClientConnection[] = [];
  readonly dispatcher: Dispatcher;
  readonly decoder: HpackDecoder = new HpackDecoder({ maxTableBytes: 4096, maxListBytes: 1e6, maxFields: 1000 });
  nowMs = 1000;

  constructor(options: Partial<ClientConnectionOptions> = {}, maxWaitingCalls = 100) {
    this.dispatcher = new Dispatcher({
      maxWaitingCalls,
      keepalive: { timeMs: 10_000, timeoutMs: 3000, withoutCalls: false },
      connect: (keepalive) => {
        const connection: ClientConnection = new ClientConnection({
          scheme: 'http',
          authority: 'test:1',
          userAgent: 'test',
          messages: { maxReceiveBytes: MAX_MESSAGE_BYTES, maxInflateRatio: 200, inflate: nodeInflate },
          streamWindowBytes: 65_535,
          maxCalls: 2 ** 30,
          keepalive,
          pool: new BlockPool(),
          nowMs: this.nowMs,
          wake: () => {},
          onAvailabilityChange: () => this.dispatcher.availabilityChanged(connection, this.nowMs),
          ...options,
        });
        this.connections.push(connection);
        return connection;
      },
    });
  }

  /** The newest connection. */
  get connection(): ClientConnection {
    return this.connections.at(-1)!;
  }

  unary(path: string, message: string | Uint8Array = 'x', options?: CallOptions): Promise<Uint8Array> {
    return new Promise((resolve, reject) => {
      const bytes = Buffer.from(message as string);
      this.#start(new UnaryCall(this.dispatcher, path, bytes, options, this.nowMs, resolve, reject));
    });
  }

  stream(path: string, options?: CallOptions): StreamCall {
    const call = new StreamCall(this.dispatcher, path, options, this.nowMs);
    this.#start(call);
    return call;
  }

  /** Sends the server's first SETTINGS. @returns what the client has written so far, without its preface */
  sendSettings(...pairs: [name: number, value: number][]): Frame[] {
    return this.serve(settings(...pairs), frame(FrameType.Settings, Flag.Ack, 0));
  }

  /** Sends bytes of the server. @returns the frames that the client replies */
  serve(...bytes: Buffer[]): Frame[] {
    this.connection.receive(Buffer.concat(bytes), this.nowMs);
    return this.taken();
  }

  /** Everything that a connection has written. */
  bytes(connection: ClientConnection = this.connection): Buffer {
    connection.outputTaken();
    const written = Buffer.concat(connection.output.take().chunks);
    connection.congested = false;
    return written;
  }

  taken(): Frame[] {
    const frames: Frame[] = [];
    for (let bytes = this.bytes(); bytes.length > 0; bytes = this.bytes()) {
      frames.push(...cut(bytes.subarray(0, PREFACE.length).equals(PREFACE) ? bytes.subarray(PREFACE.length) : bytes));
    }
    return frames;
  }

  /** Advances the clock. */
  wait(ms: number): Frame[] {
    this.nowMs += ms;
    this.dispatcher.deadlines.advance(this.nowMs, (item) => (item as ClientCall).expire());
    this.connection.tick(this.nowMs);
    return this.taken();
  }

  /** Decodes a header block of the client. Must be called for every block, in order. */
  fields(sent: Frame): Record<string, string> {
    const { fields } = this.decoder.decode(sent.payload, 0, sent.payload.length);
    return Object.fromEntries(fields.map(({ name, value }) => [name, value]));
  }

  #start(call: ClientCall): void {
    this.dispatcher.start(call, this.nowMs);
  }
}

export const HEAD: Fields = [
  [':status', '200'],
  ['content-type', 'application/grpc'],
];

/** Response headers. */
export const head = (id: number): Buffer => headers(id, HEAD);
export const trailers = (id: number, code = 0, details = ''): Buffer =>
  headers(
    id,
    [
      ['grpc-status', String(code)],
      ['grpc-message', details],
    ],
    Flag.EndHeaders | Flag.EndStream,
  );

/** The result of a call in one line. */
export function outcome(call: Promise<unknown>): Promise<string> {
  return call.then(
    (value) => `answered ${value === undefined ? 'end' : Buffer.from(value as Uint8Array).toString()}`,
    (error: { grpcCode: number; unsent: boolean; message: string }) =>
      `${error.grpcCode}${error.unsent ? ' unsent' : ''}: ${error.message}`,
  );
}
