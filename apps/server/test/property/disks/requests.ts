import { rpc } from '@kontiki/proto';
import type { MemberParts } from '../../../src/member-parts.js';

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);

/** @returns the revision of the write */
export function put(member: MemberParts, key: string, value: string): Promise<number> {
  return submit(
    member,
    'put',
    rpc.PutRequest.encode(rpc.PutRequest.fromPartial({ key: bytes(key), value: bytes(value) })),
  );
}

/** @returns the revision as of the delete, also when there was nothing to delete */
export function remove(member: MemberParts, key: string): Promise<number> {
  return submit(
    member,
    'deleteRange',
    rpc.DeleteRangeRequest.encode(rpc.DeleteRangeRequest.fromPartial({ key: bytes(key) })),
  );
}

function submit(
  member: MemberParts,
  operation: 'put' | 'deleteRange',
  encoded: { finish(): Uint8Array },
): Promise<number> {
  return new Promise((resolve, reject) => {
    member.consensus.submit(
      operation,
      encoded.finish(),
      { applied: (revision) => resolve(revision), failed: reject },
      undefined,
    );
  });
}
