import { RpcError } from '@kontiki/daemon/grpc';
import { type HttpHandler, type HttpRequest, onlyGet } from '@kontiki/daemon/http';
import type { Method } from '@kontiki/grpc';
import { prefix as below, fromEtcd, type Key, type MvccStore, type VisitKey } from '@kontiki/mvcc';
import { folderOf } from '@kontiki/mvcc/internal';
import { errors, rpc } from '@kontiki/proto';
import { type Clock, fromLatin1, Semaphore, toLatin1 } from '@kontiki/std';
import { metadataOf } from '../gateway/metadata.js';
import type { RangeScheduler } from '../reads/range-scheduler.js';
import { toRpcError } from '../rpc/calls/errors.js';
import { InProcessUnaryCall } from '../rpc/calls/in-process-call.js';
import { addDetails, type KeyPage } from './key-details.js';
import { jsonResponse } from './response.js';
import { createTextFilter } from './text-filter.js';

export interface ConsoleKeysPorts {
  /** The methods of the gRPC server by path. */
  readonly methods: ReadonlyMap<string, Method>;
  readonly store: Pick<MvccStore, 'scan'>;
  /** Clients take turns with these reads and all others. */
  readonly scheduler: Pick<RangeScheduler, 'run'>;
  readonly clock: Pick<Clock, 'monotonic'>;
}

/** A response ends at the first of these limits, and says where the next one begins. */
const MAX_ENTRIES = 500;
const MAX_BYTES = 1024 * 1024;
const MAX_MS = 200;
/** Keys between two checks of the time. */
const STRIDE = 64;

/** So many pages with details are read at a time. Each holds a value. */
const MAX_DETAILED_PAGES = 2;

/** The parameters of the URL. Keys and texts are in base64 there. */
interface KeysQuery {
  readonly prefix: Key;
  /** The first key to look at: the `next` of the previous response. */
  readonly from: Key;
  /** The first key that is not looked at; `\0` if there is none. */
  readonly end: Key;
  /** Ends the names of folders. Empty: there are none. */
  readonly separator: string;
  /** Only keys that contain each word of this text. */
  readonly find: string;
  /** `values=true`: a word may also be in the value. */
  readonly inValues: boolean;
  /** 0: the current one. */
  readonly revision: number;
  /** Whether the state of this member is enough. */
  readonly serializable: boolean;
  /** `counts=true`: folders have the number of their keys. */
  readonly hasCounts: boolean;
  /** `details=true`: keys have their size, revision and lease, and the beginning of their value. */
  readonly hasDetails: boolean;
}

/**
 * `/console/keys.json`: the keys that begin with a prefix, as folders and keys, or those that contain a text. So a page
 * that shows a few of a million keys does not have to read all of them.
 */
export function consoleKeysHandler(ports: ConsoleKeysPorts): HttpHandler {
  const detailed = new Semaphore(MAX_DETAILED_PAGES);
  return onlyGet(async (request) => {
    try {
      const query = parseQuery(request.query);
      const range = { key: fromLatin1(query.from || '\0'), rangeEnd: fromLatin1(query.end) };
      await countRange(ports.methods, request, { ...range, ...query });
      const read = (): Promise<string> => readPage(ports, request, query, range);
      return jsonResponse(200, await (query.hasDetails ? detailed.run(read) : read()));
    } catch (error) {
      const { code, message } = toRpcError(error);
      return jsonResponse(errors.httpStatus(code), JSON.stringify({ code, message }));
    }
  });
}

/**
 * Counts a range on behalf of the client. So it needs the same permission as any other read of these keys, waits for the
 * same writes, and is in the same logs.
 * @throws RpcError
 */
