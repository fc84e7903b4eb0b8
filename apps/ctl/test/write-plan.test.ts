import { planImport } from '@kontiki/transfer';
import { MemoryStore } from '@kontiki/transfer/testing';
import { expect, it } from 'vitest';
import { writePlan } from '../src/keys/write-plan.js';
import { printReport } from '../src/printers/write-report.js';
import type { Host } from '../src/process/host.js';

const entries = Array.from({ length: 300 }, (_, i) => ({ key: `k${1000 + i}`, value: 'v', line: 1 }));

async function printed(store: MemoryStore, onConflict: Parameters<typeof writePlan>[2]): Promise<string> {
  const plan = await planImport(store, entries);
  store.put([['k1200', 'theirs']]);
  let text = '';
  const output = { write: (more: string) => void (text += more) } as Host['stdout'];
  try {
    printReport(await writePlan(store, plan, onConflict, {}), { stdout: output, stderr: output });
    return text;
  } catch (error) {
    return `${text}Error: ${(error as Error).message}`;
  }
}

it.each([
  ['stop', /: 1\n {2}k1200\nError: keys have changed.*\n172 of 300 keys were written$/, 'theirs'],
  ['skip', /: 1\n {2}k1200\nWrote 299 keys\n$/, 'theirs'],
  ['overwrite', /^Wrote 300 keys\n$/, 'v'],
] as const)('names a key that has changed meanwhile: --on-conflict=%s', async (onConflict, text, value) => {
  const store = new MemoryStore();
  expect(await printed(store, onConflict)).toMatch(text);
  expect(store.content.get('k1200')).toBe(value);
});

it.each([
  ['stop', /: 1\n {2}k1200\nError: keys have changed/, 'theirs'],
  ['skip', /: 1\n {2}k1200\nWrote 299 keys\n$/, 'theirs'],
  ['overwrite', /^Wrote 300 keys\n$/, 'v'],
] as const)('names an equal key that has changed meanwhile: --on-conflict=%s', async (onConflict, text, value) => {
  const store = new MemoryStore().put([['k1200', 'v']]);
  expect(await printed(store, onConflict)).toMatch(text);
  expect(store.content.get('k1200')).toBe(value);
});

it('does not call a request failed that has timed out', async () => {
  const store = new MemoryStore();
  store.write = async (transaction) => {
    if (store.content.size > 100) throw new Error('context deadline exceeded');
    return store.commit(transaction);
  };
  expect(await printed(store, 'overwrite')).toMatch(
    '128 of 300 keys were written, and it is not known whether 172 more',
  );
});

it('fails if it has skipped a key whose outcome is unknown', async () => {
  const store = new MemoryStore();
  const report = await writePlan(store, await planImport(store, entries), 'skip', {});
  const output = { write: () => {} } as unknown as Host['stdout'];
  const print = (unknown: number) => () => printReport({ ...report, unknown }, { stdout: output, stderr: output });
  expect(print(0)).not.toThrow();
  expect(print(1)).toThrow('not known whether 1 more');
});

it('with --skip-existing, changes neither a key that exists nor one that is created meanwhile', async () => {
  const store = new MemoryStore().put([['k1000', 'before']]);
  const plan = await planImport(store, entries, { skipsExisting: true });
  store.put([['k1200', 'meanwhile']]);
  expect(await writePlan(store, plan, 'skip', {})).toMatchObject({ ending: 'complete', done: 298 });
  expect(['k1000', 'k1200', 'k1201'].map((key) => store.content.get(key))).toEqual(['before', 'meanwhile', 'v']);
});
