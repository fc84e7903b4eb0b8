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
  | { readonly kind: 'reply'; readonly error: string | undefined; readonly result?: unknown };

const LIMITS = { dialMs: 2000, silenceMs: 5000 };

/**
 * Resolves when the receiver has stored everything, with the result of that.
 * @param trailer  called after the last chunk
 */
export async function sendTransfer(
  process: Process,
  address: string,
  hello: unknown,
  chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  trailer?: () => Uint8Array,
): Promise<unknown> {
  const socket = Socket.connect<Frame>(process, address, { ...LIMITS, hello });
  const [opened, stored] = [new Deferred<void>(), new Deferred<unknown>()];
  socket.onOpen = () => opened.resolve();
  socket.onClose = (reason) => stored.reject(new Error(`connection ${reason}`));
  socket.onMessage = (frame) => {
    if (frame.kind === 'reply' && frame.error !== undefined) stored.reject(new Error(frame.error));
    else stored.resolve(frame.kind === 'reply' ? frame.result : undefined);
  };
  try {
    await Promise.race([opened.promise, stored.promise]);
    for await (const chunk of chunks) {
      if (!socket.isOpen) break;
      socket.send({ kind: 'chunk', bytes: new Uint8Array(chunk) });
    }
    if (socket.isOpen) socket.send({ kind: 'end', trailer: trailer?.() });
    return await stored.promise;
  } finally {
    socket.close();
  }
}

/** Passes what arrives to `store`, and tells the sender how that has ended. */
export async function receiveTransfer(
  accepted: Socket,
  store: (chunks: AsyncIterable<Uint8Array>, trailer: () => Uint8Array | undefined) => Promise<unknown>,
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
  const reply = await store(chunks, () => trailer).then(
    (result) => ({ error: undefined, result }),
    (error: unknown) => ({ error: messageOf(error) }),
  );
  socket.send({ kind: 'reply', ...reply });
  socket.close();
}
