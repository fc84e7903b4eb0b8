import { cpSync, renameSync, rmSync, statSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { type ClusterMember, SmallDisk, type SmallDiskKind } from '@kontiki-tools/harness';
import { median, milliseconds, type Nemesis, type NemesisContext, pick } from './context.js';

/** More than the 128 MiB that must be free before a member accepts writes again. */
const DISK_MEGABYTES = 256;
/** The disk is full for this long. */
const FULL_MS = 4_000;
const PATIENCE_MS = 30_000;

/** Fills the disks of one or all members with another file, and frees them; no member may end or need help. */
export const fullDisk: Nemesis = {
  name: 'full-disk',
  description:
    'fill the disk of the leader, of a follower or of all members under load, then free it; --rounds; needs root',
  size: ({ members }) => members,
  flags: () => [],
  async run(context, { rounds }) {
    const { cluster, load, random, say, check } = context;
    const disks = new Map<ClusterMember, SmallDisk>();
    try {
      for (const [i, member] of cluster.members.entries()) {
        disks.set(member, await moveToSmallDisk(member, i === 0 ? 'ext4' : 'tmpfs'));
        cluster.restart(member);
        await cluster.waitHealthy();
      }
      const times: number[] = [];
      for (let round = 1; round <= rounds; round++) {
        const leader = await cluster.waitForLeader();
        const others = cluster.members.filter((member) => member !== leader);
        const [name, full] = (
          [
            ['all members', cluster.members],
            ['the leader', [leader]],
            ['a follower', others.length === 0 ? [leader] : [pick(random, others)]],
          ] as const
        )[(round - 1) % 3]!;
        load.start();
        await sleep(1_000);
        for (const member of full) disks.get(member)!.fill();
        await sleep(FULL_MS);
        const reads = await readEverywhere(context);
        for (const member of full) disks.get(member)!.free();
        const took = await load.timeToWrite(`f${round}`, PATIENCE_MS);
        if (took === undefined) throw new Error(`no write succeeded within ${PATIENCE_MS} ms after the disk was freed`);
        times.push(took);
        await sleep(500);
        const { revision, acknowledged } = await check();
        say(
          `round ${round}: the disk of ${name} was full; ${reads}; accepted writes ${milliseconds(took)} after it was ` +
            `freed; ${acknowledged} acknowledged writes are there, revision ${revision}`,
        );
      }
      return [
        `${times.length} times a full disk; from free space to the next acknowledged write: median ${milliseconds(median(times))}, ` +
          `maximum ${milliseconds(Math.max(...times))}`,
      ];
    } finally {
      for (const [member, disk] of disks) {
        disk.free();
        await member.stop();
        disk.unmount();
      }
    }
  },
};

/** Stops a member and puts its data on a disk of its own. */
export async function moveToSmallDisk(member: ClusterMember, kind: SmallDiskKind): Promise<SmallDisk> {
  const { dataDirectory } = member.process;
  await member.stop();
  const before = `${dataDirectory}.before`;
  renameSync(dataDirectory, before);
  const disk = SmallDisk.mount(dataDirectory, DISK_MEGABYTES, kind);
  // Sockets cannot be copied: they are locks.
  cpSync(before, dataDirectory, { recursive: true, filter: (path) => !statSync(path).isSocket() });
  rmSync(before, { recursive: true });
  return disk;
}

/** @returns how many members answer reads while there is no space */
async function readEverywhere({ cluster, load }: NemesisContext): Promise<string> {
  const count = async (serializable: boolean): Promise<number> => {
    const replies = await Promise.all(
      cluster.members.map(async ({ client }) => {
        const reply = await client.kv.range({ key: Buffer.from('r/0'), serializable }, { timeoutMs: 3_000 });
        if (!reply.ok) load.record.fail('read', reply.code, reply.details);
        return reply.ok;
      }),
    );
    return replies.filter(Boolean).length;
  };
  const [linearizable, serializable] = [await count(false), await count(true)];
  return `${linearizable} of ${cluster.members.length} members answered linearizable reads, ${serializable} serializable ones`;
}
