import { type AddressInfo, createServer } from 'node:net';
import { rpc } from '@kontiki/proto';
import { grpcFrame } from '../grpc-frame.js';
import { keyOf, randomValue } from '../key-space.js';
import { PAGE_KEYS, page } from '../requests.js';

/*
 * Sends the same prepared page to every request, in one write: shows the cost of the system's sockets and of the load
 * generator alone. It supports as much of HTTP/2 as h2load needs.
 */
const HEAD_BYTES = 9;
const PREFACE_BYTES = 24;
const FRAME_BYTES = 16_384;
const [DATA, HEADERS, SETTINGS] = [0, 1, 4];
const [END_STREAM, ACK, END_HEADERS] = [1, 1, 4];

const frame = (type: number, flags: number, payload: Uint8Array): Buffer => {
  const head = Buffer.alloc(HEAD_BYTES);
  head.writeUIntBE(payload.length, 0, 3);
  head[3] = type;
  head[4] = flags;
  return Buffer.concat([head, payload]);
};

const kvs = Array.from({ length: PAGE_KEYS }, (_, n) => ({ key: keyOf(n), value: randomValue(page.valueBytes) }));
const message = grpcFrame(rpc.RangeResponse.encode(rpc.RangeResponse.fromPartial({ kvs })).finish());
const frames = [frame(HEADERS, END_HEADERS, Buffer.from('\x88\x5f\x10application/grpc', 'latin1'))];
for (let at = 0; at < message.length; at += FRAME_BYTES) {
  frames.push(frame(DATA, 0, message.subarray(at, at + FRAME_BYTES)));
}
frames.push(frame(HEADERS, END_HEADERS | END_STREAM, Buffer.from('\x40\x0bgrpc-status\x010', 'latin1')));
let answer = Buffer.concat(frames);
let end = 0;
const idPlaces = frames.map(({ length }) => (end += length) - length + 5);

const server = createServer({ noDelay: true }, (socket) => {
  let unread = Buffer.alloc(0);
  let toSkip = PREFACE_BYTES;
  socket.write(frame(SETTINGS, 0, Buffer.alloc(0)));
  socket.on('error', () => socket.destroy());
  socket.on('data', (chunk: Buffer) => {
    unread = Buffer.concat([unread, chunk]);
    while (unread.length >= toSkip + HEAD_BYTES) {
      const next = toSkip + HEAD_BYTES + unread.readUIntBE(toSkip, 3);
      if (unread.length < next) return;
      const [type, flags] = [unread[toSkip + 3]!, unread[toSkip + 4]!];
      if (type === SETTINGS && (flags & ACK) === 0) socket.write(frame(SETTINGS, ACK, Buffer.alloc(0)));
      if ((type === DATA || type === HEADERS) && (flags & END_STREAM) !== 0) {
        for (const place of idPlaces) answer.writeUInt32BE(unread.readUInt32BE(toSkip + 5), place);
        socket.write(answer);
        // The system usually accepts everything at once; otherwise these bytes are still in use.
        if (socket.writableLength > 0) answer = Buffer.from(answer);
      }
      unread = unread.subarray(next);
      toSkip = 0;
    }
  });
});
server.listen(0, '127.0.0.1', () => console.log((server.address() as AddressInfo).port));
