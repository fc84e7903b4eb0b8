import { existsSync, readFileSync } from 'node:fs';
import { sha256 } from '@kontiki/datadir';
import type { ReadView } from '@kontiki/mvcc/files';
import type { Clock, Timer } from '@kontiki/std';
import { nodeFileSystem } from '@kontiki/std/node';
import { type SnapshotStream, type SpareMemory, streamSnapshot } from './snapshot-stream.js';
import { SnapshotWorker } from './snapshot-worker.js';

/** Part of the build output; it does not exist when the sources run directly. */
const PROGRAM = new URL('./snapshot-worker-main.cjs', import.meta.url);
const MAX_WORKERS = 4;
/** What one worker takes, with its garbage. */
const WORKER_BYTES = 32 * 2 ** 20;
/** Idle workers are kept this long while memory is spare, because the next snapshot starts faster in them. */
const IDLE_MS = 60_000;
const IDLE_CHECK_MS = 100;

type Thread = Pick<SnapshotWorker, 'isIdle' | 'stream' | 'end'>;

/** Read at the first start in this process: the installed files may be replaced before a snapshot, or before a member rejoins. */
let installed: { readonly program: string | undefined } | undefined;

function installedThreads(): () => Thread | undefined {
  installed ??= { program: existsSync(PROGRAM) ? readFileSync(PROGRAM, 'utf8') : undefined };
  const { program } = installed;
  return () => (program === undefined ? undefined : new SnapshotWorker(program));
}

/** Generates snapshots in worker threads, or in this thread if all workers are busy or there is no memory for another. */
export function createSnapshotBuilder(
  clock: Clock,
  startThread: () => Thread | undefined = installedThreads(),
): (view: ReadView, memory?: SpareMemory) => Promise<SnapshotStream> {
  let workers = 0;
  const idle = new Map<Thread, Timer>();
  const end = async (thread: Thread): Promise<void> => {
    workers--;
    await thread.end();
  };
  const rest = (thread: Thread, isShort: () => boolean): void => {
    const untilMs = clock.monotonic() + IDLE_MS;
    const timer = clock.every(IDLE_CHECK_MS, () => {
      if (!isShort() && clock.monotonic() < untilMs) return;
      timer.cancel();
      idle.delete(thread);
      void end(thread);
    });
    idle.set(thread, timer);
  };
  const take = (processSpareBytes: number): Thread | undefined => {
    const [first] = idle;
    if (first !== undefined) {
      const [thread, timer] = first;
      timer.cancel();
      idle.delete(thread);
      return thread;
    }
    // Workers that have just started are not measured yet.
    if (workers === MAX_WORKERS || processSpareBytes < (workers + 1) * WORKER_BYTES) return undefined;
    const thread = startThread();
    if (thread !== undefined) workers++;
    return thread;
  };
  return async (view, memory = { poll: () => ({ processSpareBytes: Number.POSITIVE_INFINITY }) }) => {
    const thread = take(memory.poll().processSpareBytes);
    if (thread === undefined) return streamSnapshot(nodeFileSystem, view, sha256());
    const isShort = (): boolean => memory.poll().processSpareBytes < 0;
    try {
      const stream = await thread.stream(view);
      return { ...stream, release: async () => (thread.isIdle && !isShort() ? rest(thread, isShort) : end(thread)) };
    } catch (error) {
      await end(thread);
      throw error;
    }
  };
}
