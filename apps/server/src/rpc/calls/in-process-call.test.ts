import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { InProcessStreamCall } from './in-process-call.js';

it('a handler may write again only when the caller asks for more than is queued', async () => {
  const call = new InProcessStreamCall({ path: '/', metadata: new Map(), peer: '', deadlineMs: Infinity }, [].values());
  let isDrained = false;
  expect(call.write(new Uint8Array(10_000))).toBe(false);
  void call.drained().then(() => (isDrained = true));
  await call.next();
  await setImmediate();
  expect(isDrained).toBe(false);
  void call.next();
  await setImmediate();
  expect(isDrained).toBe(true);
});

it('returns the responses of a batch one by one, in order with others, and counts them until they are read', async () => {
  const call = new InProcessStreamCall({ path: '/', metadata: new Map(), peer: '', deadlineMs: Infinity }, [].values());
  const framed = (bytes: number): Buffer => Buffer.concat([Buffer.of(0, 0, 0, 0, bytes), Buffer.alloc(bytes)]);
  const lengthsOf = (responses: readonly Uint8Array[]): number[] => responses.map(({ length }) => length);
  call.writeFramed(Buffer.concat([1, 0, 2, 3].map(framed)));
  call.write(new Uint8Array(4));
  expect(call.writeFramed(Buffer.concat(Array(10_000).fill(framed(1))))).toBe(false);
  expect(await call.next()).toHaveLength(1);
  expect(lengthsOf(call.takeWaiting(4))).toEqual([0, 2]);
  expect(lengthsOf(call.takeWaiting(8))).toEqual([3, 4, 1]);
  expect(call.takeWaiting(Infinity)).toHaveLength(9_999);
  expect(call.write(new Uint8Array(1))).toBe(true);
});
