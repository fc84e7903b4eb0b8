import { setTimeout as sleep } from 'node:timers/promises';
import { Cluster, type ClusterMember, type ServerKind, type SmallDisk, statusOf, until } from '@kontiki-tools/harness';
import { moveToSmallDisk } from '../faults/full-disk.js';
import { TROUBLE_FAULTS, type TroubleFault, type TroubleName, VICTIM_VALUE } from './faults.js';
import { SteadyWriter } from './steady-writer.js';

/** Of the member in trouble. The replica of etcd is a learner. */
export const ROLES = ['follower', 'leader', 'replica'] as const;
export type Role = (typeof ROLES)[number];

export interface Cell {
  readonly trouble: TroubleName;
  readonly role: Role;
  readonly server: ServerKind;
  /** The path of etcd. */
  readonly etcd?: string | undefined;
  /** Duration of the trouble. */
  readonly seconds: number;
}

export interface Measurement {
  /** The longest time in which one of the healthy voters acknowledged no write. */
  readonly pauseMs: number;
  /** Writes were still not acknowledged at the end. */
  readonly isStopped: boolean;
  readonly slowestMs: number;
  readonly errors: readonly string[];
  /** Whether the member in trouble leads at the end. */
  readonly leads: boolean;
  /** HTTP statuses of the member in trouble at the end; 0 for no response. */
  readonly livez: number;
  readonly readyz: number;
}

const START_MS = 60_000;
const WARM_UP_MS = 1_500;
/** Longer than an election. */
const STOPPED_MS = 3_000;
const PROBE_MS = 2_000;
const VALUE = Buffer.from(VICTIM_VALUE);

/** Starts three voters, gives one member a trouble while the healthy voters get writes, and disposes of all. */
export async function measure({ trouble, role, server, etcd, seconds }: Cell): Promise<Measurement> {
  const fault: TroubleFault = TROUBLE_FAULTS[trouble];
  // Without it etcd notices nothing, and serves the damaged value.
  const check = trouble === 'corruption' && server === 'etcd' ? ['--corrupt-check-time=2s'] : [];
  const flags = ['--strict-reconfig-check=false', ...check];
  const cluster = await Cluster.start({ size: 3, kind: server, flags, ...(etcd !== undefined && { etcd }) });
  let disk: SmallDisk | undefined;
  let writers: readonly SteadyWriter[] = [];
  try {
    const voters = cluster.members;
    const member = role === 'replica' ? await addReplica(cluster) : voters[2]!;
    if (fault.disk !== undefined) {
      disk = await moveToSmallDisk(member, fault.disk);
      cluster.restart(member);
      await (role === 'replica' ? untilLearner(member) : member.process.ready());
    }
    await makeLeader(cluster, role === 'leader' ? member : voters[0]!);
    const written = await voters[0]!.client.kv.put({ key: Buffer.from('victim'), value: VALUE });
    if (!written.ok) throw new Error(`no write succeeds before the trouble: ${written.details}`);
    writers = voters
      .filter((voter) => voter !== member)
      .slice(0, 2)
      .map((voter) => new SteadyWriter(voter, fault.valueBytes));
    await sleep(WARM_UP_MS);
    fault.inject({ cluster, member, disk });
    // Only now, because this process has waited for the injection.
    for (const writer of writers) writer.reset();
    await sleep(seconds * 1_000);
    const records = writers.map(({ record }) => record);
    const [livez, readyz, leader] = await Promise.all([
      probe(member, 'livez'),
      probe(member, 'readyz'),
      cluster.leader(),
    ]);
    return {
      pauseMs: Math.max(...records.map(({ pauseMs }) => pauseMs)),
      isStopped: records.some(({ silentMs }) => silentMs > STOPPED_MS),
      slowestMs: Math.max(...records.map(({ slowestMs }) => slowestMs)),
      errors: [...new Set(records.flatMap(({ errors }) => [...errors]))],
      leads: leader === member,
      livez,
      readyz,
    };
  } finally {
    for (const writer of writers) writer.stop();
    // A process that waits for a frozen disk cannot be killed.
    disk?.thaw();
    await Promise.all(cluster.members.map((member) => member.kill()));
    disk?.unmount();
    await cluster.dispose();
  }
}

async function addReplica(cluster: Cluster): Promise<ClusterMember> {
  const flags = cluster.kind === 'kontiki' ? ['--read-replica'] : [];
  const replica = await cluster.add(cluster.members[0]!, { learner: true, flags });
  await untilLearner(replica);
  return replica;
}

/** A learner of etcd rejects the request that tells whether other members are ready. */
async function untilLearner(member: ClusterMember): Promise<void> {
  const follows = async (): Promise<boolean> => {
    const status = await statusOf(member);
    return status?.isLearner === true && status.leader !== 0n;
  };
  await until(follows, `${member.name} as a learner with a leader`, { timeoutMs: START_MS });
}

async function makeLeader(cluster: Cluster, wanted: ClusterMember): Promise<void> {
  for (let attempt = 0; attempt < 20; attempt++) {
    const leader = await cluster.waitForLeader();
    if (leader === wanted) return;
    await leader.client.maintenance.moveLeader({ targetID: wanted.id! });
    await sleep(100);
  }
  throw new Error(`${wanted.name} does not become the leader`);
}

function probe({ process }: ClusterMember, path: string): Promise<number> {
  const response = fetch(`${process.clientUrl}/${path}`, { signal: AbortSignal.timeout(PROBE_MS) });
  return response.then((found) => found.text().then(() => found.status)).catch(() => 0);
}
