import { Socket } from 'node:net';
import { expect, it } from 'vitest';
import { requestStream } from './stream-request.js';

it('passes on bytes that outlive the read buffer, and keep no more memory alive than was read with them', () => {
  const socket = new Socket();
  const readBuffer = Buffer.alloc(1024);
  const parts: Uint8Array[] = [];
  let onRead!: (length: number, buffer: Uint8Array) => boolean;
  const ignore = () => {};
  requestStream(
    (callback) => {
      onRead = callback;
      return socket;
    },
    { path: '/', host: 'peer', headers: {} },
    {
      onConnect: ignore,
      onResponse: ignore,
      onData: (part) => parts.push(part),
      onEnd: ignore,
      onError: ignore,
      onClose: ignore,
    },
  );
  const chunks = ['3\r\none\r\n', '3\r\ntwo\r\n'];
  for (const text of ['HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n', ...chunks])
    onRead(readBuffer.write(text), readBuffer);
  socket.destroy();

  expect(parts.map((part) => Buffer.from(part).toString())).toEqual(['one', 'two']);
  expect(parts.map((part) => part.buffer.byteLength)).toEqual(chunks.map((chunk) => chunk.length));
});
