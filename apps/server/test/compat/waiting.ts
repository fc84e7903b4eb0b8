import { setTimeout as sleep } from 'node:timers/promises';
import type { Exit, ServerProcess } from '@kontiki-tools/harness';

/** The end of a process, which must come by itself. @throws Error with the end of its log when it does not */
export async function ended(server: ServerProcess): Promise<Exit> {
  const late = sleep(20_000).then(() => Promise.reject(new Error(`it has not ended:\n${server.log()}`)));
  return Promise.race([server.exited, late]);
}
