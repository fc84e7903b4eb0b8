import { findEtcd, findKontiki } from '@kontiki-tools/harness';
import { expect, it } from 'vitest';
import { type Plan, runRound } from '../../src/copies/round.js';

const PLANS: readonly Plan[] = [
  { route: ['kontiki', 'kontiki', 'kontiki'], tool: 'cp', placement: 'over', end: 'stop', writes: 50 },
  { route: ['etcd', 'kontiki', 'etcd'], tool: 'cp', placement: 'over', end: 'kill', writes: 50 },
  { route: ['kontiki', 'etcd', 'kontiki'], tool: 'cp', placement: 'over', end: 'stop', writes: 50 },
  { route: ['etcd', 'kontiki', 'kontiki'], tool: 'tar', placement: 'beside', end: 'stop', writes: 50 },
];

// A copy under load may be refused, as by etcd: `npm run tool -- nemesis copies` counts those.
it.for(PLANS)('a copy of a running member is put back over its directory: $route', async (plan, context) => {
  if (findKontiki() === undefined || (plan.route.includes('etcd') && findEtcd() === undefined)) {
    console.log('SKIPPED: the server is not built, or there is no etcd (tools/setup/install-etcd.sh brings one)');
    context.skip('a program is missing');
  }
  expect(await runRound({ ...plan, isIdle: true })).toEqual({ kind: 'started', copyError: undefined, detail: '' });
});
