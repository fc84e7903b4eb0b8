import type { Socket } from 'node:net';
import type { Clock } from '@kontiki/std';
import { frame } from '../encoding/frames.js';
import { decodeReply, encodeHello, type Hello, type HelloReply } from './hello.js';
import { MAX_REPLY_BYTES } from './peer-link.js';
import { dial, SocketReader, type TransportTls, timeoutError } from './sockets.js';

/** The timeout is counted in so many timers: a pause of this process is only one of them, and not blamed on the peer. */
const TIMEOUT_STEPS = 10;

/** A connection for one purpose. */
export interface Exchange {
  readonly address: string;
  readonly tls: TransportTls | undefined;
  readonly hello: Hello;
  readonly clock: Clock;
  /** Time for the peer to accept the connection. */
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
}

/**
 * Connects to a peer, calls `use` when it has accepted the hello, and closes the connection afterwards.
 *
 * @throws Error with the `code` of the refusal if the peer refuses the hello; Error if it does not answer
 */
export async function exchange<T>(
  options: Exchange,
  use: (socket: Socket, reader: SocketReader, description: string | undefined) => Promise<T>,
): Promise<T> {
  const { address, tls, hello, clock, timeoutMs, signal } = options;
  signal.throwIfAborted();
  const socket = dial(address, tls, () => socket.write(frame(encodeHello(hello))));
  const abort = (): void => void socket.destroy();
  signal.addEventListener('abort', abort);
  const reader = new SocketReader(socket, MAX_REPLY_BYTES);
  let steps = 0;
  const timeout = clock.every(timeoutMs / TIMEOUT_STEPS, () => {
    if (++steps === TIMEOUT_STEPS)
      socket.destroy(timeoutError(socket, address, 'the peer does not accept the connection'));
  });
  try {
    const reply = await nextReply(reader);
    timeout.cancel();
    if (reply.accepted) return await use(socket, reader, reply.description);
    throw Object.assign(new Error(reply.reason), { code: reply.code });
  } finally {
    timeout.cancel();
    signal.removeEventListener('abort', abort);
    socket.destroy();
  }
}

/** @throws Error if the connection ends before */
export async function nextReply(reader: SocketReader): Promise<HelloReply> {
  const content = await nextContent(reader.contents);
  if (content === undefined) throw reader.error ?? new Error('the connection was closed');
  return decodeReply(content);
}

/** Returns the next frame that is not a ping; undefined at the end. */
export async function nextContent(
  frames: AsyncGenerator<Uint8Array, void, undefined>,
): Promise<Uint8Array | undefined> {
  for (;;) {
    const next = await frames.next();
    if (next.done === true) return undefined;
    if (next.value.length > 0) return next.value;
  }
}
