import { existsSync, readFileSync } from 'node:fs';
import { sha256 } from '@kontiki/datadir';
import type { ReadView } from '@kontiki/mvcc/files';
import type { Clock, Timer } from '@kontiki/std';
import { nodeFileSystem } from '@kontiki/std/node';
import { type SnapshotStream, streamSnapshot } from './snapshot-stream.js';
import { SnapshotWorker } from './snapshot-worker.js';

/** Part of the build output; it does not exist when the sources run directly. */
const PROGRAM = new URL('./snapshot-worker-main.cjs', import.meta.url);
/** Maximum number of workers. Each uses about 20 MB. */
const MAX_WORKERS = 4;
/** Idle workers are kept this long, because the next snapshot starts faster in them. */
const IDLE_MS = 60_000;

/** Read at the first start in this process: the installed files may be replaced before a snapshot, or before a member rejoins. */
let installed: { readonly program: string | undefined } | undefined;

/** Generates snapshots in worker threads, or in this thread if all workers are busy. */
export function createSnapshotBuilder(clock: Clock): (view: ReadView) => Promise<SnapshotStream> {
  installed ??= { program: existsSync(PROGRAM) ? readFileSync(PROGRAM, 'utf8') : undefined };
  const { program } = installed;
  let left = MAX_WORKERS;
  const idle = new Map<SnapshotWorker, Timer>();
  const end = async (thread: SnapshotWorker): Promise<void> => {
    left++;
    await thread.end();
  };
  const rest = (thread: SnapshotWorker): void => {
    const timer = clock.after(IDLE_MS, () => {
      idle.delete(thread);
      void end(thread);
    });
    idle.set(thread, timer);
  };
  const take = (): SnapshotWorker | undefined => {
    const [first] = idle;
    if (first !== undefined) {
      const [thread, timer] = first;
      timer.cancel();
      idle.delete(thread);
      return thread;
    }
    if (program === undefined || left === 0) return undefined;
    left--;
    return new SnapshotWorker(program);
  };
  return async (view) => {
    const thread = take();
    if (thread === undefined) return streamSnapshot(nodeFileSystem, view, sha256());
    try {
      const stream = await thread.stream(view);
      return { ...stream, release: async () => (thread.isIdle ? rest(thread) : end(thread)) };
    } catch (error) {
      await end(thread);
      throw error;
    }
  };
}
