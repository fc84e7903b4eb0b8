import type { Entry, HardState } from '@kontiki/raft';
import { SeededRandom } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { Wal, type WalRecord } from '@kontiki/wal';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  EMPTY_SNAPSHOT_MARK,
  encodeEntry,
  encodeHardState,
  encodeMetadata,
  encodeSnapshotMark,
  type SnapshotMark,
} from '../log/raft-records.js';
import { readEtcdLog } from './read-log.js';

const DIRECTORY = '/etcd/wal';
const METADATA = { nodeId: 7n, clusterId: 8n };
const CONF_STATE = { voters: [7n], learners: [] };

/**
 * An etcd member as it writes its log, and what it would restart from: kept as plain lists, without reading a log. Each step is one batch of
 * records, as etcd writes them.
 */
class ReferenceMember {
  entries: Entry[] = [];
  snapshot: SnapshotMark | undefined;
  hardState: HardState = { term: 1, vote: 0n, commit: 0 };
  /** A snapshot of the leader is in the log, but its commit index is not: a restart ignores it. */
  unconfirmed: SnapshotMark | undefined;
  readonly #random: SeededRandom;

  constructor(random: SeededRandom) {
    this.#random = random;
  }

  get last(): number {
    return this.entries.at(-1)?.index ?? this.snapshot?.index ?? 0;
  }

  step(): readonly WalRecord[] {
    const { unconfirmed } = this;
    if (unconfirmed !== undefined) {
      this.unconfirmed = undefined;
      this.snapshot = unconfirmed;
      this.entries = [];
      return this.#state({ term: unconfirmed.term, commit: unconfirmed.index });
    }
    const { term, commit } = this.hardState;
    const choice = this.#random.int(10);
    if (choice < 5) return this.#append(this.last + 1, term);
    // A new leader overwrites what was not committed.
    if (choice === 5) return this.#append(commit + 1 + this.#random.int(this.last - commit + 1), term + 1);
    if (choice < 8) return this.#state({ commit: commit + this.#random.int(this.last - commit + 1) });
    if (choice === 8) {
      const entry = this.entries.find(({ index }) => index === commit);
      if (entry === undefined) return [];
      this.snapshot = { index: commit, term: entry.term, confState: CONF_STATE };
      this.entries = this.entries.filter(({ index }) => index > commit);
      return [encodeSnapshotMark(this.snapshot)];
    }
    if (this.#random.int(3) > 0) return [];
    this.unconfirmed = { index: this.last + 1 + this.#random.int(5), term: term + 1, confState: CONF_STATE };
    return [encodeSnapshotMark(this.unconfirmed)];
  }

  #append(from: number, term: number): readonly WalRecord[] {
    const added = Array.from({ length: 1 + this.#random.int(3) }, (_, i): Entry => {
      return { index: from + i, term, kind: 'normal', data: new Uint8Array(this.#random.int(40)).fill(from + i) };
    });
    this.entries = [...this.entries.filter(({ index }) => index < from), ...added];
    return [...added.map(encodeEntry), ...this.#state({ term })];
  }

  #state(change: Partial<HardState>): readonly WalRecord[] {
    this.hardState = { ...this.hardState, ...change };
    return [encodeHardState(this.hardState)];
  }
}

it('reads what etcd would restart from, wherever its log ends', async () => {
  let snapshots = 0;
  await fc.assert(
    fc.property(fc.nat(), fc.integer({ min: 1, max: 60 }), async (seed, steps) => {
      const fileSystem = new MemoryFileSystem();
      const member = new ReferenceMember(new SeededRandom(seed));
      const wal = await Wal.create({
        fileSystem,
        directory: DIRECTORY,
        clock: new ManualClock(),
        segmentBytes: 600,
        // Like etcd, which writes no marks of durability.
        sync: false,
        head: () => [encodeMetadata(METADATA), encodeHardState(member.hardState)],
        initial: [EMPTY_SNAPSHOT_MARK],
      });
      for (let i = 0; i < steps; i++) await wal.append(member.step(), { sync: false, nextPosition: member.last + 1 });
      await wal.close();
      const { entries, snapshot, hardState } = member;
      if (snapshot !== undefined) snapshots++;
      expect(await readEtcdLog(fileSystem, DIRECTORY)).toEqual({
        metadata: METADATA,
        entries,
        hardState,
        ...(snapshot !== undefined && { snapshot }),
      });
    }),
    { numRuns: 60 },
  );
  expect(snapshots).toBeGreaterThan(10);
});
