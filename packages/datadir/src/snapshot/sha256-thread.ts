import { on } from 'node:events';
import { type FileHandle, open } from 'node:fs/promises';
import { Worker } from 'node:worker_threads';
import type { File } from '@kontiki/std';

const CHUNK_BYTES = 512 << 10;
/** The thread reads so much for one message, if it can read the file itself. */
const RANGE_BYTES = 4 << 20;
/** Messages that are sent ahead, so that the thread has work while the caller's thread is busy. */
const SLOTS = 4;

/**
 * Hashes a chunk, or a range of a file that it reads through the chunk, and then answers. Answers `null` with the digest.
 * It is text, so that bundles need no other file.
 */
const SOURCE = `
  const { parentPort } = process.getBuiltinModule('node:worker_threads');
  const { readSync } = process.getBuiltinModule('node:fs');
  const hash = process.getBuiltinModule('node:crypto').createHash('sha256');
  function add({ chunk, fd, start, end }) {
    if (fd === undefined) return void hash.update(chunk);
    for (let at = start, bytes = 1; at < end && bytes > 0; at += bytes) {
      bytes = readSync(fd, chunk, 0, Math.min(chunk.length, end - at), at);
      hash.update(chunk.subarray(0, bytes));
    }
  }
  parentPort.on('message', (part) => parentPort.postMessage(part === null ? hash.digest() : add(part)));
`;

/**
 * Computes the SHA-256 of the first bytes of a file in another thread.
 * @param onBytes  called for each part; may throw to abort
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
  const handle = await openAgain(file);
  try {
    const partBytes = handle === undefined ? CHUNK_BYTES : RANGE_BYTES;
    const count = Math.ceil(length / partBytes);
    for (let i = 0; i < count; i++) {
      if (i >= SLOTS) await answers.next();
      const [start, end] = [i * partBytes, Math.min((i + 1) * partBytes, length)];
      if (handle === undefined) {
        const chunk = new Uint8Array(memory, (i % SLOTS) * CHUNK_BYTES, end - start);
        worker.postMessage({ chunk: chunk.subarray(0, await file.read(chunk, start)) });
      } else worker.postMessage({ chunk: new Uint8Array(memory, 0, CHUNK_BYTES), fd: handle.fd, start, end });
      onBytes(end - start);
    }
    worker.postMessage(null);
    for (let i = 0; i < Math.min(count, SLOTS); i++) await answers.next();
    return (await answers.next()).value![0];
  } finally {
    await worker.terminate();
    await handle?.close();
  }
}

/** @returns undefined unless the path of the file still leads to it. A temporary file has no name, for example */
async function openAgain(file: File): Promise<FileHandle | undefined> {
  let handle: FileHandle | undefined;
  try {
    const identity = await file.identity?.();
    if (identity === undefined) return undefined;
    handle = await open(file.path, 'r');
    const { dev, ino } = await handle.stat({ bigint: true });
    if (dev === identity.device && ino === identity.inode) return handle;
  } catch {
    // The caller reads through `file` then, which reports any error that matters.
  }
  await handle?.close().catch(() => {});
  return undefined;
}
