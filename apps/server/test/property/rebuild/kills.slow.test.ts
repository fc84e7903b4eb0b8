import type { Operation } from '@kontiki/std/testing';
import { type Machine, SimulatedCluster } from '@kontiki-tools/sim';
import { describe, expect, it } from 'vitest';

/** `KONTIKI_HISTORIES` tries every point; else every so many, beginning where the seed says. */
const STRIDE = process.env['KONTIKI_HISTORIES'] === undefined ? 24 : 1;
const OFFSET = Number(process.env['KONTIKI_SEED'] ?? Date.now()) % STRIDE;

interface Setting {
  readonly flags: readonly string[];
  readonly hasReplica?: boolean;
  /** Whether nothing can be renamed from the log directory into the data directory. */
  readonly isOtherDisk?: boolean;
}

const SETTINGS: Readonly<Record<string, Setting>> = {
  'three voters': { flags: [] },
  'beside a read replica, with the log inside `member`': {
    flags: ['--wal-dir=/data/member/snap/log'],
    hasReplica: true,
  },
  'with the log on a disk of its own': { flags: ['--wal-dir=/log/'], isOtherDisk: true },
};

/**
 * Rebuilds m1, whose flags name only itself. `disturb` may kill machines; each is started again a second later. The
 * cluster is judged no earlier than `disturbedForMs` after the start, even if the rebuild is over by then.
 */
async function rebuild(
  { flags, hasReplica, isOtherDisk }: Setting,
  seed: number,
  disturb: (cluster: SimulatedCluster, target: Machine) => void,
  disturbedForMs = 0,
): Promise<'rebuilt' | 'unchanged'> {
  const cluster = await SimulatedCluster.grown(3, flags, seed);
  try {
    if (hasReplica) await cluster.add({ isLearner: true, flags: ['--read-replica'] });
    const [target, second, third] = cluster.machines as [Machine, Machine, Machine];
    // Half of the histories rebuild the leader.
    if (seed % 2 === 0) await cluster.wait(target.member!.members.moveLeader(third.member!.consensus.memberId));
    const { roles } = cluster;
    const { memberId: id, revision } = {
      memberId: target.member!.consensus.memberId,
      revision: target.member!.consensus.revision(),
    };
    const oldLog = target.disk.paths().filter((path) => path.endsWith('.wal'));
    disturb(cluster, target);
    if (isOtherDisk) separateDisks(target);
    const supervisor = cluster.time.clock.every(1000, () => {
      for (const machine of cluster.machines) if (!machine.isRunning) machine.start();
    });
    // The caller does not wait: it may have been killed.
    second.member!.rebuilds.start(id).catch(() => {});
    const startedMs = cluster.time.clock.monotonic();
    const phase = () => cluster.leader?.member?.membership.rebuildOf(id)?.phase;
    await cluster.until('the end of the rebuild', () => {
      for (const { member } of cluster.machines)
        if (member?.consensus.isLeader) expect(member.consensus.raft().confState.voters).not.toHaveLength(1);
      const elapsedMs = cluster.time.clock.monotonic() - startedMs;
      const isOver = elapsedMs > disturbedForMs && (phase() === undefined ? elapsedMs > 4000 : phase() === 'done');
      return isOver && cluster.leader && cluster.machines.every(({ member }) => member?.consensus.hasLeader);
    });
    supervisor.cancel();
    target.onDisk = () => {};
    expect(cluster.roles).toEqual(roles);
    expect(await cluster.hashes()).toHaveLength(1);
    expect(target.member!.consensus.revision()).toBe(revision + 1);
    const kept = target.disk.paths().filter((path) => /member\.removed-\d+.*\.wal$/.test(path));
    if (phase() === undefined) {
      expect([target.member!.consensus.memberId, kept]).toEqual([id, []]);
      return 'unchanged';
    }
    expect(target.member!.consensus.memberId).not.toBe(id);
    expect(kept.map(nameOf)).toEqual(expect.arrayContaining(oldLog.map(nameOf).slice(-1)));
    expect(target.disk.paths().filter((path) => path.includes('rejoin.json'))).toEqual([]);
    return 'rebuilt';
  } finally {
    cluster.stop();
  }
}

function nameOf(path: string): string {
  return path.slice(path.lastIndexOf('/'));
}

function separateDisks(machine: Machine): void {
  const { onDisk } = machine;
  let folder = '';
  machine.onDisk = (operation) => {
    const { kind, path } = operation;
    if (kind === 'makeDirectory') folder = path;
    if (kind === 'rename' && path.startsWith('/log') && folder.startsWith('/data/member.removed')) {
      throw Object.assign(new Error('cross-device link'), { code: 'EXDEV' });
    }
    return onDisk(operation);
  };
}

const CHANGES: readonly Operation['kind'][] = [
  'makeDirectory',
  'rename',
  'remove',
  'write',
  'datasync',
  'syncDirectory',
];

describe.each(Object.entries(SETTINGS))('a rebuild, %s,', (_, setting) => {
  it.each(['kill', 'power cut'] as const)(
    'ends well after a %s of the member at any change of its disk',
    async (how) => {
      let point = OFFSET;
      for (let wasHit = true; wasHit; point += STRIDE) {
        wasHit = false;
        const outcome = await rebuild(setting, point, (_, target) => {
          let changes = 0;
          target.onDisk = ({ kind }) => {
            if (!CHANGES.includes(kind) || changes++ !== point) return;
            wasHit = true;
            target.kill(how);
          };
        }).catch((cause: unknown) => Promise.reject(new Error(`at change ${point}: ${cause}`, { cause })));
        if (!wasHit) expect(outcome).toBe('rebuilt');
      }
      expect(point).toBeGreaterThan(50);
    },
  );

  const victims: Readonly<Record<string, (cluster: SimulatedCluster) => readonly (Machine | undefined)[]>> = {
    'the leader': (cluster) => [cluster.leader],
    'the member that was asked': (cluster) => [cluster.machines[1]],
    'all members': (cluster) => cluster.machines,
  };
  // Around the removal, the addition, the join and the promotion.
  const TIMES_MS = [
    0, 2, 4, 6, 7, 8, 9, 10, 11, 12, 100, 261, 262, 263, 264, 265, 600, 646, 650, 746, 2000, 4000, 5940, 7000,
  ];
  it.each(Object.entries(victims))('ends well or has changed nothing after a power cut of %s', async (_, choose) => {
    const outcomes = new Set<string>();
    for (const [i, atMs] of TIMES_MS.entries()) {
      if (i % STRIDE !== OFFSET && atMs !== 100) continue;
      for (const seed of [2 * i, 2 * i + 1]) {
        const cutPower = (cluster: SimulatedCluster): void => {
          cluster.time.clock.after(atMs, () => {
            for (const machine of choose(cluster)) machine?.kill('power cut');
          });
        };
        const outcome = await rebuild(setting, seed, cutPower, atMs).catch((cause: unknown) =>
          Promise.reject(new Error(`at ${atMs} ms, seed ${seed}: ${cause}`, { cause })),
        );
        outcomes.add(outcome);
      }
    }
    expect(outcomes).toContain('rebuilt');
  });
});
