#!/usr/bin/env node
import { ProcessSignals } from '@kontiki/std/node';
import { processHost } from './process-host.js';
import { run } from './program.js';

const signals = new ProcessSignals();
signals.setDefaults();
const host = processHost(signals);
process.stdout.on('error', endWithoutOutput);
// Messages that nobody reads are no reason to end a backup or to give up a lock.
process.stderr.on('error', () => {});

const code = await run(host);
// The event comes later than this.
if (process.stdout.errored) endWithoutOutput(process.stdout.errored);
process.exit(code);

function endWithoutOutput(error: NodeJS.ErrnoException): never {
  // A reader such as `head` may have had enough.
  if (error.code === 'EPIPE') process.exit(0);
  process.stderr.write(`Error: cannot write the output: ${error.message}\n`);
  process.exit(1);
}
