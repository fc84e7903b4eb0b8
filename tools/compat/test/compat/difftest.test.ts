import { findEtcd, findKontiki } from '@kontiki-tools/harness';
import { beforeEach, expect, it } from 'vitest';
import { runDifftest } from '../../src/difftest/difftest.js';
import type { Put, Txn } from '../../src/difftest/operation.js';
import { Pair } from '../../src/difftest/pair.js';
import { replayHistory } from '../../src/difftest/replay-history.js';

beforeEach((context) => {
  const missing =
    findEtcd() === undefined
      ? 'there is no etcd to compare with (tools/setup/install-etcd.sh brings one)'
      : findKontiki() === undefined
        ? 'the server is not built (npm run build)'
        : undefined;
  if (missing !== undefined) {
    console.log(`SKIPPED: ${missing}`);
    context.skip(missing);
  }
});

// Random histories seldom come to this, so they would not show that a new etcd crashes with other words.
it.each(['ignoreValue', 'ignoreLease'])(
  'does not send etcd a put with %s of a deleted key, which would crash it',
  async (flag) => {
    const put: Put = {
      kind: 'put',
      key: 'a',
      value: '',
      lease: 0n,
      prevKv: false,
      ignoreValue: false,
      ignoreLease: false,
    };
    const txn = (...success: Txn['success']): Txn => ({
      kind: 'txn',
      compares: [],
      moreCompares: 0,
      success,
      failure: [],
    });
    const operations = [
      put,
      txn({ kind: 'delete', key: '\0', end: '\0', prevKv: false }, txn({ ...put, [flag]: true })),
    ];
    const pair = await Pair.start({ against: 'kontiki' });
    try {
      const { difference, ended } = await replayHistory({ fresh: true, operations }, pair, new Map(), new Map());
      expect({ difference, ended }).toEqual({});
    } finally {
      await pair.dispose();
    }
  },
);

it('Kontiki answers random histories as etcd does', async () => {
  const summary = await runDifftest({
    runs: 1_000_000,
    // A fixed seed; `npm run tool -- difftest` uses new ones.
    seed: Number(process.env['KONTIKI_SEED'] ?? 20_261_125),
    against: 'kontiki',
    timeMs: 60_000,
    shrinkMs: 60_000,
  });
  for (const { text } of summary.found) console.log(text);
  console.log(
    `${summary.runs} runs, ${summary.operations} operations, exceptions: ${JSON.stringify([...summary.uses])}`,
  );
  expect(summary.found.map(({ text }) => text)).toEqual([]);
  expect(summary.runs).toBeGreaterThan(10);
});
