import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { codeOf, compactGenerations, isTombstoneCode, ordinalOf } from './generations.js';
import { appendOlder, newestOlder, type Older } from './older-versions.js';

interface Version {
  readonly main: number;
  readonly sub: number;
  readonly tombstone: boolean;
}

/** Valid histories: revisions ascend, and a tombstone follows a put. */
const histories = fc
  .array(fc.record({ step: fc.integer({ min: 0, max: 2 }), tombstone: fc.boolean() }), {
    minLength: 1,
    maxLength: 30,
    size: 'max',
  })
  .map((steps) => {
    const versions: Version[] = [];
    let main = 2;
    let sub = 0;
    for (const { step, tombstone } of steps) {
      if (step > 0) sub = 0;
      main += step;
      const before = versions.at(-1);
      if (tombstone && (before === undefined || before.tombstone)) continue;
      versions.push({ main, sub: sub++, tombstone });
    }
    return versions;
  })
  .filter((versions) => versions.length > 0);

/** Lists of this length are divided into chunks; the default is too long for tests. */
const chunkLengths = fc.constantFrom(2, 4, 16, undefined);

const packed = (versions: readonly Version[], chunkLength?: number): Older | undefined =>
  versions.reduce<Older | undefined>(
    (older, v) => appendOlder(older, v.main, codeOf(v.sub, v.tombstone), chunkLength),
    undefined,
  );

const unpacked = (older: Older | undefined): Version[] => {
  const versions: Version[] = [];
  for (let at = 0; older !== undefined && at < older.length; at += 2) {
    const code = older.at(at + 1)!;
    versions.push({ main: older.at(at)!, sub: ordinalOf(code), tombstone: isTombstoneCode(code) });
  }
  return versions;
};

describe('generations of a key', () => {
  it('contain all appended versions', () =>
    fc.assert(
      fc.property(histories, chunkLengths, (versions, chunkLength) => {
        expect(unpacked(packed(versions, chunkLength))).toEqual(versions);
      }),
    ));

  it('have ordinals of any size', () => {
    for (const sub of [0, 1, 2 ** 31, 2 ** 32 + 1, 2 ** 51]) {
      for (const tombstone of [true, false]) {
        expect(ordinalOf(codeOf(sub, tombstone))).toBe(sub);
        expect(isTombstoneCode(codeOf(sub, tombstone))).toBe(tombstone);
      }
    }
  });

  it('have a newest version at or below a revision', () =>
    fc.assert(
      fc.property(histories, fc.integer({ min: 0, max: 40 }), chunkLengths, (versions, revision, chunkLength) => {
        const older = packed(versions, chunkLength)!;
        const at = newestOlder(older, revision);
        expect(unpacked(older)[at / 2]).toEqual(versions.findLast(({ main }) => main <= revision));
        if (at < 0) expect(versions[0]!.main).toBeGreaterThan(revision);
      }),
    ));

  it('are compacted as in the reference model, in steps of any size', () =>
    fc.assert(
      fc.property(
        histories,
        fc.integer({ min: 0, max: 40 }),
        chunkLengths,
        fc.integer({ min: 1, max: 10 }),
        (versions, revision, chunkLength, budget) => {
          const head = versions.at(-1)!;
          const key = (version: Version): string => JSON.stringify(version);
          const stays = versions.filter((version, at) => {
            if (version.main > revision) return true;
            if (version.tombstone) return version.main === revision;
            return versions.findLastIndex(({ main }) => main <= revision) === at;
          });
          let older = packed(versions.slice(0, -1), chunkLength);
          const dropped: Version[] = [];
          for (let isComplete = false; !isComplete;) {
            const before = dropped.length;
            const length = older?.length ?? 0;
            const code = codeOf(head.sub, head.tombstone);
            const left = compactGenerations(head.main, code, older, revision, budget, (main, code) => {
              dropped.push({ main, sub: ordinalOf(code), tombstone: isTombstoneCode(code) });
            });
            ({ older, isComplete } = left);
            expect(left.removed).toBe((length - (older?.length ?? 0)) / 2);
            expect(dropped.length - before).toBe(left.removed + (left.isEmpty ? 1 : 0));
            const kept = [...unpacked(older), ...(left.isEmpty ? [] : [head])];
            // After every step, what stays is there, and a tombstone is not removed before the versions that it deletes.
            expect(kept.map(key)).toEqual(expect.arrayContaining(stays.map(key)));
            expect([...dropped, ...kept].map(key).toSorted()).toEqual(versions.map(key).toSorted());
            if (isComplete) expect(kept).toEqual(stays);
            else expect(kept).toEqual(versions.slice(dropped.length));
          }
        },
      ),
      { numRuns: 1000 },
    ));

  it('are not copied if nothing is compacted', () => {
    const older = [5, codeOf(0, false), 7, codeOf(0, false)];
    const never = (): never => expect.unreachable();
    expect(compactGenerations(9, codeOf(0, false), older, 5, 9, never).older).toBe(older);
    expect(compactGenerations(9, codeOf(0, false), older, 4, 9, never).older).toBe(older);
    expect(compactGenerations(9, codeOf(0, false), undefined, 20, 9, never)).toMatchObject({
      older: undefined,
      isEmpty: false,
    });
  });

  it('take no spare memory while there are few versions', () => {
    let older: Older | undefined;
    for (let main = 1; main <= 8; main++) {
      const before = older;
      older = appendOlder(older, main, 0);
      expect(older).not.toBe(before);
    }
    expect(appendOlder(older, 9, 0)).toBe(older);
  });
});
