import type { rpc } from '@kontiki/proto';
import type { Client, RawCallOptions, Reply } from '@kontiki-tools/harness';
import { bytes, type Entry, entryOf, rangeOf, type Write } from '../check/index.js';

/** What a server says about a write. */
export interface WriteResponse {
  readonly header: rpc.ResponseHeader | undefined;
  /** Whether the write made the revision of the header. The response to a revocation does not tell. */
  readonly changed?: boolean;
  /** The entry of the guard's key, if the guard did not hold. */
  readonly held?: Entry | undefined;
}

/** Sends a write as its request. */
export async function perform(client: Client, write: Write, options: RawCallOptions): Promise<Reply<WriteResponse>> {
  switch (write.kind) {
    case 'put': {
      const request = { key: bytes(write.key), value: bytes(write.value), lease: write.lease };
      return mapReply(await client.kv.put(request, options), ({ header }) => ({ header, changed: true }));
    }
    case 'delete': {
      const reply = await client.kv.deleteRange(rangeOf(write.prefix, write.single), options);
      return mapReply(reply, ({ header, deleted }) => ({ header, changed: deleted > 0 }));
    }
    case 'txn':
      return mapReply(await client.kv.txn(txnRequest(write), options), ({ header, succeeded, responses }) => {
        const first = responses[0]?.response;
        const held = first?.$case === 'responseRange' ? first.value.kvs[0] : undefined;
        return { header, changed: succeeded, held: held && entryOf(held)[1] };
      });
    case 'revoke':
      return client.lease.leaseRevoke({ ID: write.lease }, options);
  }
}

function txnRequest({ guard, puts, deletes }: Write & { kind: 'txn' }): Parameters<Client['kv']['txn']>[0] {
  const success = [
    ...puts.map(({ key, value }) => ({
      $case: 'requestPut' as const,
      value: { key: bytes(key), value: bytes(value) },
    })),
    ...deletes.map((key) => ({ $case: 'requestDeleteRange' as const, value: { key: bytes(key) } })),
  ].map((request) => ({ request }));
  if (guard === undefined) return { success };
  const key = bytes(guard.key);
  return {
    compare: [{ target: 2, key, targetUnion: { $case: 'modRevision', value: guard.modRevision } }],
    success,
    failure: [{ request: { $case: 'requestRange', value: { key } } }],
  };
}

function mapReply<T>(reply: Reply<T>, convert: (response: T) => WriteResponse): Reply<WriteResponse> {
  return reply.ok ? { ok: true, response: convert(reply.response) } : reply;
}
