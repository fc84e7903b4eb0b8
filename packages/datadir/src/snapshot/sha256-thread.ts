import { on } from 'node:events';
import { Worker } from 'node:worker_threads';
import type { File } from '@kontiki/std';

const CHUNK_BYTES = 512 << 10;
/** Chunks that are read ahead, so that the thread has work while the caller's thread is busy. */
const SLOTS = 4;

/** Answers each chunk when it is hashed, and `null` with the digest. It is text, so that bundles need no other file. */
const SOURCE = `
  const { parentPort } = process.getBuiltinModule('node:worker_threads');
  const hash = process.getBuiltinModule('node:crypto').createHash('sha256');
  parentPort.on('message', (chunk) => parentPort.postMessage(chunk === null ? hash.digest() : void hash.update(chunk)));
`;

/**
 * Computes the SHA-256 of the first bytes of a file in another thread.
 * @param onBytes  called for each chunk; may throw to abort
 * @throws also if no thread can be started
 */
export async function sha256InThread(
  file: File,
  length: number,
  onBytes: (bytes: number) => void,
): Promise<Uint8Array> {
  const memory = new SharedArrayBuffer(SLOTS * CHUNK_BYTES);
  // Without the options of this process, which may preload modules.
  const worker = new Worker(SOURCE, {
    eval: true,
    execArgv: [],
    env: {},
    resourceLimits: { maxYoungGenerationSizeMb: 1 },
  });
  // `answers` reports errors until it ends. A later one must not end the process.
  worker.on('error', () => {});
  const answers = on(worker, 'message');
  try {
    const count = Math.ceil(length / CHUNK_BYTES);
    for (let i = 0; i < count; i++) {
      if (i >= SLOTS) await answers.next();
      const chunk = new Uint8Array(memory, (i % SLOTS) * CHUNK_BYTES, Math.min(CHUNK_BYTES, length - i * CHUNK_BYTES));
      worker.postMessage(chunk.subarray(0, await file.read(chunk, i * CHUNK_BYTES)));
      onBytes(chunk.length);
    }
    worker.postMessage(null);
    for (let i = 0; i < Math.min(count, SLOTS); i++) await answers.next();
    return (await answers.next()).value[0];
  } finally {
    await worker.terminate();
  }
}
