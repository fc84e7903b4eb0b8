import { type ClientsPage, type ClientsReport, listClients } from '@kontiki/diagnosis';
import { kontiki, rpc } from '@kontiki/proto';
import { messagesOf } from '@kontiki/proto/internal';
import { toJson } from '@kontiki/proto/json';
import { Exit, ExitCode } from '../process/exit.js';
import { Log } from '../process/log.js';
import { CallError, toCallError } from './call-error.js';
import { failedWith } from './error-kinds.js';
import { Session } from './session.js';
import type { Settings } from './settings.js';

const { path, requestType } = kontiki.ClientsDefinition.methods.list;
/** The report names the members that do not answer, so nothing is logged. */
const SILENT = new Log({ write: () => {} });
const UNKNOWN_TO_SERVER = 'this server cannot list its clients: etcd lacks the call';

type Members = NonNullable<ClientsPage['members']>;

/**
 * Asks each member for its clients. The endpoints are asked first, because they may be the only way to a member, as
 * through a tunnel. The other members are asked at their client URLs.
 * @param timeoutMs  for each page
 * @throws Exit if no endpoint tells who the members are
 */
export async function readClients(
  settings: Settings,
  { key, limit, timeoutMs }: Pick<kontiki.ListClientsRequest, 'key' | 'limit'> & { readonly timeoutMs: number },
): Promise<{ readonly report: ClientsReport; readonly nowMs: number }> {
  const asked = new Map<string, Promise<ClientsPage[]>>();
  const askOnce = (url: string, key: string): Promise<ClientsPage[]> => {
    const name = `${key} ${url.replace(/^https?:\/\//, '')}`;
    const request = { key: Buffer.from(key, 'base64'), limit, memberID: 0n };
    return asked.getOrInsertComputed(name, () => readPages({ ...settings, endpoints: [url] }, request, timeoutMs));
  };
  const wanted = Buffer.from(key).toString('base64');
  const members = await firstOf(settings.endpoints.map((url) => askOnce(url, wanted))).then(
    ([page]) => page?.members ?? [],
    async (error: Error) => {
      const listed = error.message === UNKNOWN_TO_SERVER ? await memberList(settings, timeoutMs) : [];
      if (listed.length > 0) return listed;
      throw new Exit(ExitCode.Error, error.message, { cause: error.cause });
    },
  );
  const report = await listClients(members, wanted, async ({ ID, clientURLs = [] }, key) => {
    const ask = async (url: string): Promise<ClientsPage[]> => {
      const pages = await askOnce(url, key);
      if (pages[0]?.header.member_id !== ID) throw new Error(`another member answers at ${url}`);
      return pages;
    };
    if (clientURLs.length === 0) throw new Error('it has not started yet');
    return firstOf(settings.endpoints.map(ask)).catch(() => firstOf(clientURLs.map(ask)));
  });
  return { report, nowMs: Date.now() };
}

/** The first result, or the error of the first attempt. */
function firstOf<Result>(attempts: readonly Promise<Result>[]): Promise<Result> {
  return Promise.any(attempts).catch(({ errors }: AggregateError) => Promise.reject(errors[0]));
}

/** Empty if it cannot be read. A proxy lists itself, without an id. */
async function memberList(settings: Settings, timeoutMs: number): Promise<Members> {
  await using session = await Session.open(settings, SILENT);
  const listed = await session.call(rpc.ClusterDefinition.methods.memberList, {}, { timeoutMs }).catch(() => undefined);
  return (listed?.members ?? []).flatMap((member) => (member.ID === 0n ? [] : [{ ...member, ID: String(member.ID) }]));
}

/** @throws Error that says why the endpoint has not answered */
async function readPages(
  settings: Settings,
  request: kontiki.ListClientsRequest,
  timeoutMs: number,
): Promise<ClientsPage[]> {
  const silence = new AbortController();
  const timer = setTimeout(() => silence.abort(), Math.max(timeoutMs, 1));
  const pages: ClientsPage[] = [];
  try {
    await using session = await Session.open(settings, SILENT);
    const stream = await session.client.stream(path, { signal: silence.signal });
    stream.send(requestType.encode(request).finish());
    stream.end();
    for (let messages = await stream.receive(); messages !== undefined; messages = await stream.receive()) {
      for (const message of messages) pages.push(toJson(messagesOf(path).response, message) as unknown as ClientsPage);
      timer.refresh();
    }
    return pages;
  } catch (error) {
    const { cause } = error as Error;
    const failure = cause instanceof CallError ? cause : toCallError(error);
    if (failedWith(failure, 'unimplemented')) throw new Error(UNKNOWN_TO_SERVER);
    const reason = silence.signal.aborted ? 'timed out (--command-timeout)' : failure.description;
    // A request that was still waiting for its connection has only the cancellation as its obstacle.
    const obstacle = failure.obstacle === 'context canceled' ? undefined : failure.obstacle;
    throw new Error(obstacle ?? `${settings.endpoints[0]}: ${reason}`, { cause: failure });
  } finally {
    clearTimeout(timer);
  }
}
