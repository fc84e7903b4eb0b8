/**
 * The conversion of an etcd member's directory, interrupted at every operation of its disk: the next start has everything that etcd had, and etcd's
 * files are kept as they were.
 */
import { noopLogger, SeededRandom, toLatin1 } from '@kontiki/std';
import { MemoryFileSystem } from '@kontiki/std/testing';
import { beforeAll, expect, it } from 'vitest';
import type { ServerOptions } from '../../../src/config/options.js';
import type { PeerOptions, PeerTransportPort } from '../../../src/member/dependencies.js';
import type { LocalMember } from '../../../src/member/local-member.js';
import { Promises } from './promises.js';
import { put } from './requests.js';
import { openMember, optionsOf } from './simulated-member.js';
import { SimulatedTime } from './time.js';

const OPTIONS = optionsOf(0, 1);
/** Interrupted at one operation of so many, beginning with another one each time. */
const STRIDE = Number(process.env['KONTIKI_STRIDE'] ?? 19);
const time = new SimulatedTime();
const promises = new Promises();
/** What a stopped etcd member left: by path, as the default flags have it. */
const etcdFiles = new Map<string, Uint8Array>();

async function start(
  disk: MemoryFileSystem,
  options = OPTIONS,
  onConnect?: (peers: PeerOptions) => void,
): Promise<LocalMember> {
  const connect = (peers: PeerOptions): PeerTransportPort => {
    onConnect?.(peers);
    return { send() {}, addPeer() {}, removePeer() {}, activeSince: () => undefined, stop: async () => {} };
  };
  const surroundings = { disk, clock: time.clock, random: new SeededRandom(1), logger: noopLogger, connect };
  const member = await time.until(openMember(options, surroundings), 'a start');
  await time.until(member.node.readBarrier(), 'a leader');
  return member;
}

/** Our log has etcd's format, and so has a snapshot: together they are the directory of a member whose log is ahead of its database. */
beforeAll(async () => {
  const disk = new MemoryFileSystem();
  const options = { ...OPTIONS, member: { ...OPTIONS.member, snapshotEveryEntries: 1000 } };
  let peers!: PeerOptions;
  const member = await start(disk, options, (connected) => {
    peers = connected;
  });
  for (let i = 0; i < 60; i++) {
    const [key, value] = [`k${i % 20}`, `v${i}`];
    promises.acknowledged(key, value, await time.until(put(member.node, key, `${value} ${'x'.repeat(60)}`), 'a write'));
    if (i !== 40) continue;
    const { chunks, release } = await peers.snapshots.export();
    const database: Uint8Array[] = [];
    for await (const chunk of chunks) database.push(new Uint8Array(chunk));
    await release();
    etcdFiles.set('/snap/db', Buffer.concat(database));
  }
  await time.until(member.stop(), 'a stop');
  for (const path of disk.paths()) {
    if (path.endsWith('.wal')) etcdFiles.set(path.replace('/data/member', ''), disk.contents(path));
  }
});

/** @param wal  where the log is */
function etcdDisk(wal: string): MemoryFileSystem {
  const disk = new MemoryFileSystem();
  for (const [path, bytes] of etcdFiles) {
    disk.alter(path.startsWith('/wal/') ? path.replace('/wal', wal) : `/data/member${path}`, () => bytes);
  }
  return disk;
}

/** What etcd's files are now. */
function kept(disk: MemoryFileSystem, ...directories: readonly string[]): string[] {
  return disk.paths().flatMap((path) => {
    const directory = directories.find((one) => path.startsWith(`${one}/`));
    return directory === undefined ? [] : [`${path.slice(path.lastIndexOf('/') + 1)} ${toLatin1(disk.contents(path))}`];
  });
}

const LAYOUTS: Readonly<Record<string, { options: ServerOptions; wal: string; kept: readonly string[] }>> = {
  'the log in the data directory': { options: OPTIONS, wal: '/data/member/wal', kept: ['/data/member.etcd'] },
  'a log of its own': {
    options: { ...OPTIONS, member: { ...OPTIONS.member, walDirectory: '/log' } },
    wal: '/log',
    kept: ['/data/member.etcd', '/log/etcd'],
  },
};

for (const [name, layout] of Object.entries(LAYOUTS)) {
  it.each(['kill', 'power cut'])(`a %s at any moment costs nothing, with ${name}`, async (how) => {
    const original = [...etcdFiles].map(
      ([path, bytes]) => `${path.slice(path.lastIndexOf('/') + 1)} ${toLatin1(bytes)}`,
    );
    let interrupted = 0;
    for (let end = 1 + (how === 'kill' ? 0 : STRIDE >> 1); ; end += STRIDE) {
      const disk = etcdDisk(layout.wal);
      let left: MemoryFileSystem | undefined;
      disk.before = ({ number }) => {
        if (number === end) left = how === 'kill' ? disk.restart() : disk.powerCut(new SeededRandom(end), 'any');
      };
      const first = await start(disk, layout.options).catch(() => undefined);
      disk.before = () => {};
      if (left === undefined) {
        await time.until(first!.stop(), 'a stop');
        break;
      }
      void first?.stop().catch(() => {});
      interrupted++;
      const member = await start(left, layout.options);
      expect([end, promises.checkHistory(member.node.store)]).toEqual([end, undefined]);
      expect(member.node.store.revision).toBe(61);
      await time.until(member.stop(), 'a stop');
      expect(kept(left, ...layout.kept).sort()).toEqual(original.sort());
      expect(left.paths().filter((path) => /\.tmp|\.new/.test(path))).toEqual([]);
    }
    expect(interrupted).toBeGreaterThan(10);
  });
}

it('a full disk, or a corrupt file, ends the start and leaves everything as it was', async () => {
  const photograph = (disk: MemoryFileSystem): string[] =>
    disk.paths().map((path) => `${path} ${toLatin1(disk.contents(path))}`);
  const damages: Readonly<Record<string, (disk: MemoryFileSystem) => void>> = {
    'there is no space': (disk) => {
      disk.capacityBytes = [...etcdFiles.values()].reduce((sum, { length }) => sum + length, 5000);
    },
    'member/snap/db': (disk) =>
      disk.alter('/data/member/snap/db', (bytes) => bytes.fill(0xff, 2 * 4096, 2 * 4096 + 16)),
    '0000000000000000-0000000000000000.wal': (disk) =>
      disk.alter('/data/member/wal/0000000000000000-0000000000000000.wal', (bytes) => bytes.fill(7, 300, 310)),
  };
  for (const [text, damage] of Object.entries(damages)) {
    const disk = etcdDisk('/data/member/wal');
    damage(disk);
    const before = photograph(disk);
    const error = await start(disk).then(
      () => undefined,
      (thrown: unknown) => thrown,
    );
    expect(error).toMatchObject({ name: 'DataDirError', message: expect.stringContaining('othing was changed') });
    expect(`${error} ${(error as Error).cause}`).toContain(text);
    expect(photograph(disk)).toEqual(before);
  }
});
