import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodeMemberChange, encodeMemberChange } from './member-change.js';
import {
  type Downgrade,
  type Member,
  type MemberChange,
  type MemberStore,
  Membership,
  type PersistedMembership,
} from './membership.js';

const id = fc.bigInt({ min: 1n, max: 6n });
const url = fc.integer({ min: 1, max: 6 }).map((port) => `http://127.0.0.1:${port}`);
const urls = fc.uniqueArray(url, { minLength: 1, maxLength: 2 });
const member: fc.Arbitrary<Member> = fc.record({
  id,
  peerUrls: urls,
  isLearner: fc.boolean(),
  name: fc.constant(''),
  clientUrls: fc.constant([]),
});
const change: fc.Arbitrary<MemberChange> = fc.oneof(
  { weight: 3, arbitrary: member.map((added) => ({ kind: 'add', member: added }) as const) },
  fc.record({ kind: fc.constant('add' as const), member, maxLearners: fc.nat(2) }),
  id.map((of) => ({ kind: 'promote', id: of }) as const),
  id.map((of) => ({ kind: 'remove', id: of }) as const),
  fc.tuple(id, urls).map(([of, peerUrls]) => ({ kind: 'update', id: of, peerUrls }) as const),
);

/** A store in memory. */
class Saved implements MemberStore {
  readonly members = new Map<bigint, Member>();
  readonly removed = new Set<bigint>();
  version: string | undefined;
  downgrade: Downgrade | undefined;

  saveMember(saved: Member): void {
    this.members.set(saved.id, saved);
  }
  removeMember(gone: bigint): void {
    this.members.delete(gone);
    this.removed.add(gone);
  }
  saveClusterVersion(version: string): void {
    this.version = version;
  }
  saveDowngrade(downgrade: Downgrade): void {
    this.downgrade = downgrade;
  }
  load(): PersistedMembership {
    const { version: clusterVersion, downgrade } = this;
    return { members: [...this.members.values()], removed: [...this.removed], clusterVersion, downgrade };
  }
}

/** Reference model of the rules, on a list. */
function expectedRejection(
  all: readonly Member[],
  removed: ReadonlySet<bigint>,
  proposed: MemberChange,
  max: number,
): string {
  const of = proposed.kind === 'add' ? proposed.member.id : proposed.id;
  const known = all.filter((one) => one.id === of);
  const urlsOfOthers = all.filter((one) => one.id !== of).flatMap(({ peerUrls }) => peerUrls);
  const wanted =
    proposed.kind === 'add' ? proposed.member.peerUrls : proposed.kind === 'update' ? proposed.peerUrls : [];
  const clash = wanted.some((one) => urlsOfOthers.includes(one));
  if (removed.has(of)) return 'MemberNotFound';
  if (proposed.kind === 'add') {
    if (known.length > 0) return 'MemberExist';
    if (clash) return 'PeerURLExist';
    const limit = proposed.maxLearners ?? max;
    return proposed.member.isLearner && all.filter((one) => one.isLearner).length >= limit ? 'TooManyLearners' : 'none';
  }
  if (known.length === 0) return 'MemberNotFound';
  if (proposed.kind === 'promote' && !known[0]!.isLearner) return 'MemberNotLearner';
  return clash ? 'PeerURLExist' : 'none';
}

describe('Membership', () => {
  it('applies and rejects changes like the reference model, and is equal after a restart', async () => {
    await fc.assert(
      fc.property(fc.array(change, { maxLength: 40 }), fc.integer({ min: 0, max: 2 }), (changes, maxLearners) => {
        const saved = new Saved();
        const membership = new Membership(1n, saved, saved.load(), maxLearners);
        let list: Member[] = [];
        const removed = new Set<bigint>();
        for (const proposed of changes) {
          const refused = membership.rejectionOf(proposed);
          expect(refused ?? 'none').toBe(expectedRejection(list, removed, proposed, maxLearners));
          if (refused !== undefined) continue;
          membership.apply(proposed);
          if (proposed.kind === 'add') list.push(proposed.member);
          if (proposed.kind === 'promote')
            list = list.map((one) => (one.id === proposed.id ? { ...one, isLearner: false } : one));
          if (proposed.kind === 'update')
            list = list.map((one) => (one.id === proposed.id ? { ...one, peerUrls: proposed.peerUrls } : one));
          if (proposed.kind === 'remove') {
            list = list.filter((one) => one.id !== proposed.id);
            removed.add(proposed.id);
          }
          list.sort((a, b) => (a.id < b.id ? -1 : 1));
          expect(membership.list()).toEqual(list);
          expect(membership.hasLearners).toBe(list.some(({ isLearner }) => isLearner));
        }
        const again = new Membership(1n, saved, saved.load(), maxLearners);
        expect(again.list()).toEqual(list);
        expect(again.hasLearners).toBe(membership.hasLearners);
        for (const gone of removed) expect(again.isRemoved(gone)).toBe(true);
      }),
    );
  });

  it('notifies of every change, and of a restored snapshot', () => {
    const saved = new Saved();
    const membership = new Membership(1n, saved, saved.load());
    let notifications = 0;
    membership.onChange(() => notifications++);
    const added: Member = { id: 7n, peerUrls: ['http://a:1'], isLearner: false, name: '', clientUrls: [] };
    membership.apply({ kind: 'add', member: added });
    expect(notifications).toBe(1);
    membership.restore({ members: [{ ...added, id: 8n }], removed: [7n], clusterVersion: '3.6.0' });
    expect(notifications).toBe(2);
    expect(membership.member(7n)).toBeUndefined();
    expect(membership.isRemoved(7n)).toBe(true);
    expect(membership.clusterVersion).toBe('3.6.0');
  });

  it('published attributes do not restore a removed member', () => {
    const saved = new Saved();
    const membership = new Membership(1n, saved, saved.load());
    membership.setAttributes(7n, 'late', ['http://a:1']);
    expect(membership.list()).toEqual([]);
  });
});

describe('changes in the log', () => {
  it('are decoded as they were encoded', async () => {
    await fc.assert(
      fc.property(change, fc.bigInt({ min: 0n, max: 2n ** 64n - 1n }), (proposed, proposal) => {
        const encoded = encodeMemberChange(proposal, proposed);
        expect(encoded).toMatchObject({ kind: 'change', id: proposal });
        expect(decodeMemberChange(encoded)).toEqual(proposed);
      }),
    );
  });

  it("are etcd's JSON, with the id as a number", () => {
    const added: Member = { id: 2n ** 63n + 5n, peerUrls: ['http://a:1'], isLearner: true, name: '', clientUrls: [] };
    const { context } = encodeMemberChange(1n, { kind: 'add', member: added });
    expect(new TextDecoder().decode(context)).toBe(
      '{"id":9223372036854775813,"peerURLs":["http://a:1"],"isLearner":true}',
    );
    const promote = encodeMemberChange(1n, { kind: 'promote', id: 3n });
    expect(JSON.parse(new TextDecoder().decode(promote.context))).toEqual({ id: 3, peerURLs: [], isPromote: true });
  });
});
