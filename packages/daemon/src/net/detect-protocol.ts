import type { Socket } from 'node:net';

/** `other`: neither HTTP nor TLS. */
export type Protocol = 'http1' | 'http2' | 'tls' | 'other';

/** The first bytes of every HTTP/2 connection. @see RFC 9113 §3.4 */
const PREFACE: Uint8Array = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n', 'latin1');

/** The first byte of a TLS connection: a handshake record, whose length follows in bytes 3 and 4. @see RFC 8446 §5.1 */
const HANDSHAKE_RECORD = 0x16;
const RECORD_HEADER_BYTES = 5;
const MAX_RECORD_BYTES = 2 ** 14;

/** Calls back once the first bytes tell the protocol. They are back in the socket then. */
export function detectProtocol(socket: Socket, callback: (protocol: Protocol, head: Uint8Array) => void): void {
  let seen: Uint8Array = new Uint8Array(0);
  const onReadable = (): void => {
    const chunks = seen.length === 0 ? [] : [seen];
    // `read` returns one chunk at a time, and `readable` is not repeated for the others.
    for (let chunk = socket.read(); chunk !== null; chunk = socket.read()) chunks.push(chunk);
    seen = chunks.length === 1 ? chunks[0]! : Buffer.concat(chunks);
    const protocol = protocolOf(seen);
    if (protocol === undefined) return;
    socket.off('readable', onReadable);
    socket.unshift(seen);
    callback(protocol, seen);
  };
  socket.on('readable', onReadable);
}

/** The protocol of a connection that begins with `bytes`; `undefined` if more bytes are needed. */
export function protocolOf(bytes: Uint8Array): Protocol | undefined {
  const shared = Math.min(bytes.length, PREFACE.length);
  let same = 0;
  while (same < shared && bytes[same] === PREFACE[same]) same++;
  if (same === PREFACE.length) return 'http2';
  if (same === bytes.length) return undefined;
  const first = bytes[0]!;
  if (first === HANDSHAKE_RECORD) return hasCompleteRecord(bytes) ? 'tls' : undefined;
  // HTTP methods consist of letters. A response to anything else would only help port scanners.
  return (first >= 0x41 && first <= 0x5a) || (first >= 0x61 && first <= 0x7a) ? 'http1' : 'other';
}

/** A handshake starts only when its first record is complete: it costs more than all work for the connection before it. */
function hasCompleteRecord(bytes: Uint8Array): boolean {
  if (bytes.length < RECORD_HEADER_BYTES) return false;
  const length = bytes[3]! * 256 + bytes[4]!;
  // An invalid length is left to TLS, which answers with the proper alert.
  return bytes.length >= RECORD_HEADER_BYTES + length || length > MAX_RECORD_BYTES;
}
