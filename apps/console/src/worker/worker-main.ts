/* The entry point of the worker. It gets one job at a time. */
import { JOBS } from './jobs.js';
import { encodeError, type JobMessage } from './messages.js';

const send = (message: JobMessage): void => postMessage(message);

addEventListener('message', async ({ data: [name, input] }: MessageEvent<[keyof typeof JOBS, never]>) => {
  try {
    send({ result: await JOBS[name](input, (part) => send({ part })) });
  } catch (error) {
    send({ error: encodeError(error as Error) });
  }
});
