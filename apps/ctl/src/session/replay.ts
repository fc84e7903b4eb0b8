import type { MessageStream } from '@kontiki/client';
import { type DeepPartial, errors, kv, rpc } from '@kontiki/proto';
import { fromLatin1, toLatin1 } from '@kontiki/std';
import { systemClock } from '@kontiki/std/node';
import type { History, KeyChange, KeyRange, Watched } from '@kontiki/transfer';
import { CallError } from './call-error.js';
import { endpointUrl } from './endpoint-url.js';
import { get, parseJson } from './http.js';
import type { Session } from './session.js';
import { decodeInBatches } from './watch-batches.js';

const { path: WATCH } = rpc.WatchDefinition.methods.watch;
/** A server ignores a request for progress while a watcher is behind. */
const ASK_MS = 20;
const SILENCE_MS = 30_000;
const SILENT =
  'the cluster does not tell which keys have changed: try again, with a member instead of a proxy in --endpoints';
/** Of a value, so much is kept for a list of changes. It is more than is printed, because a later field may mark a secret. */
const START_BYTES = 1024;

/** Releases of etcd before 3.4.31 and 3.5.13 may answer a request for progress before they have sent all events. */
const EARLY_PROGRESS = /^3\.([0-3]\.|4\.([12]?\d|30)\b|5\.(\d|1[0-2])\b)/;

/** The history of a session's cluster. Its methods throw CallError. */
export function historyOf(session: Session, limited: { readonly timeoutMs: number }): History {
  let version: Promise<string | undefined> | undefined;
  return {
    watch: (range, first) => resumingWatch(session, range, first, limited),
    async hasExactProgress() {
      version ??= readVersion(session, limited);
      return !EARLY_PROGRESS.test((await version) ?? '3.0.0');
    },
  };
}

async function readVersion(session: Session, limited: { readonly timeoutMs: number }): Promise<string | undefined> {
  const status = await session.call(rpc.MaintenanceDefinition.methods.status, {}, limited).catch(() => undefined);
  if (status !== undefined) return status.version;
  // Older releases of etcd tell their status to root only.
  const { endpoints, tls } = session.settings;
  const signal = AbortSignal.timeout(limited.timeoutMs);
  const ask = async (endpoint: string): Promise<string | undefined> => {
    const { body } = await get(endpointUrl(endpoint, tls !== undefined), '/version', tls?.(), { signal });
    if (body === undefined) throw new Error('no response');
    return (parseJson(body) as { readonly etcdserver?: string } | undefined)?.etcdserver;
  };
  return Promise.any(endpoints.map(ask)).catch(() => undefined);
}

/** If an endpoint fails, the watch continues at another one, after the last change that it has passed on. */
function resumingWatch(
  session: Session,
  range: KeyRange,
  first: number,
  { timeoutMs }: { readonly timeoutMs: number },
): AsyncGenerator<Watched, void> {
  // The last revision that was passed on, and how many of its changes.
  let [revision, count] = [first, 0];
  async function* read(stream: MessageStream): AsyncGenerator<Watched, void> {
    let repeated = count;
    for await (const watched of watch(stream, range, revision)) {
      const changes = watched.changes.slice(repeated);
      repeated -= watched.changes.length - changes.length;
      for (const change of changes) [revision, count] = [change.revision, change.revision === revision ? count + 1 : 1];
      yield { ...watched, changes };
    }
  }
  return session.read({ path: WATCH, timeoutMs, read, isProgress: ({ changes }) => changes.length > 0 });
}

async function* watch(stream: MessageStream, { from, end }: KeyRange, first: number): AsyncGenerator<Watched, void> {
  const send = (request: DeepPartial<rpc.WatchRequest>): boolean =>
    stream.send(rpc.WatchRequest.encode(rpc.WatchRequest.create(request)).finish());
  const range = { key: fromLatin1(from), rangeEnd: fromLatin1(end) };
  const ask = (): boolean => send({ requestUnion: { $case: 'progressRequest', value: {} } });
  send({ requestUnion: { $case: 'createRequest', value: { ...range, startRevision: first } } });
  let silentMs = 0;
  // The time that a slow reader of the output takes is not the server's.
  let isReceiving = true;
  const timer = systemClock.every(ASK_MS, () => {
    if (!isReceiving) return;
    silentMs += ASK_MS;
    if (silentMs < SILENCE_MS) ask();
    else stream.cancel();
  });
  async function* parts(): AsyncGenerator<Uint8Array, void, undefined> {
    const receive =
      stream.receiveParts?.bind(stream) ??
      (async () => (await stream.receive())?.flatMap((message) => [message, new Uint8Array()]));
    for (let received = await receive(); received !== undefined; received = await receive()) yield* received;
  }
  try {
    for await (const { response, isEnd } of decodeInBatches(parts())) {
      const { header, created, canceled, cancelReason, compactRevision, events } = response;
      if (canceled && compactRevision === 0) throw new CallError(cancelReason);
      if (isEnd && (created || events.length > 0)) ask();
      if (events.length > 0) [silentMs, isReceiving] = [0, false];
      yield {
        changes: events.map((event) => changeOf(event.kv!, event.type === kv.Event_EventType.DELETE)),
        progress: isEnd && events.length === 0 && !created ? (header?.revision ?? 0) : 0,
        compacted: compactRevision,
      };
      isReceiving = true;
    }
  } catch (error) {
    if (silentMs < SILENCE_MS) throw error;
  } finally {
    timer.cancel();
  }
  // With this status, another endpoint is tried: an etcd member without a quorum is silent too.
  throw Object.assign(new CallError(SILENT), { grpcCode: errors.GrpcCode.Unavailable });
}

/** The result shares no memory with the response. */
export function changeOf({ key, value, modRevision, version }: kv.KeyValue, isDeleted = false): KeyChange {
  return {
    key: toLatin1(key),
    revision: modRevision,
    kind: isDeleted ? 'deleted' : version === 1 ? 'created' : 'changed',
    size: value.length,
    start: toLatin1(value.subarray(0, START_BYTES)),
  };
}
