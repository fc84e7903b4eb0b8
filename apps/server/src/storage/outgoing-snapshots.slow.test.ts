import { sha256 } from '@kontiki/datadir';
import { openFileBackend, streamCopy } from '@kontiki/mvcc/files';
import type { SnapshotMeta } from '@kontiki/raft';
import { noopHistogram, noopLogger, pause } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { beforeEach, describe, expect, it } from 'vitest';
import { OutgoingSnapshots, type PeerSnapshot } from './outgoing-snapshots.js';
import { streamSnapshot } from './snapshot-stream.js';
import { SwappableBackend } from './swappable-backend.js';

const VERSIONS = 4000;
const meta: SnapshotMeta = { index: 9, term: 2, confState: { voters: [1n, 2n], learners: [] } };

let disk: MemoryFileSystem;
let clock: ManualClock;
let backend: SwappableBackend;
let snapshots: OutgoingSnapshots;

const usedBytes = (): number => disk.paths().reduce((sum, path) => sum + disk.contents(path).length, 0);

beforeEach(async () => {
  disk = new MemoryFileSystem();
  clock = new ManualClock();
  const opened = await openFileBackend({ fileSystem: disk, directory: '/db', clock, segmentBytes: 1 << 20 });
  backend = new SwappableBackend(opened);
  for (let i = 1; i <= VERSIONS; i++) {
    backend.history.add(i + 1, 0, false, 1000).fill(i);
    if (i % 500 === 0) await backend.commit();
  }
  await backend.commit({ sync: true });
  snapshots = new OutgoingSnapshots({
    backend,
    fileSystem: disk,
    directory: '/db',
    stream: (view) => streamSnapshot(disk, view, sha256()),
    streamFiles: (view, parts) => streamCopy(view, { fileSystem: disk, clock, createHash: sha256, parts }),
    clock,
    logger: noopLogger,
    writeSeconds: noopHistogram,
  });
});

/** Drops most versions and rewrites the files without them. */
async function compact(): Promise<void> {
  for (let ordinal = 0; ordinal < VERSIONS - 100; ordinal++) backend.history.drop(ordinal);
  await backend.defragment();
  await new Promise(setImmediate);
}

async function read({ chunks, release }: PeerSnapshot): Promise<Buffer> {
  const parts: Uint8Array[] = [];
  for await (const chunk of chunks) parts.push(Uint8Array.from(chunk));
  await release();
  return Buffer.concat(parts);
}

/** For expectations that would print all bytes. */
const sizeOf = async (snapshot: PeerSnapshot): Promise<number> => (await read(snapshot)).length;

describe('a snapshot for another member', () => {
  it('is sent from a full disk, and nothing is written for it', async () => {
    disk.capacityBytes = usedBytes();
    const writes: string[] = [];
    disk.before = ({ kind, path }) => {
      if (!['open', 'read', 'size', 'close', 'availableBytes'].includes(kind)) writes.push(`${kind} ${path}`);
    };
    const [before, sent] = [disk.paths(), await snapshots.open(await snapshots.capture(meta))];
    const bytes = await read(sent);
    expect(bytes.length).toBe(sent.sizeBytes);
    expect(bytes.length).toBeGreaterThan(VERSIONS * 1000);
    const hash = sha256();
    hash.update(bytes);
    expect(Buffer.compare(sent.sha256(), hash.digest())).toBe(0);
    expect([disk.paths(), writes]).toEqual([before, []]);
  });

  it('is the same for all members that open it, also across a compaction', async () => {
    const name = await snapshots.capture(meta);
    const [first, second] = [await snapshots.open(name), await snapshots.open(name)];
    await compact();
    const third = await snapshots.open(name);
    const [expected, ...others] = [await read(first), await read(second), await read(third)];
    for (const bytes of others) expect(bytes.equals(expected)).toBe(true);
  });

  it('keeps replaced files until it has been read to the end, before the receiver responds', async () => {
    const sent = await snapshots.open(await snapshots.capture(meta));
    await clock.advance(5000);
    await compact();
    const keptBytes = usedBytes();
    expect(keptBytes).toBeGreaterThan(VERSIONS * 1000);
    for await (const chunk of sent.chunks) expect(chunk.length).toBeGreaterThan(0);
    await new Promise(setImmediate);
    expect(usedBytes()).toBeLessThan(keptBytes / 4);
    await sent.release();
  });

  it('that raft does not send is released after some seconds, or by the next one', async () => {
    const first = await snapshots.capture(meta);
    const second = await snapshots.capture(meta);
    await expect(snapshots.open(first)).rejects.toThrow('was released');
    await compact();
    const keptBytes = usedBytes();
    await clock.advance(5000);
    await expect(snapshots.open(second)).rejects.toThrow('was released');
    expect(usedBytes()).toBeLessThan(keptBytes / 4);
  });

  it('ends when its replaced files take more than what is left on the disk, and the next one succeeds', async () => {
    const sent = await snapshots.open(await snapshots.capture(meta));
    await compact();
    disk.capacityBytes = usedBytes() + 1_000_000;
    await expect(sizeOf(sent)).rejects.toThrow(
      /keeps \d+ bytes of replaced files, and the disk has only 1000000 bytes/,
    );
    await sent.release();
    const next = await snapshots.open(await snapshots.capture(meta));
    expect(await sizeOf(next)).toBe(next.sizeBytes);
  });

  it('ends when this member loses the leadership', async () => {
    const sent = await snapshots.open(await snapshots.capture(meta));
    const chunks = sent.chunks[Symbol.asyncIterator]();
    await chunks.next();
    snapshots.abort('not the leader');
    await expect(chunks.next().then(({ done }) => done)).rejects.toThrow('not the leader');
    await sent.release();
    await compact();
    expect(usedBytes()).toBeLessThan(1_000_000);
  });
});

describe('the files for another member', () => {
  /** Reads them from a disk that takes `readMs` for each read. @returns the pauses, as a share of the time of the reads */
  async function pausedShare(readMs: number, onChunk: () => void): Promise<number> {
    const files = snapshots.openFiles(await snapshots.capture(meta));
    const startedMs = clock.monotonic();
    let reads = 0;
    disk.before = ({ kind }) => {
      if (kind !== 'read') return undefined;
      reads++;
      return pause(clock, readMs);
    };
    let endedMs: number | undefined;
    void (async () => {
      for await (const _ of files.chunks([])) onChunk();
      endedMs = clock.monotonic();
    })();
    for (await new Promise(setImmediate); endedMs === undefined; await new Promise(setImmediate))
      await clock.advance(1);
    expect(reads).toBeGreaterThan(7);
    return (endedMs - startedMs) / (readMs * reads) - 1;
  }

  it('are sent without pauses, also while clients write', async () => {
    const write = () => backend.history.add(backend.history.next + 1, 0, false, 1);
    expect(await pausedShare(5, write)).toBe(0);
  });

  it('are kept until their last read has ended, although the transport has given up', async () => {
    const files = snapshots.openFiles(await snapshots.capture(meta));
    const chunks = files.chunks([])[Symbol.asyncIterator]();
    await chunks.next();
    await clock.advance(5000);
    await files.release();
    await compact();
    expect(usedBytes()).toBeGreaterThan(4_000_000);
    await chunks.return?.();
    await expect.poll(usedBytes).toBeLessThan(1_000_000);
  });
});
