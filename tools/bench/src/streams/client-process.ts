import type { Ran, WatchOptions } from './job.js';
import { WatchJob } from './watch-job.js';

/** The messages to this process: first the options of the job, then the duration of each run. */
export type Said = { readonly options: WatchOptions } | { readonly seconds: number };
/** The result of each run. */
export type Answer = { readonly ran?: Ran } | { readonly error: string };

let job: WatchJob | undefined;

process.on('message', (said: Said) => {
  answerTo(said).then(
    (answer) => process.send!(answer),
    (error: unknown) => process.send!({ error: error instanceof Error ? error.message : String(error) }),
  );
});
process.on('disconnect', () => process.exit());

async function answerTo(said: Said): Promise<Answer> {
  if ('seconds' in said) return { ran: await job!.run(said.seconds) };
  job = new WatchJob(said.options);
  await job.open();
  return {};
}
