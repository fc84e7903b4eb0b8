import { messageOf } from '@kontiki/std';
import { RaftError } from '../errors.js';
import type { NodeId } from '../types.js';
import { ByteReader, ByteWriter, invalid } from './bytes.js';

/** How a member introduces itself: the first frame of each connection. */
export interface Hello {
  /** What follows: messages, or one snapshot. */
  readonly purpose: 'messages' | 'snapshot';
  readonly cluster: string;
  readonly from: NodeId;
  readonly to: NodeId;
  /** Differs between two data directories, also of the same id. */
  readonly identity: string;
  /** Where it listens. */
  readonly address: string;
}

/** The reply to a hello, and to a snapshot. */
export type HelloReply =
  | { readonly accepted: true }
  | { readonly accepted: false; readonly code: string; readonly reason: string };

const VERSION = 1;
const PURPOSES = ['messages', 'snapshot'] as const;

export function encodeHello({ purpose, cluster, from, to, identity, address }: Hello): Uint8Array {
  const writer = new ByteWriter().byte(VERSION).byte(PURPOSES.indexOf(purpose));
  return writer.text(cluster).id(from).id(to).text(identity).text(address).finish();
}

/** Throws RaftError INVALID_MESSAGE. */
export function decodeHello(bytes: Uint8Array): Hello {
  const from = new ByteReader(bytes);
  const version = from.byte();
  if (version !== VERSION) throw invalid(`has version ${version} of the protocol instead of ${VERSION}`);
  const purpose = PURPOSES[from.byte()];
  if (purpose === undefined) throw invalid('has an unknown purpose');
  const hello = {
    purpose,
    cluster: from.text(),
    from: from.id(),
    to: from.id(),
    identity: from.text(),
    address: from.text(),
  };
  from.end();
  return hello;
}

/** Accepts, or refuses with the code and the message of the error. */
export function encodeReply(error?: unknown): Uint8Array {
  const writer = new ByteWriter().byte(error === undefined ? 0 : 1);
  if (error !== undefined) {
    writer.text(error instanceof RaftError ? error.code : '').text(messageOf(error));
  }
  return writer.finish();
}

export function decodeReply(bytes: Uint8Array): HelloReply {
  const from = new ByteReader(bytes);
  return from.byte() === 0 ? { accepted: true } : { accepted: false, code: from.text(), reason: from.text() };
}
