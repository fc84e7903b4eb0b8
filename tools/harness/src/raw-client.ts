import { checkServerIdentity } from 'node:tls';
import {
  type CallOptions,
  type ChannelCredentials,
  Client,
  credentials,
  Metadata,
  type ServiceError,
  type StatusObject,
  status,
} from '@grpc/grpc-js';

/** The result of a call: its gRPC status, and the bytes of the response message if the status is 0. */
export interface RawAnswer {
  readonly code: number;
  readonly details: string;
  readonly body?: Uint8Array;
}

export interface RawCallOptions {
  /** After this time the call fails with DEADLINE_EXCEEDED. Default 30,000. */
  readonly timeoutMs?: number;
  readonly metadata?: Readonly<Record<string, string>>;
}

/** The client's certificate and the certificates it trusts; PEM. */
export interface ClientTls {
  readonly ca: string;
  readonly cert?: string;
  readonly key?: string;
}

/** A bidirectional stream of message bytes. */
export interface RawStream {
  send(message: Uint8Array): void;
  /** Half-closes. */
  end(): void;
  cancel(): void;
  /** Resolves with the status of the call; never rejects. */
  readonly ended: Promise<RawAnswer>;
}

/**
 * A gRPC client that sends and receives messages as bytes, on a connection of its own. So tests can send anything:
 * malformed messages, unknown methods, numbers that typed clients cannot represent.
 */
export class RawClient {
  /** Sent with every call, such as a token. */
  metadata: Readonly<Record<string, string>> = {};
  readonly #client: Client;
  readonly #streams: Set<RawStream> = new Set();
  #closed = false;

  /**
   * @param endpoint host:port
   * @param tls      without it the connection is plain text
   */
  constructor(endpoint: string, tls?: ClientTls) {
    this.#client = new Client(endpoint, credentialsOf(endpoint, tls), {
      // grpc-js would send an IP address as the server name, which Node 26 refuses.
      ...(tls && { 'grpc.ssl_target_name_override': 'localhost', 'grpc.default_authority': endpoint }),
      'grpc.max_receive_message_length': -1,
      'grpc.max_send_message_length': -1,
      'grpc.initial_reconnect_backoff_ms': 50,
      'grpc.max_reconnect_backoff_ms': 200,
      // By default grpc-js shares connections within a process; each client must have its own.
      'grpc.use_local_subchannel_pool': 1,
    });
  }

  /** @param path `/package.Service/Method`. Never rejects: failures are returned with their status. */
  unary(path: string, message: Uint8Array, options: RawCallOptions = {}): Promise<RawAnswer> {
    if (this.#closed) return Promise.resolve({ code: status.CANCELLED, details: 'Cancelled on client' });
    return new Promise((resolve) => {
      this.#client.makeUnaryRequest(
        path,
        asBuffer,
        identity,
        message,
        metadataOf({ ...this.metadata, ...options.metadata }),
        deadline(options.timeoutMs ?? 30_000),
        (error: ServiceError | null, body?: Uint8Array) => {
          if (error !== null) resolve({ code: error.code, details: error.details });
          else resolve({ code: 0, details: '', body: body ?? new Uint8Array(0) });
        },
      );
    });
  }

  /** Opens a bidirectional stream; `onMessage` receives every message in order. */
  duplex(path: string, onMessage: (message: Uint8Array) => void, options: RawCallOptions = {}): RawStream {
    const call = this.#client.makeBidiStreamRequest(
      path,
      asBuffer,
      identity,
      metadataOf({ ...this.metadata, ...options.metadata }),
      options.timeoutMs === undefined ? {} : deadline(options.timeoutMs),
    );
    const ended = new Promise<RawAnswer>((resolve) => {
      call.on('status', (status: StatusObject) => resolve({ code: status.code, details: status.details }));
      // The status event reports the failure; without a listener the error event would end the process.
      call.on('error', () => undefined);
    });
    call.on('data', onMessage);
    const stream: RawStream = {
      send: (message) => void call.write(message),
      end: () => void call.end(),
      cancel: () => call.cancel(),
      ended,
    };
    this.#streams.add(stream);
    void ended.then(() => this.#streams.delete(stream));
    return stream;
  }

  /** Cancels open calls and closes the connection; later calls fail with CANCELLED. */
  close(): void {
    this.#closed = true;
    for (const stream of this.#streams) stream.cancel();
    this.#client.close();
  }
}

function deadline(timeoutMs: number): CallOptions {
  return { deadline: new Date(Date.now() + timeoutMs) };
}

function metadataOf(headers: Readonly<Record<string, string>>): Metadata {
  const metadata = new Metadata();
  for (const [key, value] of Object.entries(headers)) metadata.set(key, value);
  return metadata;
}

function asBuffer(message: Uint8Array): Buffer {
  return Buffer.from(message.buffer, message.byteOffset, message.byteLength);
}

function identity(message: Buffer): Uint8Array {
  return message;
}

function credentialsOf(endpoint: string, tls: ClientTls | undefined): ChannelCredentials {
  if (tls === undefined) return credentials.createInsecure();
  const { ca, cert, key } = tls;
  const own = cert === undefined || key === undefined ? [] : [Buffer.from(key), Buffer.from(cert)];
  const host = endpoint.startsWith('unix:') ? 'localhost' : endpoint.replace(/:\d+$|[[\]]/g, '');
  return credentials.createSsl(Buffer.from(ca), own[0], own[1], {
    checkServerIdentity: (_name, certificate) => checkServerIdentity(host, certificate),
  });
}
