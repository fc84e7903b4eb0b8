import type { HttpHandler, HttpRequest, HttpResponse } from '@kontiki/daemon/http';
import type { Method, UnaryCall } from '@kontiki/grpc';
import { type Key, MvccStore } from '@kontiki/mvcc';
import { openMemoryBackend } from '@kontiki/mvcc/testing';
import { errors, rpc } from '@kontiki/proto';
import { fromLatin1, toLatin1 } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { consoleKeysHandler } from './keys.js';

interface Page {
  /** Folders end with `…`. */
  readonly entries: readonly string[];
  readonly searched: number;
  readonly next?: string;
}

const base64 = (key: Key): string => Buffer.from(key, 'latin1').toString('base64');
const decoded = (text: string): Key => Buffer.from(text, 'base64').toString('latin1');

/** @param msPerKey  so long takes each check of the time */
async function handlerOf(
  values: Readonly<Record<Key, string>>,
  { msPerKey = 0, onRange = (call: UnaryCall) => call.respond(new Uint8Array(0)), pause = async () => {} } = {},
): Promise<HttpHandler> {
  const clock = new ManualClock();
  const store = await MvccStore.open({ backend: await openMemoryBackend({ clock }), clock });
  for (const [key, value] of Object.entries(values)) store.put(key, fromLatin1(value));
  const range: Method = { kind: 'unary', handle: onRange };
  let now = 0;
  return consoleKeysHandler({
    methods: new Map([[rpc.KVDefinition.methods.range.path, range]]),
    store,
    scheduler: { run: (_client, read) => read(pause) },
    clock: { monotonic: () => (now += msPerKey) },
  });
}

async function get(handler: HttpHandler, query: Readonly<Record<string, string>>): Promise<HttpResponse> {
  const request = { method: 'GET', query: new URLSearchParams(query), headers: {}, peer: '' };
  return (await handler(request as unknown as HttpRequest)) as HttpResponse;
}

/** Reads pages until the end. @param keys  those of the parameters that are keys */
async function pagesOf(
  handler: HttpHandler,
  keys: Readonly<Record<string, Key>>,
  other: Readonly<Record<string, string>> = {},
): Promise<readonly Page[]> {
  const query = { ...Object.fromEntries(Object.entries(keys).map(([name, key]) => [name, base64(key)])), ...other };
  const pages: Page[] = [];
  for (let from: string | undefined = ''; from !== undefined; from = pages.at(-1)!.next) {
    const { status, body } = await get(handler, { ...query, ...(from !== '' && { from }) });
    expect(status).toBe(200);
    const { entries, ...rest } = JSON.parse(String(body)) as {
      readonly entries: readonly { readonly key?: string; readonly folder?: string }[];
      readonly searched: number;
      readonly next?: string;
    };
    const names = entries.map(({ key, folder }) => (key === undefined ? `${decoded(folder!)}…` : decoded(key)));
    pages.push({ ...rest, entries: names });
  }
  return pages;
}

const entriesOf = (pages: readonly Page[]): readonly string[] => pages.flatMap(({ entries }) => entries);

