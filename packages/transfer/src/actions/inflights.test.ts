import { expect, it } from 'vitest';
import type { StoreLimits } from '../store.js';
import { type Disturbance, DisturbedStore } from '../testing/disturbed-store.js';
import { MemoryStore } from '../testing/memory-store.js';
import { planImport } from './compare.js';
import { type Report, runPlan } from './run.js';

const NONE: Disturbance = { kind: 'none' };

/** Imports ten keys, each in a transaction of its own. The disturbances begin with the fourth. */
async function imported(
  disturbances: readonly Disturbance[],
  { value = 'v', ...stated }: Partial<StoreLimits> & { readonly value?: string } = {},
): Promise<Report & { readonly keys: string; readonly mostInFlight: number }> {
  const memory = new MemoryStore();
  memory.stated = { ...memory.stated, maxTxnOps: 1, ...stated };
  const plan = await planImport(
    memory,
    [...'0123456789'].map((key) => ({ key, value, line: 1 })),
  );
  // The trial is a request, too.
  const store = new DisturbedStore(memory, [NONE, NONE, NONE, NONE, ...disturbances]);
  const report = await runPlan(store, plan, { signal: store.stop.signal, isJustPlanned: true });
  expect(store.inFlight).toBe(0);
  const keys = [...memory.content].flatMap(([key, stored]) => (stored === value ? key : []));
  return { ...report, keys: keys.sort().join(''), mostInFlight: store.mostInFlight };
}

it.each([
  [4, {}],
  [2, { value: 'v'.repeat(400_000) }],
  [1, { isRestricted: true }],
  [1, { prefixQuotas: [{ prefix: '1', keys: 0, bytes: 0, maxKeys: 0, maxBytes: 0, maxWrites: 10 }] }],
])('has up to %i transactions in flight: case %#', async (mostInFlight, options) => {
  expect(await imported([], options)).toMatchObject({ ending: 'complete', keys: '0123456789', mostInFlight });
});

it.each<[string, Disturbance[], Report['ending'], number]>([
  ['a conflict', [{ kind: 'put', key: '3', value: 'theirs' }], 'changed', 0],
  ['a refusal', [{ kind: 'refused' }], 'failed', 0],
  ['a stop', [{ kind: 'stop' }], 'stopped', 0],
  ['a refusal and a lost request', [{ kind: 'refused' }, { kind: 'lost request' }], 'failed', 1],
  ['two lost requests', [{ kind: 'lost request' }, { kind: 'lost request' }], 'failed', 2],
  ['a stop and a lost request', [{ kind: 'stop' }, NONE, NONE, { kind: 'lost request' }], 'failed', 1],
])('counts the transactions that were in flight at %s', async (_, disturbances, ending, unknown) => {
  const report = await imported(disturbances);
  const done = report.doneSteps.map(({ step }) => step.key);
  expect(report).toMatchObject({ ending, unknown, total: 10, keys: done.sort().join('') });
  expect(report.done).toBeGreaterThan(3);
});
