import { messageOf } from '@kontiki/std';
import { RaftError } from '../../errors.js';
import type { NodeId } from '../../types.js';
import { ByteReader, ByteWriter, invalid } from '../encoding/bytes.js';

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
  /** For the `admit` of the peer. A hello without one has version 1 of the protocol, one with it version 2. */
  readonly description?: string | undefined;
}

/** The reply to a hello, and to a snapshot. */
export type HelloReply =
  | { readonly accepted: true; readonly description?: string }
  | { readonly accepted: false; readonly code: string; readonly reason: string };

const VERSION = 2;
const PURPOSES = ['messages', 'snapshot'] as const;

export function encodeHello({ purpose, cluster, from, to, identity, address, description }: Hello): Uint8Array {
  const writer = new ByteWriter().byte(description === undefined ? 1 : VERSION).byte(PURPOSES.indexOf(purpose));
  writer.text(cluster).id(from).id(to).text(identity).text(address);
  return (description === undefined ? writer : writer.text(description)).finish();
}

/** Throws RaftError INVALID_MESSAGE. */
export function decodeHello(bytes: Uint8Array): Hello {
  const from = new ByteReader(bytes);
  const version = from.byte();
  if (version < 1 || version > VERSION) throw invalid(`has version ${version} of the protocol instead of ${VERSION}`);
  const purpose = PURPOSES[from.byte()];
  if (purpose === undefined) throw invalid('has an unknown purpose');
  const hello = {
    purpose,
    cluster: from.text(),
    from: from.id(),
    to: from.id(),
    identity: from.text(),
    address: from.text(),
    ...(version > 1 && { description: from.text() }),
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

/** Accepts a hello. A peer with version 1 of the protocol does not read the description. */
export function encodeAcceptance(description: string | undefined): Uint8Array {
  return description === undefined ? encodeReply() : new ByteWriter().byte(0).text(description).finish();
}

export function decodeReply(bytes: Uint8Array): HelloReply {
  const from = new ByteReader(bytes);
  if (from.byte() !== 0) return { accepted: false, code: from.text(), reason: from.text() };
  return bytes.length === 1 ? { accepted: true } : { accepted: true, description: from.text() };
}
