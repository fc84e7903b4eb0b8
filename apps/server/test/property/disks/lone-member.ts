/** A member without others on a disk in memory, and a way to interrupt work on such a disk at each of its changes. */
import { noopLogger, SeededRandom, toLatin1 } from '@kontiki/std';
import type { MemoryFileSystem, Operation } from '@kontiki/std/testing';
import type { ServerOptions } from '../../../src/config/options.js';
import type { PeerOptions, PeerTransportPort } from '../../../src/member/dependencies.js';
import type { LocalMember } from '../../../src/member/local-member.js';
import { openMember, optionsOf } from './simulated-member.js';
import { SimulatedTime } from './time.js';

export const OPTIONS: ServerOptions = optionsOf(0, 1);
export const time: SimulatedTime = new SimulatedTime();

export function withWal(walDirectory: string, options: ServerOptions = OPTIONS): ServerOptions {
  return { ...options, member: { ...options.member, walDirectory } };
}

function open(
  disk: MemoryFileSystem,
  options: ServerOptions,
  onConnect?: (peers: PeerOptions) => void,
): Promise<LocalMember> {
  const connect = (peers: PeerOptions): PeerTransportPort => {
    onConnect?.(peers);
    return { send() {}, addPeer() {}, removePeer() {}, activeSince: () => undefined, stop: async () => {} };
  };
  const surroundings = { disk, clock: time.clock, random: new SeededRandom(1), logger: noopLogger, connect };
  return time.until(openMember(options, surroundings), 'a start');
}

export async function start(
  disk: MemoryFileSystem,
  options: ServerOptions = OPTIONS,
  onConnect?: (peers: PeerOptions) => void,
): Promise<LocalMember> {
  const member = await open(disk, options, onConnect);
  await time.until(member.consensus.readBarrier(), 'a leader');
  return member;
}

/** Starts a member and stops it, without waiting for a leader. */
export async function startAndStop(disk: MemoryFileSystem, options: ServerOptions): Promise<void> {
  const member = await open(disk, options);
  member.failed.catch(() => {});
  await time.until(member.stop(), 'a stop');
}

/** The bytes of a snapshot of a running member. */
export async function exportSnapshot(peers: PeerOptions): Promise<Uint8Array> {
  const { chunks, release } = await peers.snapshots.export();
  const parts: Uint8Array[] = [];
  for await (const chunk of chunks) parts.push(new Uint8Array(chunk));
  await release();
  return new Uint8Array(Buffer.concat(parts));
}

export function photograph(disk: MemoryFileSystem): string[] {
  return disk.paths().map((path) => `${path} ${toLatin1(disk.contents(path))}`);
}

export const INTERRUPTIONS = ['kill', 'power cut'] as const;

/** Between two of these, all operations leave the same names behind. */
const CHANGES: readonly Operation['kind'][] = ['makeDirectory', 'rename', 'remove', 'syncDirectory', 'datasync'];
/** What operators choose, and may make a link or a mount point. */
const CHOSEN = /^\/(data|data\/member|data\/member\/(snap|wal)|log)\/*$/;

/**
 * Runs `work` until the change of the disk with this number, counted from 1.
 * The disk refuses to rename or remove a directory that operators choose.
 * @returns the disk after the interruption; undefined if the work ended before it
 */
export async function interrupt(
  disk: MemoryFileSystem,
  how: (typeof INTERRUPTIONS)[number],
  end: number,
  work: () => Promise<unknown>,
): Promise<MemoryFileSystem | undefined> {
  let left: MemoryFileSystem | undefined;
  let changes = 0;
  disk.before = ({ kind, path }) => {
    if ((kind === 'rename' || kind === 'remove') && CHOSEN.test(path)) {
      throw Object.assign(new Error(`EBUSY: ${kind} '${path}'`), { code: 'EBUSY' });
    }
    if (!CHANGES.includes(kind) || ++changes !== end) return;
    left = how === 'kill' ? disk.restart() : disk.powerCut(new SeededRandom(end), 'any');
  };
  await work().catch((error: unknown) => {
    if (left === undefined) throw error;
  });
  disk.before = () => {};
  return left;
}
