import { Session } from 'node:inspector';
import { setImmediate as nextIteration } from 'node:timers/promises';
import { getHeapSpaceStatistics, setFlagsFromString } from 'node:v8';
import { systemClock } from '@kontiki/std/node';
import type { V8ModePorts } from './v8-mode.js';

/** Those of this process. */
export const processPorts: V8ModePorts = {
  clock: systemClock,
  setFlag: setFlagsFromString,
  heapBytes: (): number =>
    getHeapSpaceStatistics().reduce(
      (sum, space) => sum + (space.space_name.startsWith('new') ? 0 : space.space_used_size),
      0,
    ),
  cpuMs(): number {
    const { user, system } = process.cpuUsage();
    return (user + system) / 1000;
  },
  /** `gc()` would keep the free pages. The session is inside of the process, and opens no port. */
  async releaseMemory(): Promise<void> {
    const session = new Session();
    try {
      session.connect();
    } catch {
      // Node's permission model forbids it. V8 releases the memory later.
      return;
    }
    // Most of the bytecode has run once, for the start. V8 would keep it for five more collections, which an idle process does not have.
    setFlagsFromString('--stress-flush-code');
    await new Promise((resolve) => session.post('HeapProfiler.collectGarbage', resolve));
    setFlagsFromString('--no-stress-flush-code');
    // Disconnecting within the callback would be a deadlock.
    await nextIteration();
    session.disconnect();
  },
};
