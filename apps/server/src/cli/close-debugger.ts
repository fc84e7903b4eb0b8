import { close, url } from 'node:inspector';
import { setImmediate as nextIteration } from 'node:timers/promises';

const INSPECT_OPTION = /--inspect(-brk|-wait)?(=|\s|$)/;

/** Closes Node's inspector if SIGUSR1 opened it while this program was loading. With an `--inspect` option it stays open. */
export async function closeDebugger(): Promise<void> {
  // Node handles a signal that arrived earlier before the next iteration of the event loop.
  await nextIteration();
  const isRequested = INSPECT_OPTION.test([...process.execArgv, process.env['NODE_OPTIONS']].join(' '));
  if (!isRequested && url() !== undefined) close();
}
