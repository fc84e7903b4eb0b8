import { hexId } from '@kontiki/cluster';
import { type HttpHandler, type HttpResponse, onlyGet, readingBody, textResponse } from '@kontiki/daemon/http';
import { MvccError } from '@kontiki/mvcc';
import { peerErrorText } from './remote-text.js';

export interface HashKvPorts {
  readonly clusterId: bigint;
  /** Included in the response. An etcd does not do that. */
  readonly memberId?: bigint;
  /** Hashes the history up to `revision`; 0 for the current one. Rejects with MvccError COMPACTED, FUTURE_REVISION. */
  hash(revision: number): Promise<{
    readonly hash: number;
    readonly compactRevision: number;
    readonly hashRevision: number;
  }>;
  /** The current revision. */
  revision(): number;
}

/**
 * Handles `/members/hashkv`, with which members compare their data: a GET with a JSON body such as `{"revision":5}`.
 */
export function hashKvHandler(ports: HashKvPorts): HttpHandler {
  const clusterId = hexId(ports.clusterId);
  const handler: HttpHandler = async ({ headers, body }): Promise<HttpResponse> => {
    const requested = headers['x-etcd-cluster-id'] ?? '';
    if (requested !== '' && requested !== clusterId) return textResponse(412, 'cluster ID mismatch');
    const revision = revisionIn(body);
    if (revision === undefined) return textResponse(400, 'error unmarshalling request');
    try {
      const { hash, compactRevision, hashRevision } = await ports.hash(revision);
      // Zeros are omitted, as in the JSON form of protobuf.
      const reply = {
        header: { revision: ports.revision() || undefined },
        hash: hash || undefined,
        compact_revision: compactRevision || undefined,
        hash_revision: hashRevision || undefined,
        // After a replacement, the removed member may still respond at the address.
        member: ports.memberId && hexId(ports.memberId),
      };
      return {
        status: 200,
        headers: { 'Content-Type': 'application/json', 'X-Etcd-Cluster-ID': clusterId },
        body: JSON.stringify(reply),
      };
    } catch (error) {
      if (!(error instanceof MvccError)) throw error;
      if (error.code === 'COMPACTED') return textResponse(400, peerErrorText('Compacted'));
      if (error.code === 'FUTURE_REVISION') return textResponse(400, peerErrorText('FutureRev'));
      throw error;
    }
  };
  return readingBody(onlyGet(handler));
}

function revisionIn(body: Uint8Array): number | undefined {
  try {
    const value = JSON.parse(new TextDecoder().decode(body)) as { readonly revision?: unknown } | null;
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return undefined;
    const { revision = 0 } = value;
    return Number.isSafeInteger(revision) ? (revision as number) : undefined;
  } catch {
    // Not JSON.
    return undefined;
  }
}
