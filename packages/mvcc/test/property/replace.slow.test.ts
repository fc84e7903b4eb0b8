import { ManualClock, type MemoryFileSystem } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { FileBackend } from '../../src/adapters/file-backend.js';
import { putRow, rowsOf } from '../../src/backend/rows.js';
import { all } from '../../src/range.js';
import { MvccStore } from '../../src/store.js';
import { openMemoryBackend } from '../../src/testing/memory-backend.js';
import { NaiveStore } from '../../src/testing/model.js';
import type { Txn } from '../../src/txn/txn.js';
import type { WatchBatch, Watcher } from '../../src/watch/watcher.js';
import { NO_LEASE, rangeOptions, ranges, txns } from './arbitraries.js';
import { outcome, outcomeOf, show } from './store-scenario.js';

/** A transaction, a compaction `back` revisions below the current one, or time. */
type Step = { kind: 'txn'; txn: Txn } | { kind: 'compact'; back: number } | { kind: 'pass'; ms: number };

const steps = fc.array(
  fc.oneof(
    { weight: 8, arbitrary: txns.map((txn): Step => ({ kind: 'txn', txn })) },
    { weight: 1, arbitrary: fc.nat(6).map((back): Step => ({ kind: 'compact', back })) },
    { weight: 2, arbitrary: fc.integer({ min: 1, max: 30 }).map((ms): Step => ({ kind: 'pass', ms })) },
  ),
  { maxLength: 25, size: 'max' },
);

const check = { leaseExists: (id: bigint) => id !== NO_LEASE };
const clock = new ManualClock();

interface Member {
  store: MvccStore;
  backend: FileBackend;
}

const newBackend = (disk?: MemoryFileSystem): Promise<FileBackend> =>
  openMemoryBackend({ clock, commitIntervalMs: 20, commitChanges: 6, cacheBytes: 2000, segmentBytes: 3000 }, disk);

async function openMember(backend?: FileBackend): Promise<Member> {
  const own = backend ?? (await newBackend());
  const store = await MvccStore.open({
    backend: own,
    clock,
    compactionBatchLimit: 2,
    compactionPauseMs: 10,
    // Small, so that some watchers read history.
    watch: { recentMaxEvents: 3 },
  });
  return { store, backend: own };
}

async function pass(ms: number): Promise<void> {
  for (let rest = ms; rest > 0; rest -= 10) {
    clock.advanceSync(Math.min(10, rest));
    await new Promise<void>((resolve) => setImmediate(resolve));
  }
}

/** Applies a step to all members and the model, and compares the results. */
async function play(step: Step, members: readonly Member[], model: NaiveStore): Promise<void> {
  if (step.kind === 'pass') return pass(step.ms);
  const revision = step.kind === 'compact' ? model.revision - step.back : 0;
  const expected = outcome(() => (step.kind === 'txn' ? model.txn(step.txn, check) : model.compact(revision)));
  for (const { store } of members) {
    const compact = (): void => void store.compact(revision);
    expect(outcome(() => (step.kind === 'txn' ? store.txn(step.txn, check) : compact()))).toBe(expected);
  }
}

/** A copy of the database for another member, perhaps with an unfinished compaction. */
async function copyOf(backend: FileBackend): Promise<FileBackend> {
  const copy = await newBackend();
  for (const table of ['meta', 'key']) {
    for await (const records of rowsOf(backend, table))
      for (const [key, value] of records) putRow(copy, table, key, value);
  }
  return copy;
}

/** Takes all batches: `type main key value` for each event, and perhaps `compacted` at the end. */
function collect(watcher: Watcher, seen: string[]): void {
  const note = (batch: WatchBatch): void => {
    if (batch.kind === 'compacted') seen.push('compacted');
    else for (const { type, kv } of batch.events) seen.push(`${type} ${kv.modRevision} ${show(kv)}`);
  };
  for (let batch = watcher.take(); batch !== undefined; batch = watcher.take()) note(batch);
}