describe('the keys for the console', () => {
  it('are read with their details for two requests at a time', async () => {
    const paused = { now: 0, most: 0 };
    const pause = async (): Promise<void> => {
      paused.most = Math.max(paused.most, ++paused.now);
      await new Promise(setImmediate);
      paused.now--;
    };
    const handler = await handlerOf({ a: 'value' }, { pause });
    const responses = await Promise.all(Array.from({ length: 5 }, () => get(handler, { details: 'true' })));
    expect([responses.map(({ status }) => status), paused.most]).toEqual([Array(5).fill(200), 2]);
  });

  it('have counts and details on request, of no key outside of the range that was permitted', async () => {
    const handler = await handlerOf({ 'a/1': '', 'a/2': '', 'a/3': '', b: 'v'.repeat(999), 'c/1': '', 'c/2': '' });
    const query = { separator: base64('/'), from: base64('a/2'), end: base64('c/2'), counts: 'true' };
    const entries = async (more: object): Promise<unknown> =>
      JSON.parse(String((await get(handler, { ...query, ...more })).body)).entries;
    const [a, b, c] = [{ folder: base64('a/'), count: 2 }, { key: base64('b') }, { folder: base64('c/'), count: 1 }];
    expect(await entries({})).toEqual([a, b, c]);
    const details = { size: 999, modRevision: 5, start: base64('v'.repeat(160)) };
    expect(await entries({ details: 'true' })).toEqual([a, { ...b, ...details }, c]);
  });

  it('end a page with details when many bytes were read for it', async () => {
    const names = [...'abcde'];
    const handler = await handlerOf(Object.fromEntries(names.map((name) => [name, 'v'.repeat(6 * 2 ** 20)])));
    const pages = await pagesOf(handler, {}, { details: 'true' });
    expect(pages.map(({ entries }) => entries.join(''))).toEqual(['abc', 'de']);
  });

  it('are in the folders that their names say', async () => {
    const key = fc.string({ unit: fc.constantFrom('a', 'b', '/', '\xff'), minLength: 1, maxLength: 6 });
    await fc.assert(
      fc.property(
        fc.uniqueArray(key, { maxLength: 40 }),
        fc.constantFrom('/', '//', ''),
        fc.constantFrom('', 'a', 'a/', '\xff'),
        async (keys, separator, prefix) => {
          const handler = await handlerOf(Object.fromEntries(keys.map((each) => [each, ''])));
          const entryOf = (each: Key): string => {
            // A separator at the beginning belongs to the name.
            const skipped = each.startsWith(separator, prefix.length) ? separator.length : 0;
            const end = separator === '' ? -1 : each.indexOf(separator, prefix.length + skipped);
            return end < 0 ? each : `${each.slice(0, end + separator.length)}…`;
          };
          const expected = keys.filter((each) => each.startsWith(prefix)).sort();
          const pages = await pagesOf(handler, { prefix, separator });
          expect(entriesOf(pages)).toEqual([...new Set(expected.map(entryOf))]);
        },
      ),
    );
  });

  it('come in pages of which none is long', async () => {
    const keys = Array.from({ length: 1200 }, (_, i) => `k${1000 + i}`);
    const pages = await pagesOf(await handlerOf(Object.fromEntries(keys.map((key) => [key, '']))), {});
    expect(pages.map(({ entries }) => entries.length)).toEqual([500, 500, 200]);
    expect(entriesOf(pages)).toEqual(keys);
    const large = ['a', 'b', 'c'].map((key) => key.repeat(700_000));
    const few = await pagesOf(await handlerOf(Object.fromEntries(large.map((key) => [key, '']))), {});
    expect(few.map(({ entries }) => entries.length)).toEqual([2, 1]);
  });

  it('are found by a part of their name, or of their value', async () => {
    const handler = await handlerOf({ 'config/Cart': '1', 'config/other': 'uses the CART', 'data/cart': '', x: '' });
    const prefix = 'config/';
    expect(await pagesOf(handler, { prefix, find: 'cart' })).toEqual([{ entries: ['config/Cart'], searched: 2 }]);
    const inValues = await pagesOf(handler, { prefix, find: 'cart' }, { values: 'true' });
    expect(entriesOf(inValues)).toEqual(['config/Cart', 'config/other']);
  });

  it.each(['false', 'true'])('are searched in short steps, without a gap (values: %s)', async (values) => {
    const keys = Array.from({ length: 1000 }, (_, i) => `k${1000 + i}`);
    const handler = await handlerOf(Object.fromEntries(keys.map((key) => [key, ''])), { msPerKey: 60 });
    const pages = await pagesOf(handler, { find: '99' }, { values });
    expect(pages.length).toBeGreaterThan(2);
    expect(pages.reduce((sum, { searched }) => sum + searched, 0)).toBe(1000);
    expect(entriesOf(pages)).toEqual(keys.filter((key) => key.includes('99')));
  });

  it('are read as of a revision', async () => {
    const handler = await handlerOf({ a: '', b: '', c: '' });
    expect(entriesOf(await pagesOf(handler, {}, { revision: '3' }))).toEqual(['a', 'b']);
  });

  it('are only for clients that may read all of them', async () => {
    const requests: rpc.RangeRequest[] = [];
    const handler = await handlerOf(
      { 'a/b': '' },
      {
        onRange(call) {
          requests.push(rpc.RangeRequest.decode(call.message));
          call.fail(errors.GrpcCode.PermissionDenied, 'etcdserver: permission denied');
        },
      },
    );
    const response = await get(handler, { prefix: base64('a/'), from: base64('a/b'), serializable: 'true' });
    expect([response.status, JSON.parse(String(response.body))]).toEqual([
      403,
      { code: 7, message: 'etcdserver: permission denied' },
    ]);
    const [{ key, rangeEnd, countOnly, serializable } = rpc.RangeRequest.create()] = requests;
    expect([toLatin1(key), toLatin1(rangeEnd), countOnly, serializable]).toEqual(['a/b', 'a0', true, true]);
  });

  it.each([
    ['prefix', '?'],
    ['revision', '-1'],
    ['revision', 'a'],
  ])('need a valid %s', async (name, value) => {
    const { status, body } = await get(await handlerOf({}), { [name]: value });
    expect([status, JSON.parse(String(body))]).toEqual([400, { code: 3, message: `invalid ${name}` }]);
  });
});

it('ends where it is told to, and needs no permission beyond that', async () => {
  const ends: Key[] = [];
  const onRange = (call: UnaryCall): void => {
    ends.push(toLatin1(rpc.RangeRequest.decode(call.message).rangeEnd));
    call.respond(new Uint8Array(0));
  };
  const handler = await handlerOf({ 'a/1': '', 'a/2': '', b: '' }, { onRange });
  expect(await pagesOf(handler, { prefix: 'a/', end: 'a/2' })).toMatchObject([{ entries: ['a/1'] }]);
  expect(await pagesOf(handler, { prefix: 'a/', end: 'z' })).toMatchObject([{ entries: ['a/1', 'a/2'] }]);
  expect(ends).toEqual(['a/2', 'a0']);
});
