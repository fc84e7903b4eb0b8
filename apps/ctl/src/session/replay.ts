import { type DeepPartial, kv, rpc } from '@kontiki/proto';
import { fromLatin1, toLatin1 } from '@kontiki/std';
import { systemClock } from '@kontiki/std/node';
import type { History, KeyChange, KeyRange, Watched } from '@kontiki/transfer';
import { CallError, toCallError } from './call-error.js';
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
    watch: (range, first) => resumingWatch(session, range, first),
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
  for (const endpoint of endpoints) {
    const { body } = await get(endpointUrl(endpoint, tls !== undefined), '/version', tls?.(), { signal });
    if (body !== undefined) return (parseJson(body) as { readonly etcdserver?: string } | undefined)?.etcdserver;
  }
  return undefined;
}

/** A member that is behind, or has no quorum, sends its watches away. This one goes on at the next endpoint. */
async function* resumingWatch(session: Session, range: KeyRange, first: number): AsyncGenerator<Watched, void> {
  // The last revision that was passed on, and how many of its changes.
  let [revision, count] = [first, 0];
  for (let failures = 0; ; failures++) {
    let repeated = count;
    try {
      for await (const watched of watch(session, range, revision)) {
        const changes = watched.changes.slice(repeated);
        repeated -= watched.changes.length - changes.length;
        for (const change of changes) {
          [revision, count, failures] = [change.revision, change.revision === revision ? count + 1 : 1, 0];
        }
        yield { ...watched, changes };
      }
    } catch (error) {
      const isSentAway = error instanceof CallError && error.description.endsWith('use another member');
      if (!isSentAway || failures >= session.settings.endpoints.length) throw error;
    }
  }
}

async function* watch({ client }: Session, { from, end }: KeyRange, first: number): AsyncGenerator<Watched, void> {
  const stream = await client.stream(WATCH).catch((error: unknown) => Promise.reject(toCallError(error)));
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
    if (silentMs < SILENCE_MS) throw error instanceof CallError ? error : toCallError(error);
  } finally {
    timer.cancel();
    stream.cancel();
  }
  throw new CallError(SILENT);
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