/** Removes changes that are followed by another one of the same key in the same revision, because they may be compacted. */
function lastOfRevision(seen: readonly string[]): string[] {
  const keyOf = (line: string): string =>
    JSON.stringify([line.split(' ')[1], /"key": ("(?:[^"\\]|\\.)*")/.exec(line)?.[1]]);
  const keys = seen.map(keyOf);
  return seen.filter((line, i) => line === 'compacted' || keys.lastIndexOf(keys[i]!) === i);
}

function expectedOf(model: NaiveStore, from: number): string[] {
  return model.log
    .filter(({ main }) => main >= from)
    .map(({ main, key, kv }) => {
      const none = { createRevision: 0, modRevision: main, version: 0, value: new Uint8Array(0), lease: 0n };
      const shown = kv ?? { key: Uint8Array.from(key, (c) => c.charCodeAt(0)), ...none };
      return `${kv === undefined ? 'delete' : 'put'} ${main} ${show(shown)}`;
    });
}

describe('a store whose state is replaced by a newer one', () => {
  it('returns the same results as the other store', async () => {
    await fc.assert(
      fc.property(
        steps,
        steps,
        steps,
        fc.array(fc.tuple(ranges, rangeOptions), { maxLength: 8 }),
        fc.array(fc.integer({ min: 1, max: 30 }), { maxLength: 6 }),
        fc.constantFrom(undefined, true, false),
        async (common, missed, after, reads, starts, waitForReads) => {
          const model = new NaiveStore();
          const behind = await openMember();
          const ahead = await openMember();
          for (const step of common) await play(step, [behind, ahead], model);
          // Some take continuously, others only at the end. Start revisions are compacted, past, current and future ones.
          const compactedAtStart = model.compactedRevision;
          const watches = starts.map((start) => {
            const watcher = behind.store.watch({ range: all(), startRevision: start });
            return { start, watcher, seen: [] as string[], eager: start % 2 === 0 };
          });
          await pass(10);
          for (const { eager, watcher, seen } of watches) if (eager) collect(watcher, seen);
          for (const step of missed) await play(step, [ahead], model);

          const replacement = await copyOf(ahead.backend);
          const attached: [string, bigint][] = [];
          let switches = 0;
          const slow = behind.store.rangeInSlices(all());
          const before = show(behind.store.range(all()));
          await clock.until(
            behind.store.replace(replacement, {
              ...(waitForReads !== undefined && { releaseFirst: { waitForReads, onReleased: async () => {} } }),
              onAttached: (key, lease) => attached.push([key, lease]),
              onSwitch: () => {
                switches++;
                expect(behind.store.revision).toBe(model.revision);
              },
            }),
          );
          expect(show(await clock.until(slow))).toBe(before);
          await behind.backend.close();
          behind.backend = replacement;
          expect(switches).toBe(1);
          const state = [...model.state(model.revision)].map(([key, { lease }]) => [key, lease] as const);
          expect(show(attached.toSorted())).toBe(show(state.filter(([, lease]) => lease !== 0n).toSorted()));

          for (const step of after) await play(step, [behind, ahead], model);
          const { store } = behind;
          expect(store.compactedRevision).toBe(model.compactedRevision);
          expect(store.size).toBe(model.state(model.revision).size);
          for (const [range, options] of reads) {
            const expected = outcome(() => model.range(range, options));
            expect(outcome(() => store.range(range, options))).toBe(expected);
            expect(await outcomeOf(() => clock.until(store.rangeInSlices(range, options)))).toBe(expected);
          }
          for (let revision = Math.max(1, model.compactedRevision); revision <= model.revision; revision++) {
            expect(show(store.range(all(), { revision }))).toBe(show(model.range(all(), { revision })));
            expect(show(await clock.until(store.hash(revision)))).toBe(show(model.hash(revision)));
          }

          for (let turns = 0; turns < 30; turns++) {
            for (const { watcher, seen } of watches) collect(watcher, seen);
            await pass(10);
          }
          for (const { start, seen, watcher } of watches) {
            const expected = lastOfRevision(expectedOf(model, start));
            const got = lastOfRevision(seen);
            if (seen.at(-1) !== 'compacted') {
              expect(got).toEqual(expected);
              continue;
            }
            // Its next revision is compacted, and it has received everything below.
            expect(watcher.nextRevision).toBeLessThan(model.compactedRevision);
            if (start >= compactedAtStart) expect(got.slice(0, -1)).toEqual(expected.slice(0, got.length - 1));
            else expect(got).toHaveLength(1);
          }

          await clock.until(store.compacted());
          let stored = 0;
          for await (const records of rowsOf(replacement, 'key')) stored += records.length;
          expect(stored).toBe(model.stored().length);
          await clock.until(store.close());
          // Later writes are in the new backend.
          const again = await openMember(replacement);
          expect(show(again.store.range(all()))).toBe(show(model.range(all())));
          await clock.until(Promise.all([again.store.close(), ahead.store.close()]));
          await clock.until(Promise.all([replacement.close(), ahead.backend.close()]));
        },
      ),
      { numRuns: Number(process.env['MVCC_RUNS'] ?? 60) },
    );
  });
});
