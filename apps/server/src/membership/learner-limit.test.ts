import { type Member, type MemberChange, type MemberStore, Membership } from '@kontiki/cluster';
import { noopLogger } from '@kontiki/std';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { LearnerLimit } from './learner-limit.js';

const STORE: MemberStore = { saveMember() {}, removeMember() {}, saveClusterVersion() {}, saveDowngrade() {} };
const memberOf = (id: number, isLearner: boolean): Member => ({
  id: BigInt(id),
  peerUrls: [`http://m${id}:2380`],
  isLearner,
  name: isLearner ? '' : `m${id}`,
  clientUrls: [],
});

it('adds learners up to the limit that applies, and members that report their limit agree on them', async () => {
  const other = fc.record({ kind: fc.constantFrom('current', 'earlier', 'etcd', 'down'), limit: fc.nat(3) });
  await fc.assert(
    fc.asyncProperty(fc.nat(3), fc.array(other, { maxLength: 4 }), async (own, others) => {
      const all = [{ kind: 'current', limit: own }, ...others];
      const saved = { members: all.map((_, id) => memberOf(id, false)), removed: [], clusterVersion: undefined };
      const tables = all.map(({ limit }) => new Membership(1n, STORE, saved, limit));
      const learnerLimit = new LearnerLimit({
        memberId: 0n,
        membership: tables[0]!,
        async reportOf({ id }) {
          const { kind, limit } = all[Number(id)] ?? { kind: 'down' };
          if (kind === 'down') throw new Error('no response');
          return { followsEntries: kind === 'current', maxLearners: kind === 'etcd' ? undefined : limit };
        },
        readBarrier: async () => {},
        logger: noopLogger,
      });
      const commit = async (change: MemberChange): Promise<void> => {
        await Promise.resolve();
        for (const [i, table] of tables.entries()) {
          const read = all[i]!.kind === 'earlier' ? { ...change, maxLearners: undefined } : change;
          if (table.rejectionOf(read) === undefined) table.apply(read);
        }
      };
      const isMixed = all.some(({ kind }) => kind === 'earlier' || kind === 'etcd');
      const reported = all.filter(({ kind }) => kind === 'earlier' || kind === 'current').map(({ limit }) => limit);
      const expected = isMixed ? Math.min(...reported) : own;
      const learners = [10, 11, 12, 13, 14].map((id) => memberOf(id, true));
      expect(await learnerLimit.hasRoomFor(learners[0]!)).toBe(expected > 0);
      await Promise.allSettled(learners.map((member) => learnerLimit.propose({ kind: 'add', member }, commit)));
      expect(tables.map((table) => table.list().length)).toEqual(all.map(() => all.length + expected));
    }),
  );
});
