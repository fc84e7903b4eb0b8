import { SeededRandom } from '@kontiki/std';
import { MemoryFileSystem } from '@kontiki/std/testing';
import { afterEach, describe, expect, it } from 'vitest';
import type { Persist } from '../../ready.js';
import { assertEqual } from '../../testing/check.js';
import { logSuite } from '../../testing/log-suite.js';
import { MemoryDisk } from '../../testing/memory-disk.js';
import type { Entry, SnapshotMeta } from '../../types.js';
import { FileLog } from './file-log.js';

const open = (fileSystem: MemoryFileSystem, segmentBytes = 300): Promise<FileLog> =>
  FileLog.open({ directory: '/raft/log', fileSystem, segmentBytes });

describe('FileLog implements LogWriter', () => {
  const suite = logSuite({
    async open() {
      let fileSystem = new MemoryFileSystem();
      return {
        writer: await open(fileSystem),
        async reopen() {
          fileSystem = fileSystem.powerCut(new SeededRandom(1));
          const writer = await open(fileSystem);
          return { writer, recovered: writer.recovered };
        },
      };
    },
  });
  it.each(suite.map((each) => [each.name, each] as const))('%s', (_, { run }) => run());
});

const meta = (index: number, term: number): SnapshotMeta => ({
  index,
  term,
  confState: { voters: [1n], learners: [] },
});

/** Batches as a member writes them: entries that continue or replace its log, snapshots of a leader, and saved ones. */
class Batches {
  #last = 0;
  #mark = 0;
  #term = 1;
  readonly #random: SeededRandom;

  constructor(random: SeededRandom) {
    this.#random = random;
  }

  next(): Persist {
    const random = this.#random;
    const hardState = { term: this.#term, vote: BigInt(random.int(3)), commit: this.#mark };
    const kind = random.int(12);
    if (kind === 0) {
      this.#last += 5;
      this.#mark = this.#last;
      const snapshot = { meta: meta(this.#mark, this.#term), data: new Uint8Array(random.int(100)) };
      return { entries: [], snapshot, hardState, mustSync: true };
    }
    if (kind === 1 && this.#last > this.#mark) {
      this.#mark += 1 + random.int(this.#last - this.#mark);
      return { entries: [], compacted: meta(this.#mark, this.#term), mustSync: true };
    }
    if (kind === 2) {
      // A new leader overwrites entries that were not committed.
      this.#term++;
      this.#last -= random.int(this.#last - this.#mark + 1);
    }
    const entries = Array.from({ length: 1 + random.int(3) }, (): Entry => {
      return { index: ++this.#last, term: this.#term, kind: 'normal', data: new Uint8Array(random.int(60)).fill(7) };
    });
    return { entries, ...(random.int(2) === 0 && { hardState }), mustSync: true };
  }
}

it('has all acknowledged batches after a power cut, and unfinished ones as far as they were written', async () => {
  for (let seed = 1; seed <= 60; seed++) {
    const random = new SeededRandom(seed);
    const batches = new Batches(random);
    const written: Persist[] = [];
    const fileSystem = new MemoryFileSystem();
    let log = await open(fileSystem);
    for (let i = random.int(60); i > 0; i--) {
      const batch = batches.next();
      written.push(batch);
      await log.append(batch);
      if (random.int(10) > 0) continue;
      await log.close();
      log = await open(fileSystem);
    }
    const unfinished = [batches.next(), batches.next()];
    for (const batch of unfinished) log.append(batch).catch(() => {});
    // Anywhere between none and all of their operations.
    for (let i = random.int(12); i > 0; i--) await undefined;
    const { recovered } = await open(fileSystem.powerCut(random));
    const isPossible = statesAfter(written, unfinished).some((state) => isEqual(state, recovered));
    expect(isPossible, `seed ${seed}, ${written.length} batches`).toBe(true);
  }
});

/** The logs that a crash may leave: with the unfinished batches up to any part of them. */
function statesAfter(written: readonly Persist[], unfinished: readonly Persist[]): unknown[] {
  const states: unknown[] = [];
  const after = (parts: readonly Persist[]): void => {
    const disk = new MemoryDisk();
    for (const batch of [...written, ...parts]) disk.store(batch);
    states.push(disk.recover());
  };
  const done: Persist[] = [];
  after(done);
  for (const { snapshot, entries, hardState, compacted } of unfinished) {
    const parts: Persist[] = [
      ...(snapshot === undefined ? [] : [{ entries: [], snapshot, mustSync: true }]),
      ...entries.map((entry) => ({ entries: [entry], mustSync: true })),
      ...(hardState === undefined ? [] : [{ entries: [], hardState, mustSync: true }]),
      ...(compacted === undefined ? [] : [{ entries: [], compacted, mustSync: true }]),
    ];
    for (const part of parts) {
      done.push(part);
      after(done);
    }
  }
  return states;
}

function isEqual(a: unknown, b: unknown): boolean {
  try {
    assertEqual(a, b, '');
    return true;
  } catch {
    return false;
  }
}

describe('FileLog', () => {
  const logs: FileLog[] = [];
  afterEach(async () => {
    for (const log of logs.splice(0)) await log.close();
  });

  it('returns a received snapshot with its data until a later one was saved', async () => {
    const fileSystem = new MemoryFileSystem();
    const log = await open(fileSystem);
    const snapshot = { meta: meta(7, 2), data: Uint8Array.of(1, 2, 3) };
    await log.append({ entries: [], snapshot, mustSync: true });
    for (let index = 8; index < 30; index++) {
      await log.append({ entries: [{ index, term: 2, kind: 'normal', data: new Uint8Array(50) }], mustSync: true });
    }
    await log.close();
    const second = await open(fileSystem);
    expect(second.received).toEqual(snapshot);
    expect(second.recovered.entries).toHaveLength(22);
    await second.append({ entries: [], compacted: meta(20, 2), mustSync: true });
    await second.close();
    const third = await open(fileSystem);
    logs.push(third);
    expect(third.received).toBeUndefined();
    expect(third.recovered).toMatchObject({ snapshot: { index: 20 }, entries: { length: 9 } });
  });

  it('removes files before a snapshot', async () => {
    const fileSystem = new MemoryFileSystem();
    const log = await open(fileSystem);
    logs.push(log);
    for (let index = 1; index <= 40; index++) {
      await log.append({ entries: [{ index, term: 1, kind: 'normal', data: new Uint8Array(50) }], mustSync: true });
    }
    const before = fileSystem.paths().length;
    await log.append({ entries: [], compacted: meta(39, 1), mustSync: true });
    expect(fileSystem.paths().length).toBeLessThan(before / 3);
  });

  it('locks its folder', async () => {
    const fileSystem = new MemoryFileSystem();
    logs.push(await open(fileSystem));
    await expect(open(fileSystem)).rejects.toThrow('in use');
  });
});
