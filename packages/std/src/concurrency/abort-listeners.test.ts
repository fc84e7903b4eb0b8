import { getEventListeners } from 'node:events';
import { expect, it } from 'vitest';
import { addAbortListener, removeAbortListener, untilAborted } from './abort-listeners.js';

it('many listeners share one of the signal, and only those that remain are called', () => {
  const controller = new AbortController();
  const called: number[] = [];
  const listeners = Array.from({ length: 100 }, (_, i) => () => void called.push(i));
  for (const listener of listeners) addAbortListener(controller.signal, listener);
  expect(getEventListeners(controller.signal, 'abort')).toHaveLength(1);
  for (const listener of listeners.slice(2)) removeAbortListener(controller.signal, listener);
  controller.abort();
  expect(called).toEqual([0, 1]);
});

it('untilAborted settles like its promise, and then leaves the signal', async () => {
  const { signal } = new AbortController();
  expect(await untilAborted(Promise.resolve(1), signal)).toBe(1);
  await expect(untilAborted(Promise.reject(new Error('own')), signal)).rejects.toThrow('own');
  await expect.poll(() => getEventListeners(signal, 'abort')).toEqual([]);
});

it('untilAborted rejects at the signal, also at one that has aborted before', async () => {
  const controller = new AbortController();
  const never = new Promise(() => {});
  const waiting = untilAborted(never, controller.signal);
  controller.abort('reason');
  await expect(waiting).rejects.toBe('reason');
  await expect(untilAborted(never, controller.signal, () => 'mapped')).rejects.toBe('mapped');
});
