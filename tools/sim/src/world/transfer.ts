/*
 * A stream of bytes on a connection of its own, as members send snapshots.
 */
import { Deferred, messageOf } from '@kontiki/std';
import type { Process } from './host.js';
import { Inbox } from './inbox.js';
import { Socket } from './socket.js';

type Frame =
  | { readonly kind: 'chunk'; readonly bytes: Uint8Array }
  | { readonly kind: 'end'; readonly trailer: Uint8Array | undefined }
  | { readonly kind: 'reply'; readonly error: string | undefined };

const LIMITS = { dialMs: 2000, silenceMs: 5000 };

/**
 * Resolves when the receiver has stored everything.
 * @param trailer  called after the last chunk
 */
export async function sendTransfer(
  process: Process,
  address: string,
  hello: unknown,
  chunks: AsyncIterable<Uint8Array>,
  trailer?: () => Uint8Array,
): Promise<void> {
  const socket = Socket.connect<Frame>(process, address, { ...LIMITS, hello });
  const [opened, stored] = [new Deferred<void>(), new Deferred<void>()];
  socket.onOpen = () => opened.resolve();
  socket.onClose = (reason) => stored.reject(new Error(`connection ${reason}`));
  socket.onMessage = (frame) => {
    if (frame.kind === 'reply' && frame.error !== undefined) stored.reject(new Error(frame.error));
    else stored.resolve();
  };
  try {
    await Promise.race([opened.promise, stored.promise]);
    for await (const chunk of chunks) {
      if (!socket.isOpen) break;
      socket.send({ kind: 'chunk', bytes: new Uint8Array(chunk) });
    }
    if (socket.isOpen) socket.send({ kind: 'end', trailer: trailer?.() });
    await stored.promise;
  } finally {
    socket.close();
  }
}

/** Passes what arrives to `store`, and tells the sender how that has ended. */
export async function receiveTransfer(
  accepted: Socket,
  store: (chunks: AsyncIterable<Uint8Array>, trailer: () => Uint8Array | undefined) => Promise<void>,
): Promise<void> {
  const socket = accepted as Socket<Frame>;
  const chunks = new Inbox<Uint8Array>();
  let trailer: Uint8Array | undefined;
  socket.onClose = (reason) => chunks.end(new Error(`connection ${reason}`));
  socket.onMessage = (frame) => {
    if (frame.kind === 'chunk') return chunks.push(frame.bytes);
    if (frame.kind === 'end') trailer = frame.trailer;
    chunks.end();
  };
  const error = await store(chunks, () => trailer).then(() => undefined, messageOf);
  socket.send({ kind: 'reply', error });
  socket.close();
}
