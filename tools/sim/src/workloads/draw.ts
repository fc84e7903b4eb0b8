import { chance } from '@kontiki/sim/internal';
import type { Random } from '@kontiki/std';
import { backup } from './backup.js';
import { bulkRequests } from './bulk.js';
import { compactions, keyRequests, readers, typedPuts } from './keys.js';
import { leases, lockServices, recipes, renewals } from './leases.js';
import { maintenance } from './maintenance.js';
import { operator } from './operator.js';
import { quotas } from './quotas.js';
import { unauthorizedCalls } from './unauthorized.js';
import { administration, guest } from './users.js';
import { typedWatch, watchRequests } from './watches.js';
import type { Workload } from './workload.js';

/** @returns the workloads of a run, by the names of their users. A few, so that each of them gets far */
export function drawWorkloads(random: Random, clocksDrift: boolean): ReadonlyMap<string, Workload> {
  const holder: Workload = (user) => recipes(user, clocksDrift);
  /** Each group is in so many of a thousand runs. */
  const groups: readonly (readonly [perMille: number, Readonly<Record<string, Workload>>])[] = [
    [1000, { keys1: keyRequests }],
    [350, { keys2: keyRequests }],
    [350, { puts: typedPuts }],
    [200, { readers }],
    [200, { compactions }],
    [300, { watches1: watchRequests }],
    [250, { watches2: watchRequests }],
    [250, { watch: typedWatch }],
    [250, { leases }],
    [200, { renewals }],
    [250, { holder1: holder, holder2: holder }],
    [150, { candidate1: lockServices, candidate2: lockServices }],
    [200, { admin: administration, guest, stranger1: unauthorizedCalls }],
    [300, { runbook: maintenance }],
    [400, { operator }],
    [80, { backup }],
    [200, { bulk: bulkRequests }],
    [400, { stranger2: unauthorizedCalls }],
    [250, { quotas }],
  ];
  return new Map(groups.flatMap(([perMille, users]) => (chance(random, perMille) ? Object.entries(users) : [])));
}
