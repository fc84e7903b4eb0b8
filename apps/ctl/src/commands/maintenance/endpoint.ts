import { rpc } from '@kontiki/proto';
import { formatDuration } from '@kontiki/std';
import type { Invocation, Run } from '../../command-line/command.js';
import { toBytes } from '../../formats/text.js';
import type { EndpointHealth, EndpointResponse } from '../../printers/results.js';
import { Exit, ExitCode } from '../../process/exit.js';
import type { Host } from '../../process/host.js';
import { failedWith } from '../../session/error-kinds.js';
import type { Session } from '../../session/session.js';
import { type Prepared, prepare } from '../with-session.js';
import { alarms } from './alarm.js';
import { askedEndpoints, openEndpoint } from './endpoints.js';

const ALARM_NAMES = ['UNKNOWN', 'NOSPACE', 'CORRUPT'];

/** All at once: one that does not answer must not hold up the others. In the order in which they are done. */
export const health: Run = async (invocation) => {
  const prepared = await prepare(invocation);
  const results: EndpointHealth[] = [];
  const endpoints = await askedEndpoints(invocation, prepared);
  await Promise.all(endpoints.map(async (each) => results.push(await checkHealth(each, prepared, invocation.host))));
  prepared.print.show('endpointHealth', results);
  if (results.some(({ error }) => error !== '')) throw new Exit(ExitCode.Error, 'unhealthy cluster');
};

export const status: Run = async (invocation) => {
  const { print, results, failure } = await askEach(invocation, 'status', (session, timeoutMs) =>
    session.call(rpc.MaintenanceDefinition.methods.status, {}, { timeoutMs }),
  );
  print.show('endpointStatus', results);
  if (failure !== undefined) throw new Exit(ExitCode.Error);
};

export const hashKv: Run = async (invocation) => {
  const request = { revision: Math.max(invocation.flags.number('rev'), 0) };
  const { print, results, failure } = await askEach(invocation, 'hash', (session, timeoutMs) =>
    session.call(rpc.MaintenanceDefinition.methods.hashKV, request, { timeoutMs }),
  );
  print.show('endpointHashKv', results);
  if (failure !== undefined) throw new Exit(ExitCode.Error, failure.message, { cause: failure });
};

/** Whether a member can commit, and has no alarm. */
async function checkHealth(endpoint: string, prepared: Prepared, { now }: Host): Promise<EndpointHealth> {
  const { timeoutMs } = prepared.limited;
  try {
    await using session = await openEndpoint(prepared, endpoint);
    const startedMs = now();
    const error = await session.call(rpc.KVDefinition.methods.range, { key: toBytes('health') }, { timeoutMs }).then(
      () => undefined,
      (reason: Error) => reason,
    );
    const took = formatDuration(now() - startedMs);
    // A denied permission is the response of a member that can commit.
    const isServing = error === undefined || failedWith(error, 'PermissionDenied');
    const problem = isServing ? await alarmProblem(session, timeoutMs - (now() - startedMs)) : error.message;
    return { endpoint, isHealthy: problem === '', took, error: problem };
  } catch (error) {
    return { endpoint, isHealthy: false, took: '', error: (error as Error).message };
  }
}

async function alarmProblem(session: Session, timeoutMs: number): Promise<string> {
  try {
    const active = (await alarms(session, timeoutMs)).alarms;
    const names = active.map(({ alarm }) => `${ALARM_NAMES[alarm] ?? 'UNKNOWN'} `).join('');
    return active.length === 0 ? '' : `Active Alarm(s): ${names}`;
  } catch {
    return 'Unable to fetch the alarm list';
  }
}

/** Asks one endpoint after the other. `failure`: the error of the last one that failed. */
async function askEach<Response>(
  invocation: Invocation,
  what: string,
  ask: (session: Session, timeoutMs: number) => Promise<Response>,
): Promise<
  Prepared & { readonly results: readonly EndpointResponse<Response>[]; readonly failure: Error | undefined }
> {
  const prepared = await prepare(invocation);
  const results: EndpointResponse<Response>[] = [];
  let failure: Error | undefined;
  for (const endpoint of await askedEndpoints(invocation, prepared)) {
    await using session = await openEndpoint(prepared, endpoint);
    try {
      results.push({ endpoint, response: await ask(session, prepared.limited.timeoutMs) });
    } catch (error) {
      failure = error as Error;
      invocation.host.stderr.write(`Failed to get the ${what} of endpoint ${endpoint} (${failure.message})\n`);
    }
  }
  return { ...prepared, results, failure };
}
