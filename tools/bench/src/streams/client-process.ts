import { FanOutJob } from './fan-out-job.js';
import type { Job, Order, Ran } from './job.js';
import { WatchJob } from './watch-job.js';

/** The messages to this process: first a job, then the duration of each run. */
export type Said = { readonly order: Order } | { readonly seconds: number };
/** The result of each run. */
export type Answer = { readonly ran?: Ran } | { readonly error: string };

let job: Job | undefined;

process.on('message', (said: Said) => {
  answerTo(said).then(
    (answer) => process.send!(answer),
    (error: unknown) => process.send!({ error: error instanceof Error ? error.message : String(error) }),
  );
});
process.on('disconnect', () => process.exit());

async function answerTo(said: Said): Promise<Answer> {
  if ('seconds' in said) return { ran: await job!.run(said.seconds) };
  job = jobOf(said.order);
  await job.open();
  return {};
}

function jobOf(order: Order): Job {
  switch (order.kind) {
    case 'watch':
      return new WatchJob(order.options);
    case 'fan-out':
      return new FanOutJob(order.options);
  }
}
