/*
 * A process that runs the jobs of its parent, one after another. It is started as a bundle.
 */
import { setMaxListeners } from 'node:events';
import type { Job, WorldName } from './job.js';
import { runSeed, SCENARIOS } from './run-seed.js';

// Many calls of a workload wait for one signal.
setMaxListeners(0);
process.on('message', async (message: Job | { readonly labelsOf: WorldName }) => {
  if ('labelsOf' in message) return void process.send!(SCENARIOS[message.labelsOf].labels);
  // Faults cause many errors, and their stacks would take a fifth of the time.
  Error.stackTraceLimit = message.wantsNotes === true ? 20 : 0;
  process.send!(await runSeed(message));
});
process.on('disconnect', () => process.exit(0));
