import type { LogFields } from '@kontiki/std';

/**
 * Why a warning was logged, for code that must recognize it whatever its message says.
 *
 * - `peer-disconnected`: the connection with a peer was lost.
 * - `no-peer-stream`: a stream from a peer has failed, or cannot be opened.
 * - `peer-dial-timeout`, `peer-read-timeout`, `peer-url-needs-tls`: `no-peer-stream`, where this process is the one
 *   that has given up.
 * - `peer-unavailable`: something else has failed that fails while a peer is stopped or has not started yet.
 * - `peer-connection-rejected`: a connection to the peer port has failed in its TLS handshake.
 * - `peer-sent-no-tls`, `peer-sent-tls`: a connection to the peer port does not use TLS although the port does, or the
 *   reverse.
 * - `no-new-peer-connection`: raft's streams work, but a new connection to the peer fails.
 * - `other-token-key`: a peer signs its tokens with another key.
 * - `not-serving`: something has happened that is normal during a start or an election.
 * - `invalid-certificate-files`: changed certificate files cannot be used.
 */
export type WarningReason =
  | 'peer-disconnected'
  | 'no-peer-stream'
  | 'peer-dial-timeout'
  | 'peer-read-timeout'
  | 'peer-url-needs-tls'
  | 'peer-unavailable'
  | 'peer-connection-rejected'
  | 'peer-sent-no-tls'
  | 'peer-sent-tls'
  | 'no-new-peer-connection'
  | 'other-token-key'
  | 'not-serving'
  | 'invalid-certificate-files';

const reasons = new WeakMap<LogFields, WarningReason>();

/** Returns the fields of a warning with its reason attached. The reason is never printed, and a copy does not have it. */
export function withReason<Fields extends LogFields>(reason: WarningReason | undefined, fields: Fields): Fields {
  if (reason !== undefined) reasons.set(fields, reason);
  return fields;
}

export function reasonOf(fields: LogFields): WarningReason | undefined {
  return reasons.get(fields);
}
