/* Members whose databases reach their quota: first with history, amid faults, and then with live keys. */
import { NOSPACE } from '@kontiki/cluster';
import { rpc } from '@kontiki/proto';
import { between, chance, pick } from '@kontiki/sim/internal';
import { fromLatin1, type Random } from '@kontiki/std';
import type { Cluster } from '../cluster/cluster.js';
import type { Settings } from '../cluster/settings.js';
import { onCall } from '../workloads/operator.js';
import { attempt, call, User } from '../workloads/workload.js';
import type { Schedule } from '../world/schedule.js';
import { missingForRecovery, RECOVERY_BOUND_MS } from './liveness.js';

const { range, put, deleteRange, compact } = rpc.KVDefinition.methods;
const VALUE_BYTES = 3000;
const STEP_BOUND_MS = 300_000;

export interface Quota {
  readonly bytes: number;
  /** `--emergency-compaction-retention`; 0 disables emergency compaction. */
  readonly retention: number;
}

/** A quota that 50 to 80 values fill. */
export function drawQuota(random: Random): Quota {
  return { bytes: between(random, 50, 80) * VALUE_BYTES, retention: chance(random, 750) ? between(random, 1, 10) : 0 };
}

export function withQuota(settings: Settings, { bytes, retention }: Quota): Settings {
  const flags = [`--quota-backend-bytes=${bytes}`, `--emergency-compaction-retention=${retention}`];
  return { ...settings, flags: [...settings.flags, ...flags, '--auto-compaction-retention=0'], priorities: [] };
}

/**
 * With emergency compaction, history never stops writes for long, and the retained revisions stay. Live keys raise
 * NOSPACE, and deleting and compacting ends it. After each step, every member has all keys of the model.
 */
export async function checkFullDatabase(cluster: Cluster, schedule: Schedule, quota: Quota): Promise<void> {
  const { world } = cluster;
  const { keys } = cluster.checks.model;
  const [chaos, onDuty] = [new AbortController(), new AbortController()];
  const user = new User(cluster, 'filler', onDuty.signal);
  const client = cluster.connect(user.process, { timeout: 5000 });
  const valuesInQuota = quota.bytes / VALUE_BYTES;
  /** The keys that were acknowledged and not deleted. The model would also follow a delete that no client has asked for. */
  const liveKeys = new Set<string>();
  const write = async (key: string): Promise<unknown> => {
    await call(client, put, { key: fromLatin1(key), value: fromLatin1(user.uniqueValue().padEnd(VALUE_BYTES, '.')) });
    return liveKeys.add(key);
  };
  const overwrite = (): Promise<unknown> => write(`hot/${user.random.int(3)}`);
  const hasAlarm = (): boolean => (cluster.leader?.member?.alarms.list(NOSPACE).length ?? 0) > 0;
  let requestedRevision = 0;
  world.onBranch((_, branch) => {
    if (branch !== 'emergency compaction' || keys.compactedRevision === requestedRevision) return;
    const kept = keys.revision - keys.compactedRevision;
    if (quota.retention === 0 || kept < quota.retention) world.fail('quota', `only ${kept} revisions are kept`);
  });

  // These keys are never written again, so every compaction passes their only version.
  await step('writing old keys', async () => {
    for (let i = 0; i < 5; i++) await insist(() => write(`old/${i}`));
  });
  void onCall(new User(cluster, 'on-call', onDuty.signal), () => chaos.signal.aborted);
  const writing = new User(cluster, 'writer', chaos.signal).repeat(100, overwrite);
  await schedule.runChaos(() => cluster.leader?.host);
  chaos.abort();
  await world.settle('calls end', RECOVERY_BOUND_MS, 'the writer', writing);
  if (quota.retention === 0) await world.settle('quota', STEP_BOUND_MS, 'a compaction', compactAll());
  await recover();

  if (quota.retention > 0) {
    await step('overwriting more than the quota', async () => {
      for (let i = 0; i < 1.5 * valuesInQuota; i++) await insist(overwrite);
    });
  }
  await step('filling the quota with live keys', async () => {
    for (let count = 0; !hasAlarm(); await user.think(50)) {
      if ((await attempt(write(`new/${count}`))) !== undefined) count++;
      // A member may overdraw its quota by as much again while it tries to free space.
      if (count > 2.5 * valuesInQuota) throw new Error(`${count} values raise no alarm`);
    }
  });
  world.count('branch quota reached');
  await step('a restart', async () => {
    pick(user.random, cluster.hosts).host.end(pick(user.random, ['kill', 'power cut'] as const));
  });
  await step('deleting and compacting', async () => {
    await insist(() => call(client, deleteRange, { key: fromLatin1('new/'), rangeEnd: fromLatin1('new0') }));
    for (const key of liveKeys) if (key.startsWith('new/')) liveKeys.delete(key);
    await compactAll();
  });
  await recover();
  await step('a put after the alarm', () => insist(overwrite));
  onDuty.abort();
  await world.settle(
    'calls end',
    30_000,
    'closing the clients',
    Promise.all(cluster.clients.map((each) => each.close())),
  );

  async function step(what: string, work: () => Promise<void>): Promise<void> {
    world.note('phase', what);
    await world.settle('quota', STEP_BOUND_MS, what, work().then(readAllKeys));
  }

  /** The checks of calls compare each response with the model. */
  async function readAllKeys(): Promise<void> {
    const everything = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) };
    for (const { clientUrl: endpoint } of cluster.hosts)
      await insist(() => call(client, range, everything, { endpoint }));
    const lost = [...liveKeys].filter((start) => keys.read({ start, end: undefined }).length === 0);
    if (lost.length > 0) world.fail('quota', `live keys are lost: ${lost}`);
  }

  function compactAll(): Promise<void> {
    return insist(async () => {
      requestedRevision = keys.revision;
      return keys.compactedRevision === keys.revision || call(client, compact, { revision: keys.revision });
    });
  }

  async function insist(request: () => Promise<unknown>): Promise<void> {
    while ((await attempt(request())) === undefined) await user.think(500);
  }

  function recover(): Promise<void> {
    return world.await('recovery', RECOVERY_BOUND_MS, () => missingForRecovery(cluster));
  }
}
