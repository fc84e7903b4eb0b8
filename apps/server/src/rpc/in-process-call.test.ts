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
