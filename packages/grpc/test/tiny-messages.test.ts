/** Limits count bytes, so tiny messages that wait must not take much more memory than their bytes. */
import { expect, it } from 'vitest';
import { FrameType } from '../src/frames/frame.js';
import type { StreamCall } from '../src/method.js';
import { Client, head } from './client-raw.js';
import { data, headers, message, Peer, request, windowUpdate } from './raw.js';
import { stream } from './support.js';

const COUNT = 50_000;
const textOf = (index: number): string => String(index).padStart(45, '0');
const WIRE_BYTES = COUNT * message(textOf(0)).length;

function usedBytes(): number {
  // Buffers are freed in the background, at the latest by the next collection.
  for (let i = 0; i < 2; i++) gc!();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

it.each<[method: string, write: (call: StreamCall, text: string) => void]>([
  ['write', (call, text) => call.write(Buffer.from(text.slice(0, 40)), Buffer.from(text.slice(40)))],
  ['writeFramed', (call, text) => call.writeFramed!(message(text))],
])('a server queues them compactly, and sends them in order in frames of their own: %s', (_method, write) => {
  const calls: StreamCall[] = [];
  const peer = new Peer({ '/t.T/Watch': stream((call) => void calls.push(call)) });
  peer.send(headers(1, request('/t.T/Watch')));
  const before = usedBytes();
  for (let i = 0; i < COUNT; i++) write(calls[0]!, textOf(i));
  expect(usedBytes() - before).toBeLessThan(1.5 * WIRE_BYTES);

  const frames = peer.send(windowUpdate(0, WIRE_BYTES), windowUpdate(1, WIRE_BYTES));
  const payloads = frames.filter(({ type }) => type === FrameType.Data).map(({ payload }) => payload);
  const expected = Buffer.concat(Array.from({ length: COUNT }, (_, i) => message(textOf(i))));
  expect(Buffer.concat(payloads).equals(expected)).toBe(true);
  const messageBytes = WIRE_BYTES / COUNT;
  let at = 0;
  const spanning = payloads.filter(({ length }) => (((at += length) - length) % messageBytes) + length > messageBytes);
  expect(spanning).toHaveLength(0);
});

it('a client keeps unread ones compactly, and returns them in order', async () => {
  const client = new Client({ streamWindowBytes: 2 * WIRE_BYTES });
  const call = client.stream('/t.T/Watch');
  client.sendSettings();
  client.serve(head(1));
  const before = usedBytes();
  for (let i = 0; i < COUNT; i += 10)
    client.serve(...Array.from({ length: 10 }, (_, j) => data(1, message(textOf(i + j)), 0)));
  expect(usedBytes() - before).toBeLessThan(1.5 * WIRE_BYTES);

  const last = ['', 'long'.repeat(2000), 'short'];
  client.serve(...last.map((text) => data(1, message(text), 0)));
  const texts = (await call.receive())!.map((bytes) => Buffer.from(bytes).toString());
  expect(texts.slice(0, COUNT).every((text, i) => text === textOf(i))).toBe(true);
  expect(texts.slice(COUNT)).toEqual(last);
});
