import { Code, GatewayError } from '../api/gateway.js';
import { t } from '../i18n/index.js';
import type { JOBS } from './jobs.js';
import { decodeError, type JobMessage } from './messages.js';

type Jobs = typeof JOBS;
export type JobName = keyof Jobs;
export type JobInput<Name extends JobName> = Parameters<Jobs[Name]>[0];
export type JobResult<Name extends JobName> = Awaited<ReturnType<Jobs[Name]>>;

export interface JobOptions<Name extends JobName> {
  /** Ends the job at once. */
  readonly signal?: AbortSignal | undefined;
  readonly onPart?: Parameters<Jobs[Name]>[1];
}

/** Is kept for the next job. Each job has a worker to itself, so a long one delays no other and can be ended. */
let idle: Worker | undefined;

/** Runs a job outside the page's thread. @throws its error, or the reason of the signal */
export function runJob<Name extends JobName>(
  name: Name,
  input: JobInput<Name>,
  { signal, onPart }: JobOptions<Name> = {},
): Promise<JobResult<Name>> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const worker = idle ?? new Worker(new URL(WORKER_FILE, import.meta.url), { type: 'module' });
    idle = undefined;
    const end = (isKept: boolean): void => {
      signal?.removeEventListener('abort', abort);
      worker.onmessage = worker.onerror = null;
      if (isKept && idle === undefined) idle = worker;
      else worker.terminate();
    };
    const abort = (): void => {
      end(false);
      reject(signal!.reason);
    };
    signal?.addEventListener('abort', abort);
    worker.onerror = () => {
      end(false);
      reject(new GatewayError(Code.Unavailable, t('error.worker')));
    };
    worker.onmessage = ({ data }: MessageEvent<JobMessage>) => {
      if ('part' in data) return onPart?.(data.part as never);
      // A worker remembers a library that it could not load.
      end('result' in data);
      if ('result' in data) resolve(data.result as JobResult<Name>);
      else reject(decodeError(data.error));
    };
    worker.postMessage([name, input]);
  });
}
