import type { Exit, ServerProcess } from '@kontiki-tools/harness';

export function wait(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

/** For all questions together: one to a member that hangs may take long by itself. */
const MOST_MS = 120_000;

/** Asks until it holds, a tenth of a second apart. @throws Error when it does not for too long */
export async function until(holds: () => Promise<boolean>): Promise<void> {
  const startedMs = performance.now();
  for (let attempt = 0; !(await holds()); attempt++) {
    if (attempt > 150 || performance.now() - startedMs > MOST_MS) throw new Error('it does not come about');
    await wait(100);
  }
}

/** The end of a process, which must come by itself. @throws Error with the end of its log when it does not */
export async function ended(server: ServerProcess): Promise<Exit> {
  const late = wait(20_000).then(() => Promise.reject(new Error(`it has not ended:\n${server.log()}`)));
  return Promise.race([server.exited, late]);
}
