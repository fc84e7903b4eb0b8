import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { BackupRevisions, DataDirectory, MemberLog } from '../../src/deploy/plan/model.js';
import { planRecovery } from '../../src/deploy/plan/recovery.js';
import { situationOf } from '../../src/deploy/plan/situation.js';
import { inputsOf, world } from './world.js';

const LOST = ['m3', 'm4', 'm5'];
const YEAR_MS = 365 * 86_400_000;

/** One of the two members that are left. The ones that hold `stale` entries have led a term, and were deposed. */
const survivors = fc.record({ shared: fc.nat(8), applied: fc.nat(8), stale: fc.nat(3) });
const cases = fc.record({
  /** For each committed entry, whether it adds a revision. */
  committed: fc.array(fc.boolean(), { minLength: 8, maxLength: 8 }),
  members: fc.tuple(survivors, survivors),
  /** The number of committed entries that the backup has recorded. */
  recorded: fc.option(fc.nat(8), { nil: 'unreadable' as const }),
  /** Where an earlier recovery from the same data has begun, which only the clock may tell. */
  earlier: fc.record({ msAgo: fc.integer({ min: 1000, max: YEAR_MS }), isInFolder: fc.boolean() }),
  allowsLostWrites: fc.boolean(),
});

it('continues with the most recent log, loses no write of the backup unasked, and uses no revision twice', async () => {
  const property = fc.property(cases, ({ committed, members, recorded, earlier, allowsLostWrites }) => {
    const revisionAt = (index: number) => 1 + committed.slice(0, index).filter(Boolean).length;
    // Each committed entry has a term of its own, so that a leader can be deposed between any two.
    const model = members.map(({ shared, applied, stale }, i) => ({
      ...{ name: `m${i + 1}`, shared, index: shared + stale, term: 2 * shared + Number(stale > 0) },
      appliedIndex: Math.min(applied, shared),
    }));
    const w = world(5);
    w.cluster = undefined;
    w.each((machine) => Object.assign(machine, { state: 'stopped', isReady: false, isEnabled: false }));
    for (const name of LOST) w.unreachable.add(name);
    const { wanted, found } = inputsOf(w);
    const byName = <T>(of: (member: (typeof model)[number]) => T) =>
      new Map(model.map((each) => [each.name, of(each)]));
    const directory: DataDirectory = { path: '/data', freeBytes: 2 ** 40, usedBytes: 0, properties: new Set() };
    const backupRevisions: BackupRevisions =
      recorded === 'unreadable'
        ? { problem: 'no disk' }
        : { latest: revisionAt(recorded), highest: revisionAt(recorded) };
    const surveyed = {
      ...{ ...found, backupRevisions, directories: byName(() => [directory]) },
      logs: byName<MemberLog>(({ index, term, appliedIndex }) => ({ index, term, appliedIndex })),
      revisions: byName(({ appliedIndex }) => revisionAt(appliedIndex)),
    };
    const plan = (nowMs: number, usedRevision: number, allows: boolean) =>
      planRecovery(
        situationOf(wanted, surveyed, {}),
        { without: LOST, allowsLostWrites: allows },
        { id: 'ID', command: '', usedRevision, nowMs },
      );
    const nowMs = Date.UTC(2029, 0);
    const used = plan(nowMs - earlier.msAgo, 0, true).record!.revision + earlier.msAgo;
    const { record, refusals } = plan(nowMs, earlier.isInFolder ? used : 0, allowsLostWrites);

    const [best] = model.toSorted((a, b) => b.term - a.term || b.index - a.index);
    if (record === undefined) {
      expect([allowsLostWrites, refusals]).toEqual([false, [expect.stringContaining('--allow-lost-writes')]]);
      if (recorded !== 'unreadable') expect(revisionAt(best!.appliedIndex)).toBeLessThan(revisionAt(recorded));
      return;
    }
    expect(record.survivor).toBe(best!.name);
    expect(record.revision).toBeGreaterThan(Math.max(used, revisionAt(committed.length)));
    if (allowsLostWrites) return;
    expect(recorded).not.toBe('unreadable');
    expect(revisionAt(best!.shared)).toBeGreaterThanOrEqual(revisionAt(recorded as number));
  });
  await fc.assert(property, { numRuns: 200 });
});
