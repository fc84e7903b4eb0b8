import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { chooseOldData, oldPathOf } from '../../src/deploy/plan/way-back.js';

it('finds the directory from before a restore, whichever later restores have renamed it', async () => {
  await fc.assert(
    fc.property(fc.array(fc.boolean(), { minLength: 1, maxLength: 9 }), fc.nat(), (renames, pick) => {
      const contents = new Map([['/m1', 'first']]);
      const before = renames.map((isRenamed, id) => {
        const present = contents.get('/m1')!;
        if (isRenamed) contents.set(`/m1.before-restore-${id}`, present).set('/m1', `restore ${id}`);
        return present;
      });
      const id = pick % renames.length;
      const existing = ['/log.before-restore-9', ...[...contents.keys()].reverse()];
      expect(contents.get(oldPathOf('/m1', existing, String(id)))).toBe(before[id]);
    }),
  );
});

it('takes old data with every acknowledged write, or says that some may be missing', async () => {
  const member = fc.record({
    hasWrite: fc.boolean(),
    stale: fc.nat(9),
    fate: fc.constantFrom('kept', 'damaged', 'gone'),
  });
  await fc.assert(
    fc.property(fc.array(member, { minLength: 1, maxLength: 5 }), (members) => {
      fc.pre(members.filter(({ hasWrite }) => hasWrite).length > members.length / 2);
      const voters = members.map((_, i) => String(i));
      const all = members.map(({ hasWrite, stale, fate }, i) => ({
        ...{ name: `m${i}`, id: String(i), voters, hasWrite, fate, problem: fate === 'damaged' ? 'bad' : undefined },
        // A deposed leader may have the longer log.
        ...(hasWrite ? { term: 3, index: 5 } : { term: 2, index: stale }),
      }));
      const result = chooseOldData(all.filter(({ fate }) => fate !== 'gone'));
      expect(result?.chosen.fate).toBe(all.find(({ fate }) => fate === 'kept')?.fate);
      if (result?.chosen.hasWrite === false) expect(result.notes.join()).toContain('are missing');
    }),
  );
});
