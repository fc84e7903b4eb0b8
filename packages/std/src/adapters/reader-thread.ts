/*
 * Makes many small reads in one worker thread. A read through libuv's pool costs the main thread about ten times as much
 * as the system call itself.
 */
import { Worker } from 'node:worker_threads';
import { Deferred } from '../concurrency/deferred.js';

/** A string, so that it needs no file of its own in a bundle. */
const PROGRAM = `
const { readSync } = process.getBuiltinModule('node:fs');
const { parentPort } = process.getBuiltinModule('node:worker_threads');
parentPort.on('message', (jobs) => {
  try {
    for (const { fd, buffer, ranges } of jobs) {
      for (let i = 0, at = 0; i < ranges.length; i += 2) {
        for (let position = ranges[i], end = at + ranges[i + 1]; at < end; ) {
          const read = readSync(fd, buffer, at, end - at, position);
          if (read === 0) buffer.fill(0, at, end);
          at = read === 0 ? end : at + read;
          position += read;
        }
      }
    }
    parentPort.postMessage(true);
  } catch {
    parentPort.postMessage(false);
  }
});`;

/** Fewer reads than this are not worth the thread's memory. */
const MIN_READS = 16;
/** Fewer than this are not worth a message to a thread that is running and has nothing to do. */
const MIN_READS_IF_IDLE = 4;
/** The thread ends after this time without work. */
const IDLE_MS = 30_000;

export interface ReadJob {
  readonly fd: number;
  /** Of a `SharedArrayBuffer`. */
  readonly buffer: Uint8Array;
  /** See `File.readRanges`. */
  readonly ranges: readonly number[];
}

interface Thread {
  readonly worker: Worker;
  /** One for each message that it has not answered, oldest first. */
  readonly replies: Deferred<boolean>[];
  readonly idleTimer: NodeJS.Timeout;
}

let thread: Thread | undefined;
let hasFailed = false;
let batch: { readonly jobs: ReadJob[]; readonly isRead: Promise<boolean> } | undefined;

/**
 * The jobs of one piece of synchronous code share a message.
 * @returns false if the caller must read by itself: there are few reads, one has failed, or threads are not available
 */
export function readInThread(job: ReadJob): Promise<boolean> {
  batch ??= { jobs: [], isRead: Promise.resolve().then(sendBatch) };
  batch.jobs.push(job);
  return batch.isRead;
}

function sendBatch(): Promise<boolean> | boolean {
  const { jobs } = batch!;
  batch = undefined;
  const minReads = thread?.replies.length === 0 ? MIN_READS_IF_IDLE : MIN_READS;
  if (hasFailed || jobs.reduce((sum, { ranges }) => sum + ranges.length / 2, 0) < minReads) return false;
  try {
    thread ??= startThread();
  } catch {
    // Node's permission model can forbid threads.
    hasFailed = true;
    return false;
  }
  const reply = new Deferred<boolean>();
  thread.replies.push(reply);
  thread.worker.ref();
  thread.worker.postMessage(jobs);
  return reply.promise;
}

function startThread(): Thread {
  const worker = new Worker(PROGRAM, { eval: true, execArgv: [], resourceLimits: { maxYoungGenerationSizeMb: 1 } });
  const replies: Deferred<boolean>[] = [];
  const idleTimer = setTimeout(() => {
    if (replies.length > 0) return;
    thread = undefined;
    void worker.terminate();
  }, IDLE_MS).unref();
  worker.on('message', (isRead: boolean) => {
    replies.shift()?.resolve(isRead);
    idleTimer.refresh();
    if (replies.length === 0) worker.unref();
  });
  worker.on('error', () => {
    hasFailed = true;
    for (const reply of replies.splice(0)) reply.resolve(false);
  });
  return { worker, replies, idleTimer };
}
