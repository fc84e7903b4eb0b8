import { setTimeout as sleep } from 'node:timers/promises';
import { type Cluster, type ClusterMember, formerlyExperimental } from '@kontiki-tools/harness';
import { milliseconds, type Nemesis, pick } from './context.js';

const SNAPSHOT_ENTRIES = 60;
const CATCH_UP_ENTRIES = 20;
/**
 * The lag after which the leader's log surely no longer has the missing entries, although it keeps them until a
 * snapshot is safe.
 */
const LAG_ENTRIES = 10 * (SNAPSHOT_ENTRIES + CATCH_UP_ENTRIES);

export const ABSENCES = ['cut off', 'paused', 'killed'] as const;
export type Absence = (typeof ABSENCES)[number];

/** The time limit without any write on the side with a leader. */
const STANDSTILL_MS = 60_000;

/** etcd does not compact its log for this long after it sent a snapshot, so that the receiver can catch up. */
const ETCD_TRUCE_MS = 31_000;

/**
 * A follower is disconnected until the leader has discarded the log entries it needs: it must catch up with a snapshot.
 */
export const lagging: Nemesis = {
  name: 'lagging',
  description: 'a follower behind the compacted log catches up by snapshot while writes go on; --rounds times',
  size: ({ members }) => members,
  flags: shortLogs,
  async run({ cluster, load, random, say, check }, { rounds }) {
    let snapshots = 0;
    let counted = true;
    let truceUntil = 0;
    for (let round = 1; round <= rounds; round++) {
      load.start();
      const leader = await cluster.waitForLeader();
      const follower = pick(
        random,
        cluster.members.filter((member) => member !== leader),
      );
      const how = pick(random, ABSENCES);
      const before = await snapshotsTaken(follower);
      await holdBack(cluster, follower, how);
      await sleep(Math.max(0, truceUntil - performance.now()));
      await lag(cluster, follower);
      const startedAt = performance.now();
      release(cluster, follower, how);
      await follower.process.ready();
      const took = performance.now() - startedAt;
      if (cluster.kind === 'etcd') truceUntil = performance.now() + ETCD_TRUCE_MS;
      await sleep(500);
      const { revision } = await check();
      const after = await snapshotsTaken(follower);
      // A killed process counts from zero again.
      const taken = after === undefined ? undefined : after - (how === 'killed' ? 0 : (before ?? 0));
      if (taken === undefined) counted = false;
      else if (taken === 0) throw new Error(`${follower.name} was ${how} and behind the log, but took no snapshot`);
      snapshots += taken ?? 0;
      say(`round ${round}: ${follower.name} ${how}, served again after ${milliseconds(took)}, revision ${revision}`);
    }
    const took = counted ? `${snapshots} snapshots received` : 'snapshots received: the members have no metric for it';
    return [`${rounds} followers left behind, ${took}`];
  },
};

/** Flags with which members discard old log entries early. */
export function shortLogs(): readonly string[] {
  return [
    `--snapshot-count=${SNAPSHOT_ENTRIES}`,
    `${formerlyExperimental('snapshot-catchup-entries')}=${CATCH_UP_ENTRIES}`,
  ];
}

/** Keeps a member from receiving anything until {@link release}. */
export async function holdBack(cluster: Cluster, follower: ClusterMember, how: Absence): Promise<void> {
  if (how === 'paused') follower.pause();
  else if (how === 'killed') await follower.kill();
  else {
    for (const other of cluster.members) {
      if (other !== follower) cluster.links.setBoth(follower.name, other.name, { cut: 'vanish' });
    }
  }
}

export function release(cluster: Cluster, follower: ClusterMember, how: Absence): void {
  if (how === 'paused') follower.resume();
  else if (how === 'killed') cluster.restart(follower);
  else cluster.links.heal();
}

/** Waits until the others are far enough ahead. */
export async function lag(cluster: Cluster, follower: ClusterMember): Promise<void> {
  const indexOfOthers = async (): Promise<number> => {
    const views = await cluster.status();
    return Math.max(0, ...views.filter(({ name }) => name !== follower.name).map(({ appliedIndex }) => appliedIndex));
  };
  const begin = await indexOfOthers();
  let reached = begin;
  for (let deadline = performance.now() + STANDSTILL_MS; reached < begin + LAG_ENTRIES;) {
    const index = await indexOfOthers();
    if (index > reached) deadline = performance.now() + STANDSTILL_MS;
    else if (performance.now() > deadline) throw new Error(`nothing was written for ${STANDSTILL_MS} ms`);
    reached = Math.max(reached, index);
    await sleep(100);
  }
}

/** The number of snapshots a member has received since its start; undefined if it does not report it. */
export async function snapshotsTaken(member: ClusterMember): Promise<number | undefined> {
  const { text } = await member.metrics();
  if (!text.includes('etcd_network_')) return undefined;
  const counts = text.matchAll(/^etcd_network_snapshot_receive_success\{[^}]*\} ([0-9.e+]+)$/gm);
  return [...counts].reduce((sum, match) => sum + Number(match[1]), 0);
}
