import { findEtcd } from '@kontiki-tools/harness';
import { expect, it } from 'vitest';
import { runDifftest } from '../../src/difftest/difftest.js';
import type { Operation } from '../../src/difftest/operation.js';
import { memoryServer } from '../../src/difftest/testing/memory-server.js';

/** The operations that programs under test use, without members, alarms and invalid messages. */
const SERVED: ReadonlySet<Operation['kind']> = new Set([
  'range',
  'put',
  'delete',
  'txn',
  'compact',
  'grant',
  'revoke',
  'timeToLive',
  'keepAlive',
  'leases',
  'expire',
  'watch',
  'cancelWatch',
  'progress',
  'hashKv',
  'status',
  'memberList',
]);

/** A short run; `npm run tool -- difftest` runs more. */
const RUNS = 10;

it('an etcd in memory answers random histories as etcd does', async (context) => {
  if (findEtcd() === undefined) {
    const missing = 'there is no etcd to compare with (tools/setup/install-etcd.sh brings one)';
    console.log(`SKIPPED: ${missing}`);
    context.skip(missing);
    return;
  }
  const summary = await runDifftest({
    runs: RUNS,
    seed: Number(process.env['KONTIKI_SEED'] ?? 20_261_217),
    against: 'kontiki',
    createServerUnderTest: memoryServer,
    admits: ({ kind }) => SERVED.has(kind),
    shrinkMs: 30_000,
  });
  for (const { text } of summary.found) console.log(text);
  console.log(`${summary.runs} runs, ${summary.operations} operations`);
  expect(summary.found.map(({ text }) => text)).toEqual([]);
  expect(summary.runs).toBe(RUNS);
});
