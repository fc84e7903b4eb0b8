import { rpc } from '@kontiki/proto';
import { toJson } from '@kontiki/proto/json';
import { parseRequests } from 'kontiki/internal';
import type { Target } from '../target.js';

/** The first byte of the input selects one. */
const TYPES = ['Range', 'Put', 'Txn', 'Watch', 'LeaseGrant', 'Alarm', 'AuthRoleGrantPermission'].map(
  (name) => `etcdserverpb.${name}Request`,
);

/**
 * Request bodies of the gateway. A body that is accepted must be the same message after encoding and decoding again.
 */
export const json: Target = {
  name: 'json',
  async seeds() {
    const key = Buffer.from('key').toString('base64');
    const nested = {
      success: [{ request_put: { key, lease: '9223372036854775807' } }],
      compare: [{ key, version: 0 }],
    };
    const bodies: readonly object[] = [
      { key, range_end: 'AA==', sort_order: 'DESCEND', limit: 1e3 },
      { key, value: key, prevKv: true, ignore_lease: null },
      { ...nested, failure: [{ requestTxn: nested }] },
      { create_request: { key, filters: ['NOPUT', 1] } },
      { TTL: -5, ID: 18446744073709 },
      { action: 'ACTIVATE', memberID: '1' },
      { name: '\u00e4 "\\', perm: { permType: 'READ', key } },
    ];
    return bodies.map((body, i) => Buffer.concat([Buffer.of(i), Buffer.from(`${JSON.stringify(body)} {}`)]));
  },
  async run(bytes) {
    const type = TYPES[(bytes[0] ?? 0) % TYPES.length]!;
    let messages: readonly Uint8Array[];
    try {
      messages = [...parseRequests(type, bytes.subarray(1))];
    } catch (error) {
      // Errors with a description are refusals; stack overflows and type errors are bugs.
      if (error instanceof Error && !(error instanceof TypeError) && !(error instanceof RangeError)) return;
      throw error;
    }
    for (const message of messages) {
      const text = Buffer.from(JSON.stringify(toJson(type, message)));
      const [again] = parseRequests(type, text);
      if (JSON.stringify(toJson(type, again!)) !== text.toString()) throw new Error(`${text} becomes something else`);
    }
    if (type.endsWith('.PutRequest')) for (const message of messages) rpc.PutRequest.decode(message);
  },
};
