import { ProcessSignals } from '@kontiki/std/node';
import { processHost } from './process/process-host.js';
import { run } from './program.js';

let endsWithOutput = false;

/** Runs the command of this process, and exits with its code. */
export async function runProcess(): Promise<never> {
  const signals = new ProcessSignals();
  signals.setDefaults();
  const host = processHost(signals);
  process.stdout.on('error', onOutputError);
  // Messages that nobody reads are no reason to end a backup or to give up a lock.
  process.stderr.on('error', () => {});

  const code = await run(host, (command) => {
    endsWithOutput = command.endsWithOutput === true;
  });
  // The event comes later than this.
  if (process.stdout.errored) onOutputError(process.stdout.errored);
  process.exit(code);
}

function onOutputError(error: NodeJS.ErrnoException): void {
  // A reader such as `head` may have had enough.
  if (error.code === 'EPIPE') {
    if (endsWithOutput) process.exit(0);
    return;
  }
  process.stderr.write(`Error: cannot write the output: ${error.message}\n`);
  process.exit(1);
}
