import type { Socket } from 'node:net';
import { type OnRead, onceConnected } from './dial.js';
import { type ResponseHead, ResponseParser } from './response-parser.js';

/** What happens to a {@link StreamRequest}. Nothing is called after `onClose`. */
export interface StreamRequestEvents {
  /** The connection, including TLS, is established. */
  onConnect(): void;
  onResponse(head: ResponseHead): void;
  /** The bytes are valid only during the call. */
  onData(bytes: Uint8Array): void;
  /** The response is complete. */
  onEnd(): void;
  onError(error: Error): void;
  onClose(): void;
}

export interface StreamRequest {
  destroy(): void;
}

/** Connects a socket that passes what it reads to `onRead`. */
export type Connect = (onRead: OnRead) => Socket;

export interface StreamRequestOptions {
  readonly path: string;
  readonly host: string;
  readonly headers: Readonly<Record<string, string>>;
}

/**
 * Sends a GET request on a connection of its own, for a response that does not end.
 *
 * Node's `http` passes each part of a response through its parser and two streams. With it on both ends, a put costs a
 * follower about 15 % more CPU time (docs/decisions/README.md#the-peer-protocol).
 */
export function requestStream(
  connect: Connect,
  { path, host, headers }: StreamRequestOptions,
  events: StreamRequestEvents,
): StreamRequest {
  const parser = new ResponseParser({
    onHead: (head) => events.onResponse(head),
    onBody: (bytes) => events.onData(bytes),
    onEnd: () => events.onEnd(),
  });
  const socket = connect((length, buffer) => {
    try {
      parser.push(buffer.subarray(0, length));
    } catch (error) {
      socket.destroy(error as Error);
    }
    return !socket.destroyed;
  });
  socket.setNoDelay(true);
  onceConnected(socket, () => {
    if (socket.destroyed) return;
    const lines = Object.entries({ Host: host, ...headers, Connection: 'close' }).map(
      ([name, value]) => `${name}: ${value}\r\n`,
    );
    socket.write(`GET ${path} HTTP/1.1\r\n${lines.join('')}\r\n`, 'latin1');
    events.onConnect();
  });
  socket.on('error', (error) => events.onError(error));
  socket.once('end', () => {
    if (!parser.end()) socket.destroy(Object.assign(new Error('socket hang up'), { code: 'ECONNRESET' }));
  });
  socket.once('close', () => events.onClose());
  return socket;
}
