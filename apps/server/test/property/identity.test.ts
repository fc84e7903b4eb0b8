/** The choice of the identity, in a model of members that lag, and that change between this and an earlier release. */
import { identityToPropose, Membership } from '@kontiki/cluster';
import type { membership } from '@kontiki/proto';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { applyPublish } from '../../src/apply/cluster.js';
import type { State } from '../../src/apply/state.js';

const IDS = [1n, 2n, 3n];
const STORE = { saveMember() {}, removeMember() {}, saveClusterVersion() {}, saveDowngrade() {} };
const INITIAL = {
  members: IDS.map((id) => ({ id, peerUrls: [`peer${id}`], isLearner: false, name: '', clientUrls: [] })),
  removed: [],
  clusterVersion: undefined,
};

class Cluster {
  readonly log: membership.ClusterMemberAttrSetRequest[] = [];
  readonly members = IDS.map((id) => ({ id, table: new Membership(1n, STORE, INITIAL), applied: 0, isOld: false }));
  leader = 0;

  publish(at: number, fields: Partial<membership.ClusterMemberAttrSetRequest> = {}): void {
    const { id, isOld } = this.members[at]!;
    const candidateIdentity = isOld ? undefined : `empty-${this.log.length}`;
    this.log.push({ memberID: id, memberAttributes: { name: 'm', clientUrls: ['url'] }, candidateIdentity, ...fields });
  }

  apply(at: number): void {
    const member = this.members[at]!;
    const entry = this.log[member.applied];
    if (entry === undefined) return;
    const { memberID, memberAttributes } = entry;
    const state = { membership: member.table, store: { revision: 1 } } as State;
    applyPublish(member.isOld ? { memberID, memberAttributes } : entry, state);
    member.applied++;
  }

  catchUp(at: number): void {
    while (this.members[at]!.applied < this.log.length) this.apply(at);
  }

  changeRelease(at: number): void {
    this.members[at]!.isOld = !this.members[at]!.isOld;
  }

  drop(at: number): void {
    const { table } = this.members[at]!;
    table.restore({ ...INITIAL, members: table.list() });
  }

  elect(at: number): void {
    this.leader = at;
  }

  acquire(at: number): void {
    this.catchUp(at);
    const reports = new Map(
      this.members.map(({ id, table, applied, isOld }) => [
        id,
        isOld ? undefined : { identity: table.identity, memberId: id, leader: IDS[this.leader]!, term: 1, applied },
      ]),
    );
    const own = reports.get(IDS[at]!);
    if (own === undefined || own.identity !== undefined) return;
    reports.delete(own.memberId);
    const clusterIdentity = identityToPropose(own, reports, `unknown-${this.log.length}`);
    if (clusterIdentity !== undefined) this.publish(at, { clusterIdentity });
  }
}

it('members never have different identities, and all have one after the last upgrade', async () => {
  const action = fc.constantFrom('publish', 'apply', 'catchUp', 'changeRelease', 'drop', 'elect', 'acquire');
  await fc.assert(
    fc.property(fc.array(fc.tuple(action, fc.nat(2)), { maxLength: 60, size: 'max' }), (steps) => {
      const cluster = new Cluster();
      const identities = () => [...new Set(cluster.members.map(({ table }) => table.identity))];
      for (const [name, at] of steps) {
        cluster[name](at);
        expect(identities().filter(Boolean).length).toBeLessThan(2);
      }
      for (const member of cluster.members) member.isOld = false;
      for (const at of [0, 1, 2, 0, 1, 2, 0, 1, 2]) cluster.acquire(at);
      expect(identities()).toEqual([expect.any(String)]);
    }),
    { numRuns: 1000 },
  );
});
