import type { Identity } from '@kontiki/auth';
import { BinaryReader, etcdserver, internal, rpc } from '@kontiki/proto';
import { OperationView } from '@kontiki/proto/internal';
import type { Request } from '@kontiki/rules';
import { decodeNestedRequest } from '../encoding/nested-txn.js';
import { TolerantReader } from '../encoding/tolerant-reader.js';
import { isV2Request, translateV2Request } from './v2-request.js';

const EMPTY = internal.InternalRaftRequest.create();

/** Encodes a log entry: etcd's `InternalRaftRequest`. */
export function encodeRequest(request: Request): Uint8Array {
  // `fromPartial` takes five times as long: it looks for all thirty kinds of operations.
  return internal.InternalRaftRequest.encode({ ...EMPTY, ...request }).finish();
}

/** @param by  the authenticated caller */
export function headerOf(id: bigint, by: Identity | undefined): internal.RequestHeader {
  return { ID: id, username: by?.user ?? '', authRevision: by?.revision ?? 0 };
}

/**
 * Decodes a log entry. Requests of the v2 API, which members of etcd up to 3.5 propose, are translated if possible.
 * @throws Error if the bytes are not a request, which never happens for entries that Kontiki proposed
 */
export function decodeRequest(data: Uint8Array): Request {
  try {
    return decodeOperation(data) ?? decodeAny(data, new BinaryReader(data), internal.InternalRaftRequest.decode);
  } catch {
    // An etcd member has logged something that this server refuses from its own clients.
    return decodeAny(data, new TolerantReader(data), () => decodeNestedRequest(data));
  }
}

function decodeAny(
  data: Uint8Array,
  reader: BinaryReader,
  decodeV3: (reader: BinaryReader) => internal.InternalRaftRequest,
): Request {
  if (isV2Request(data)) {
    const v2 = etcdserver.Request.decode(reader);
    return { ...translateV2Request(v2), ID: v2.ID };
  }
  const decoded = decodeV3(reader);
  return decoded.v2 === undefined ? decoded : { ...decoded, ...translateV2Request(decoded.v2) };
}

/** Reused by every call. */
const entry = new OperationView();

function decodeOperation(data: Uint8Array): Request | undefined {
  if (!entry.read(data)) return undefined;
  const { operation, start, end, idLow, idHigh, user: username, authRevision } = entry;
  const header = { ID: (BigInt(idHigh) << 32n) | BigInt(idLow), username, authRevision };
  const body = data.subarray(start, end);
  if (operation === 'put') return { header, put: rpc.PutRequest.decode(body) };
  if (operation === 'txn') return { header, txn: rpc.TxnRequest.decode(body) };
  return { header, deleteRange: rpc.DeleteRangeRequest.decode(body) };
}
