import { rpc } from '@kontiki/proto';
import type { Node } from '../../../src/consensus/node.js';

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);

/** @returns the revision of the write */
export function put(node: Node, key: string, value: string): Promise<number> {
  return submit(
    node,
    'put',
    rpc.PutRequest.encode(rpc.PutRequest.fromPartial({ key: bytes(key), value: bytes(value) })),
  );
}

/** @returns the revision as of the delete, also when there was nothing to delete */
export function remove(node: Node, key: string): Promise<number> {
  return submit(
    node,
    'deleteRange',
    rpc.DeleteRangeRequest.encode(rpc.DeleteRangeRequest.fromPartial({ key: bytes(key) })),
  );
}

function submit(node: Node, operation: 'put' | 'deleteRange', encoded: { finish(): Uint8Array }): Promise<number> {
  return new Promise((resolve, reject) => {
    node.submit(operation, encoded.finish(), { applied: (revision) => resolve(revision), failed: reject }, undefined);
  });
}