function countRange(
  methods: ConsoleKeysPorts['methods'],
  { headers, peer }: HttpRequest,
  { key, rangeEnd, revision, serializable }: Pick<rpc.RangeRequest, 'key' | 'rangeEnd' | 'revision' | 'serializable'>,
): Promise<void> {
  const { path } = rpc.KVDefinition.methods.range;
  const request = rpc.RangeRequest.fromPartial({ key, rangeEnd, revision, serializable, countOnly: true });
  const metadata = new Map(metadataOf(headers));
  // Otherwise the call would wait for one.
  if (!serializable) metadata.set('hasleader', 'true');
  const call = { path, peer, metadata, deadlineMs: Number.POSITIVE_INFINITY };
  return new Promise((resolve, reject) => {
    const method = methods.get(path) as Extract<Method, { kind: 'unary' }>;
    method.handle(
      new InProcessUnaryCall(call, rpc.RangeRequest.encode(request).finish(), (outcome) => {
        if (outcome instanceof Uint8Array) resolve();
        else reject(new RpcError(outcome.code, outcome.details));
      }),
    );
  });
}

/** @returns the page as JSON */
async function readPage(
  { store, scheduler, clock }: ConsoleKeysPorts,
  { peer, signal }: HttpRequest,
  query: KeysQuery,
  { key, rangeEnd }: Pick<rpc.RangeRequest, 'key' | 'rangeEnd'>,
): Promise<string> {
  const page: KeyPage = { entries: [], searched: 0 };
  const { find, inValues } = query;
  const contains = createTextFilter(find);
  const accepts = (name: Key, value: () => Uint8Array): boolean =>
    find === '' || contains(name, inValues ? () => toLatin1(value()) : undefined);
  let bytes = 0;
  let endMs = 0;
  const isFull = (): boolean => {
    if (page.searched === 0) endMs = clock.monotonic() + MAX_MS;
    if (page.entries.length >= MAX_ENTRIES || bytes >= MAX_BYTES) return true;
    return (inValues || page.searched % STRIDE === 0) && clock.monotonic() >= endMs;
  };
  const visit: VisitKey = (name, value) => {
    if (isFull()) {
      page.next = name;
      return false;
    }
    page.searched++;
    if (!accepts(name, value)) return true;
    const folder = folderOf(name, query.prefix, query.separator);
    page.entries.push(folder === undefined ? { key: name } : { folder });
    bytes += (folder ?? name).length;
    return folder === undefined || (below(folder).end ?? false);
  };
  const options = { revision: query.revision };
  const range = fromEtcd(key, rangeEnd);
  return scheduler.run(peer, async (pause) => {
    await store.scan.keys(range, visit, options, signal, pause);
    const json = toJson(
      await addDetails(page, range, query, (reads, take) => store.scan.ranges(reads, take, options, signal, pause)),
    );
    // Writes go first again, before it is sent.
    await pause();
    return json;
  });
}

/** @throws RpcError `InvalidArgument` */
function parseQuery(query: URLSearchParams): KeysQuery {
  const invalid = (name: string): RpcError => new RpcError(errors.GrpcCode.InvalidArgument, `invalid ${name}`);
  const bytesOf = (name: string): string => {
    const text = query.get(name) ?? '';
    const bytes = Buffer.from(text, 'base64');
    if (bytes.toString('base64').replace(/=+$/, '') !== text.replace(/=+$/, '')) throw invalid(name);
    return toLatin1(bytes);
  };
  const revision = query.get('revision') ?? '0';
  if (!/^\d{1,15}$/.test(revision)) throw invalid('revision');
  const prefix = bytesOf('prefix');
  const end = bytesOf('end');
  const last = below(prefix).end;
  return {
    prefix,
    end: end !== '' && (last === null || end < last) ? end : (last ?? '\0'),
    from: bytesOf('from') || prefix,
    separator: bytesOf('separator'),
    find: bytesOf('find'),
    inValues: query.get('values') === 'true',
    revision: Number(revision),
    serializable: query.get('serializable') === 'true',
    hasCounts: query.get('counts') === 'true',
    hasDetails: query.get('details') === 'true',
  };
}

/** With all bytes in base64. */
function toJson({ entries, searched, next }: KeyPage): string {
  const base64 = (bytes: string | undefined): string | undefined => bytes && btoa(bytes);
  const encoded = entries.map((entry) => {
    if ('folder' in entry) return { folder: btoa(entry.folder), count: entry.count };
    const { key, size, modRevision, lease, start } = entry;
    return { key: btoa(key), size, modRevision, lease, start: base64(start) };
  });
  return JSON.stringify({ entries: encoded, searched, next: base64(next) });
}
