/*
 * Generates snapshots in a worker thread. Chunks are passed through a ring buffer of slots in shared memory:
 *
 *   main thread              worker
 *   view of the files    ->
 *                        <-  size of the snapshot
 *                        <-  a chunk is in the next slot
 *   a slot is free       ->
 *                        <-  SHA-256 of all chunks
 */
import { on } from 'node:events';
import { type MessagePort, Worker } from 'node:worker_threads';
import type { ReadView } from '@kontiki/mvcc/files';
import { copyShared } from './copy-shared.js';
import type { SnapshotStream } from './snapshot-stream.js';

/** Chunks generated in advance. */
const SLOTS = 4;
const SLOT_BYTES = 1 << 20;

type ToThread = { readonly kind: 'make'; readonly view: ReadView } | { readonly kind: 'free' };
type FromThread =
  | { readonly kind: 'begin'; readonly sizeBytes: number }
  | { readonly kind: 'chunk'; readonly bytes: number }
  | { readonly kind: 'end'; readonly sha256: Uint8Array };

/** Generates one snapshot after another. Later ones take half the time of the first, because the code is compiled by then. */
export class SnapshotWorker {
  readonly #thread: Worker;
  readonly #messages: AsyncIterator<readonly [FromThread]>;
  // Shared, not transferred: transferred buffers count as external memory of each thread and trigger garbage collections.
  readonly #memory = new SharedArrayBuffer(SLOTS * SLOT_BYTES);
  #isIdle = true;

  /** @param program  source text that calls {@link runSnapshotWorker} in its thread; it must load no other file */
  constructor(program: string) {
    // The options of this process may be those for running the sources.
    this.#thread = new Worker(program, { eval: true, name: 'snapshot', workerData: this.#memory, execArgv: [] });
    this.#thread.unref();
    this.#messages = on(this.#thread, 'message', { close: ['exit'] }) as AsyncIterator<readonly [FromThread]>;
  }

  /** True if the last snapshot was completed, so that the worker can start another one. */
  get isIdle(): boolean {
    return this.#isIdle;
  }

  /** @param view  must be held until the stream is released */
  async stream(view: ReadView): Promise<Omit<SnapshotStream, 'release'>> {
    this.#isIdle = false;
    this.#send({ kind: 'make', view });
    const begin = await this.#next();
    if (begin.kind !== 'begin') throw new Error(`unexpected message of the snapshot worker: ${begin.kind}`);
    let sha256: Uint8Array | undefined;
    const take = (digest: Uint8Array): void => {
      sha256 = digest;
    };
    return { sizeBytes: begin.sizeBytes, chunks: this.#chunks(take), sha256: () => sha256! };
  }

  async end(): Promise<void> {
    await this.#thread.terminate();
  }

  async *#chunks(end: (sha256: Uint8Array) => void): AsyncGenerator<Uint8Array> {
    let message = await this.#next();
    for (let slot = 0; message.kind === 'chunk'; slot = (slot + 1) % SLOTS) {
      yield new Uint8Array(this.#memory, slot * SLOT_BYTES, message.bytes);
      this.#send({ kind: 'free' });
      message = await this.#next();
    }
    if (message.kind !== 'end') return;
    this.#isIdle = true;
    end(message.sha256);
  }

  #send(message: ToThread): void {
    this.#thread.postMessage(message);
  }

  async #next(): Promise<FromThread> {
    const { done, value } = await this.#messages.next();
    if (done === true) throw new Error('the snapshot worker has exited');
    return value[0];
  }
}

/** Main loop of the worker thread; runs until the thread is terminated. */
export async function runSnapshotWorker(
  port: MessagePort,
  memory: SharedArrayBuffer,
  make: (view: ReadView) => Promise<SnapshotStream>,
): Promise<void> {
  const messages = on(port, 'message') as AsyncIterableIterator<readonly [ToThread]>;
  const send = (message: FromThread): void => port.postMessage(message);
  for (let [message] = (await messages.next()).value; ; [message] = (await messages.next()).value) {
    // Late `free` messages of the previous snapshot.
    if (message.kind !== 'make') continue;
    const { sizeBytes, chunks, sha256, release } = await make(message.view);
    send({ kind: 'begin', sizeBytes });
    let sent = 0;
    for await (const bytes of chunks) {
      for (let at = 0; at < bytes.length; at += SLOT_BYTES) {
        if (sent >= SLOTS) await messages.next();
        const chunk = bytes.subarray(at, at + SLOT_BYTES);
        copyShared(chunk, new Uint8Array(memory), (sent++ % SLOTS) * SLOT_BYTES);
        send({ kind: 'chunk', bytes: chunk.length });
      }
    }
    await release();
    send({ kind: 'end', sha256: sha256() });
  }
}
