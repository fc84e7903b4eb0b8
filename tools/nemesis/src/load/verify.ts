import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster } from '@kontiki-tools/harness';
import {
  currentRevision,
  readLog,
  readSnapshot,
  type Snapshot,
  type Violation,
  writtenValues,
} from '../check/index.js';
import { crashesOf } from '../scenario.js';
import { type ClusterEvidence, checkEvidence, type MemberHash } from './check-cluster.js';
import type { Load } from './load.js';
import { LoadRecord } from './record.js';
import { catchUp } from './watcher.js';

/** The result of the checks at a quiet point. */
export interface Verdict {
  readonly violations: readonly Violation[];
  readonly revision: number;
  readonly acknowledged: number;
  readonly unknown: number;
  readonly reads: number;
  readonly serializable: number;
  /** The number of steps of the linearizability search. */
  readonly steps: number;
  /** Everything observed in the interval. */
  readonly evidence: ClusterEvidence;
}

/**
 * Pauses the load, waits until the cluster is idle, compares everything observed with the history that every member
 * reports, and begins the next interval of the load.
 *
 * @throws Error if the cluster does not become idle, which it must with all links and members working
 */
export async function verify(cluster: Cluster, load: Load): Promise<Verdict> {
  await load.pause();
  await cluster.waitHealthy();
  const revision = await cluster.waitSettled();
  const { record } = load;
  const logs = await Promise.all(
    cluster.awake.map(async ({ name, client }) => {
      const log = await readLog(client, record.base.revision + 1, revision);
      // A lease that expires meanwhile belongs to the next interval.
      return { member: name, log: log.filter((commit) => commit.revision <= revision) };
    }),
  );
  const log = logs[0]?.log ?? [];
  const end = await endState(cluster, revision);
  const cancellations = await catchUp(load.watchers, log);
  for (const { name, term, leader } of await cluster.status()) record.addLeader({ member: name, term, leader });
  const evidence: ClusterEvidence = {
    base: record.base,
    attempts: [...record.attempts, ...record.expiries()],
    reads: record.reads,
    serializable: record.serializable,
    registers: record.registers.operations(),
    revisions: record.revisions,
    leaders: [...record.leaders],
    watches: load.takeTraces(revision),
    logs,
    end,
    hashes: await hashesOf(cluster, revision),
    faults: [
      ...record.faults.map((text) => ({ rule: 'unexpected error', text })),
      ...cancellations,
      ...crashesOf(cluster),
    ],
  };
  const { violations, steps } = checkEvidence(evidence);
  markLeasesOver(record, end);
  load.beginInterval(new LoadRecord(end, record, writtenValues(log)));
  return {
    violations,
    revision,
    acknowledged: record.count('acked'),
    unknown: record.count('unknown'),
    reads: record.reads.length,
    serializable: record.serializable.length,
    steps,
    evidence,
  };
}

/** The state of an idle cluster, from which a load can begin. */
export async function startingPoint(cluster: Cluster): Promise<Snapshot> {
  return endState(cluster, await cluster.waitSettled());
}

async function endState(cluster: Cluster, revision: number): Promise<Snapshot> {
  const member = cluster.awake[0];
  if (member === undefined) throw new Error('no member is awake');
  if (revision === 1) return { revision: await currentRevision(member.client), entries: new Map() };
  const snapshot = await readSnapshot(member.client, revision);
  if (snapshot === undefined) throw new Error(`revision ${revision} is compacted, though it is the last`);
  return snapshot;
}

/**
 * The hash of the history from every member; it only covers what is not compacted, so the compacted revisions must
 * agree first.
 */
async function hashesOf(cluster: Cluster, revision: number): Promise<readonly MemberHash[]> {
  const deadline = performance.now() + 20_000;
  for (;;) {
    const hashes = await Promise.all(
      cluster.awake.map(async ({ name, client }) => {
        const reply = await client.maintenance.hashKV({ revision });
        if (!reply.ok) throw new Error(`${name} gives no hash: ${reply.details}`);
        const { hash, compactRevision } = reply.response;
        return { member: name, hash, compactRevision };
      }),
    );
    const points = new Set(hashes.map(({ compactRevision }) => compactRevision));
    if (points.size === 1 || performance.now() > deadline) return hashes;
    await sleep(100);
  }
}

/** A lease that has no keys and cannot get any more does not affect the state. */
function markLeasesOver(record: LoadRecord, end: Snapshot): void {
  const held = new Set([...end.entries.values()].map(({ lease }) => lease));
  for (const { write, outcome } of record.attempts) {
    if (write.kind === 'put' && outcome.kind === 'unknown') held.add(write.lease);
  }
  for (const lease of record.leases) if (!held.has(lease.id)) lease.over = true;
}
