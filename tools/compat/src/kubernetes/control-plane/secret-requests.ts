import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ApiClient } from './api-client.js';

export const SECRETS = '/api/v1/namespaces/default/secrets';
const REQUEST_PAUSE_MS = 100;

export interface ApiRequest {
  readonly startedMs: number;
  readonly endedMs: number;
  readonly error: string | undefined;
}

/** Creates Secrets and reads them back, without retries. */
export async function sendRequests(
  api: ApiClient,
  requests: ApiRequest[],
  created: string[],
  signal: AbortSignal,
): Promise<void> {
  const send = async (method: string, path: string, body?: object): Promise<boolean> => {
    const startedMs = performance.now();
    const error = await api.text(method, path, body).then(() => undefined, String);
    requests.push({ startedMs, endedMs: performance.now(), error });
    await sleep(REQUEST_PAUSE_MS);
    return error === undefined;
  };
  while (!signal.aborted) {
    const name = randomBytes(8).toString('hex');
    if (!(await send('POST', SECRETS, { metadata: { name } }))) continue;
    created.push(name);
    await send('GET', `${SECRETS}/${name}`);
  }
}

export function errorsOf(requests: readonly ApiRequest[]): readonly string[] {
  return requests.flatMap(({ error }) => error ?? []);
}

export function summarize(requests: readonly ApiRequest[]): string {
  const slowestMs = Math.round(Math.max(...requests.map(({ startedMs, endedMs }) => endedMs - startedMs)));
  const errors = errorsOf(requests);
  return [`${requests.length} requests, the slowest in ${slowestMs} ms, ${errors.length} failed`, ...errors].join('\n');
}
