import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { encodeText, fromBytes, toUtf8 } from '../bytes.js';
import type { Entry } from '../entries.js';
import { type ExportOptions, exportKeys } from '../export.js';
import { readImportFile } from '../read-file.js';
import { MemoryStore } from '../testing/memory-store.js';
import { planImport } from './compare.js';
import { runPlan } from './run.js';

const bytes = fc.oneof(
  fc.uint8Array({ maxLength: 8 }).map(fromBytes),
  fc.string({ unit: 'binary', maxLength: 8 }).map(toUtf8),
  fc.string({ unit: fc.constantFrom('\\', 'x', 'ff', '\r', '\n', '"', '/', '\0', '\ufeff', '\x9b') }).map(toUtf8),
);
const content = fc
  .array(fc.tuple(bytes.filter(Boolean), bytes), { maxLength: 60, size: 'max' })
  .map((pairs) => new Map(pairs));

async function exported(store: MemoryStore, options: ExportOptions = {}, between = (): void => {}): Promise<string> {
  let file = '';
  for await (const { text } of exportKeys(store, options)) {
    file += text;
    between();
  }
  return file;
}

const entriesOf = (count: number, value = 'v'): Entry[] =>
  Array.from({ length: count }, (_, i) => ({ key: `k${1000 + i}`, value, line: i + 1 }));

it('imports exactly the bytes that were exported, over whatever is there', async () => {
  await fc.assert(
    fc.property(content, content, fc.integer({ min: 1, max: 9 }), async (source, before, maxTxnOps) => {
      const { entries } = await readImportFile(encodeText(await exported(new MemoryStore().put(source))));
      const target = Object.assign(new MemoryStore().put(before), { maxTxnOps });
      target.stated = { ...target.stated, maxTxnOps };
      expect(await runPlan(target, await planImport(target, entries))).toMatchObject({ ending: 'complete' });
      expect(target.content).toEqual(new Map([...before, ...source]));
      expect((await planImport(target, entries)).counts).toEqual({
        new: 0,
        changed: 0,
        equal: source.size,
        deleted: 0,
      });
    }),
  );
});

it('exports the revision that it states, whatever is written meanwhile', async () => {
  const store = new MemoryStore().put(entriesOf(100).map(({ key }) => [key, 'old'])).put([['other', '']]);
  const file = await exported(store, { prefix: 'k' }, () => store.put([['k1099', 'new']]));
  expect(JSON.parse(file)).toEqual({
    'kontiki-export': 1,
    revision: 3,
    prefix: 'k',
    keys: entriesOf(100).map(({ key }) => ({ key, value: 'old' })),
  });
  expect(await exported(store, { prefix: 'k', revision: 3 })).toBe(file);
});

it('reads no further keys than the caller has asked for', async () => {
  const store = new MemoryStore().put(entriesOf(100).map(({ key }) => [key, '']));
  await exportKeys(store).next();
  expect(store.requests).toBe(1);
});

it('compares many keys in one request, and keeps the values for the preview', async () => {
  const store = new MemoryStore().put([
    ['k1000', 'v'],
    ['k1001', toUtf8('€'.repeat(2000))],
  ]);
  const { counts, changes } = await planImport(store, entriesOf(2000));
  expect(store.requests).toBe(2);
  expect(counts).toEqual({ new: 1998, changed: 1, equal: 1, deleted: 0 });
  expect(changes[1]).toMatchObject({ before: { value: toUtf8('€'.repeat(2000)), length: 6000 } });
});

it('names a value that is too large, and an import that is, before it writes', async () => {
  const store = new MemoryStore();
  const large = { key: 'z', value: 'x'.repeat(2e6), line: 151 };
  await expect(planImport(store, [...entriesOf(150), large])).rejects.toThrow(/^line 151: writing z takes/);
  store.stated = { ...store.stated, freeBytes: 1000 };
  await expect(planImport(store, entriesOf(150))).rejects.toThrow('1000 are left of the quota');
});

it.each<Partial<MemoryStore>>([{ maxTxnOps: 50 }, { maxTxnOps: 1 }, { maxRequestBytes: 1000 }])(
  'shrinks its transactions to a limit that the server does not tell: %j',
  async (limits) => {
    const store = Object.assign(new MemoryStore(), limits);
    const report = await runPlan(store, await planImport(store, entriesOf(100, 'v'.repeat(100))));
    expect(report).toMatchObject({ ending: 'complete', done: 100, changedSince: [] });
    expect(store.content.size).toBe(100);
  },
);

it.each<[string, Partial<MemoryStore>]>([
  ['z does not fit into a transaction; raise --max-request-bytes or --max-txn-ops', { maxRequestBytes: 100_000 }],
  ['etcdserver: permission denied', { mayWrite: (key) => key !== 'k1200' }],
])('writes nothing if the server would say half way: %s', async (message, settings) => {
  const store = Object.assign(new MemoryStore(), settings);
  store.stated = { ...store.stated, isRestricted: 'mayWrite' in settings };
  const plan = await planImport(store, [...entriesOf(400), { key: 'z', value: 'x'.repeat(200_000), line: 1 }]);
  expect(await runPlan(store, plan)).toMatchObject({
    done: 0,
    unknown: 0,
    error: { message },
  });
  expect(store.content.size).toBe(0);
});

it('goes on where it was stopped if the file is planned again', async () => {
  const store = new MemoryStore();
  const entries = entriesOf(300);
  const stop = new AbortController();
  const report = await runPlan(store, await planImport(store, entries), {
    signal: stop.signal,
    onProgress: (phase, done) => phase === 'writing' && done > 0 && stop.abort(),
  });
  expect(report).toMatchObject({ ending: 'stopped', done: 128, left: 172, unknown: 0, changedSince: [] });
  const rest = await planImport(store, entries);
  expect(rest.counts.equal).toBe(128);
  await runPlan(store, rest);
  expect(store.content).toEqual(new Map(entries.map(({ key, value }) => [key, value])));
});
