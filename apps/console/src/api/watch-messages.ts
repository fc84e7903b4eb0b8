import { type Key, toBytes } from '@kontiki/transfer';
import { Code, GatewayError } from './gateway.js';
import type { KeyValue } from './range-response.js';

export interface KeyEvent {
  readonly type: 'put' | 'delete';
  readonly kv: KeyValue;
}

export const PROGRESS_REQUEST: object = { progress_request: {} };

/** In fragments: the history of a large value would otherwise be one message, which is parsed in one task. */
export function watchRequest(from: Key, end: Key, revision: number): object {
  const range = { key: btoa(from || '\0'), ...(end !== '' && { range_end: btoa(end) }) };
  return { create_request: { ...range, start_revision: String(revision), fragment: true } };
}

/** `progress` and `compacted` are revisions, or 0. @throws GatewayError if the server has cancelled the watch */
export function decodeWatch(response: WatchBody): {
  readonly events: readonly KeyEvent[];
  readonly progress: number;
  readonly compacted: number;
} {
  const { canceled, cancel_reason: reason, compact_revision: compacted, events = [] } = response;
  if (canceled && compacted === undefined)
    throw new GatewayError(Code.PermissionDenied, reason ?? 'the server ended the watch');
  return {
    events: events.map(({ type, kv }) => ({ type: type === 'DELETE' ? 'delete' : 'put', kv: keyValueOf(kv) })),
    progress: response.watch_id === '-1' ? Number(response.header?.revision) : 0,
    compacted: Number(compacted ?? 0),
  };
}

interface KeyValueBody {
  readonly key?: string;
  readonly value?: string;
  readonly create_revision?: string;
  readonly mod_revision?: string;
  readonly version?: string;
  readonly lease?: string;
}

export interface WatchBody {
  readonly header?: { readonly revision?: string };
  readonly watch_id?: string;
  readonly fragment?: boolean;
  readonly canceled?: boolean;
  readonly cancel_reason?: string;
  readonly compact_revision?: string;
  readonly events?: readonly { readonly type?: 'DELETE'; readonly kv: KeyValueBody }[];
}

function keyValueOf({ key = '', value = '', lease, ...revisions }: KeyValueBody): KeyValue {
  return {
    key: atob(key),
    value: toBytes(atob(value)),
    createRevision: Number(revisions.create_revision ?? 0),
    modRevision: Number(revisions.mod_revision ?? 0),
    version: Number(revisions.version ?? 0),
    lease: lease === undefined ? '' : BigInt.asUintN(64, BigInt(lease)).toString(16),
  };
}
