import { expect, it } from 'vitest';
import { timelineOf } from '../src/batch/report.js';
import { runSeed } from '../src/batch/run-seed.js';

// `npm run sim -- --seed N` repeats a run, and shrinks it.
it.each([
  { seed: 2, about: 'keys, watches and leases', labels: ['call /etcdserverpb.Watch/Watch'] },
  { seed: 6, about: 'keys and elections', labels: ['call /etcdserverpb.KV/Txn'] },
  { seed: 37, about: 'a small quota', labels: ['branch emergency compaction', 'branch quota reached'] },
])('a simulated cluster breaks no rule: seed $seed, with $about', async ({ seed, labels }) => {
  const result = await runSeed({ world: 'cluster', seed, wantsNotes: true });
  expect(result.violation, timelineOf(result)).toBeUndefined();
  expect(result.counts.map(([label]) => label)).toEqual(expect.arrayContaining(labels));
});

it.each([5, 6, 9, 16])('an operator who recovers in a random order breaks no rule: seed %i', async (seed) => {
  const result = await runSeed({ world: 'recoveries', seed, wantsNotes: true });
  expect(result.violation, timelineOf(result)).toBeUndefined();
});
