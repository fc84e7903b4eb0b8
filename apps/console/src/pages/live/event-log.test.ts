import { encodeText } from '@kontiki/transfer';
import { expect, it } from 'vitest';
import type { KeyEvent } from '../../api/key-store.js';
import { containsText, EventLog, exportEvents } from './event-log.js';

const event = (modRevision: number, type: 'put' | 'delete' = 'put'): KeyEvent => ({
  type,
  kv: { key: 'a', value: encodeText(`V${modRevision}`), createRevision: 1, modRevision, version: 1, lease: '' },
});
const revisions = (events: readonly KeyEvent[]): readonly number[] => events.map(({ kv }) => kv.modRevision);

it('holds events back during a pause, and has all of them afterwards', () => {
  const log = new EventLog();
  log.add([event(2), event(3)]);
  log.pause();
  log.add([event(4)]);
  log.add([event(5)]);
  expect([revisions(log.events.value), revisions(log.waiting.value)]).toEqual([
    [3, 2],
    [5, 4],
  ]);
  log.resume();
  log.add([event(6)]);
  expect([revisions(log.events.value), log.waiting.value]).toEqual([[6, 5, 4, 3, 2], []]);
});

it('keeps the newest events, and counts all', () => {
  const log = new EventLog();
  log.add(Array.from({ length: 5000 }, (_, i) => event(i)));
  expect([log.events.value.length, log.events.value[0]!.kv.modRevision, log.count.value]).toEqual([2000, 4999, 5000]);
});

it('finds text in keys and values, and exports the oldest first', () => {
  expect([containsText(event(7), 'v7'), containsText(event(7), 'A'), containsText(event(7), 'b')]).toEqual([
    true,
    true,
    false,
  ]);
  const time = new Date(0);
  const exported = exportEvents([
    { ...event(3, 'delete'), time },
    { ...event(2), time },
  ]);
  expect(exported.trim().split('\n')).toEqual([
    '{"time":"1970-01-01T00:00:00.000Z","revision":2,"type":"put","key":"a","value":"V2"}',
    '{"time":"1970-01-01T00:00:00.000Z","revision":3,"type":"delete","key":"a"}',
  ]);
});

it('exports a value that is not UTF-8 with its bytes', () => {
  const kv = { ...event(2).kv, value: Uint8Array.of(255) };
  expect(JSON.parse(exportEvents([{ type: 'put', kv, time: new Date(0) }]))).toMatchObject({ valueBase64: '/w==' });
});

it('finds the events that contain all words, in the key or the value', () => {
  expect(['V7 a', ' a  v ', 'a v8'].map((text) => containsText(event(7), text))).toEqual([true, true, false]);
});

it('counts what waits and what is dropped, beyond what it keeps', () => {
  const log = new EventLog();
  log.add([event(1)]);
  log.pause();
  log.add(Array.from({ length: 2500 }, (_, i) => event(2 + i)));
  expect([log.waitingCount, log.droppedCount]).toEqual([2500, 500]);
  log.resume();
  expect(log.droppedCount).toBe(501);
});

it.each([
  [{ oldest: 1, newest: 20 }, 7, undefined],
  [{ oldest: 10, newest: 20 }, 11, { first: 7, last: 10 }],
  [{ oldest: 1, newest: 50_000 }, 40_001, { first: 7, last: 40_000 }],
])('continues where it ended, or names the gap, with the revisions %j', (bounds, first, gap) => {
  const log = new EventLog();
  expect(log.connect({ oldest: 1, newest: 5 })).toBe(6);
  log.add([event(6)]);
  expect([log.connect(bounds), log.gap.value]).toEqual([first, gap]);
});

it('has no gap in revisions that it has followed without an event', () => {
  const log = new EventLog();
  log.connect({ oldest: 1, newest: 5 });
  log.advance(30);
  expect([log.connect({ oldest: 20, newest: 40 }), log.gap.value]).toEqual([31, undefined]);
});
