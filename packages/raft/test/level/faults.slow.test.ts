import { SeededRandom } from '@kontiki/std';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { ReplicatedLevel } from '../../src/abstract-level/index.js';
import { startRaftLevel } from '../../src/level/index.js';
import { IDS, outcomeOf, SimulatedCluster } from './simulated-cluster.js';

const RUNS = { numRuns: process.env['KONTIKI_THOROUGH'] === '1' ? 100 : 8, endOnFailure: true };
/** With small limits, a leader accepts only a part of what it gets. */
const LIMITS = { timeoutMs: 5000, raft: { maxMessageBytes: 400, maxUncommittedBytes: 400 } };

/** Calls `work` repeatedly, while leaders freeze, are cut off or hand over, and proposals are lost, late or repeated. */
async function disturb(
  cluster: SimulatedCluster,
  random: SeededRandom,
  nodes: readonly ReplicatedLevel['node'][],
  work: () => void,
): Promise<void> {
  cluster.delaysOf = ({ type }) =>
    type === 'propose' && random.int(3) === 0
      ? Array.from({ length: random.int(3) }, () => random.int(6000))
      : [random.int(40)];
  for (let phase = 0; phase < 10; phase++) {
    const leader = nodes.find((node) => node.isLeader) ?? nodes[0]!;
    const fault = random.int(4);
    if (fault === 0) cluster.frozen.add(leader.id);
    if (fault === 1) cluster.isolated.add(leader.id);
    if (fault === 2) void leader.transferLeadership(IDS[random.int(3)]!);
    for (let step = random.int(40); step >= 0; step--) {
      work();
      await cluster.advance(random.int(200));
    }
    cluster.frozen.clear();
    cluster.isolated.clear();
  }
  cluster.delaysOf = () => [0];
  await cluster.advance(10_000);
}

it('applies the writes of each instance once and in order, also those that time out or are aborted', async () => {
  const check = async (seed: number): Promise<void> => {
    const [cluster, random] = [new SimulatedCluster(seed), new SeededRandom(seed)];
    const observer = cluster.create(1n, LIMITS);
    const small = await cluster.wait(startRaftLevel({ ...cluster.optionsOf(3n), ...LIMITS }));
    const members = [observer, cluster.create(2n, LIMITS), small];
    const applied: number[][] = [[], [], []];
    const outcomes: Promise<string>[][] = [[], [], []];
    observer.on(
      'change',
      ([change]) => change?.type === 'put' && applied[Number(change.key)]!.push(Number(change.value)),
    );
    await cluster.wait(small.node.ready);
    const aborts: AbortController[] = [];
    await disturb(
      cluster,
      random,
      members.map((db) => db.node),
      () => {
        if (random.int(3) === 0) aborts.at(-random.int(20))?.abort('aborted');
        const at = random.int(3);
        for (let count = random.int(5); count > 0; count--) {
          aborts.push(new AbortController());
          const put = (members[at] as typeof small).put(`${at}`, `${outcomes[at]!.length}`, {
            signal: aborts.at(-1)!.signal,
          });
          outcomes[at]!.push(outcomeOf(put));
        }
      },
    );
    for (const [at, values] of applied.entries()) {
      expect(values).toEqual([...new Set(values)].sort((a, b) => a - b));
      for (const [value, outcome] of (await cluster.wait(Promise.all(outcomes[at]!))).entries()) {
        if (outcome !== 'aborted' && outcome !== 'PROPOSAL_TIMED_OUT')
          expect(outcome).toBe(values.includes(value) ? 'ok' : 'NO_LEADER');
      }
      await cluster.wait(members[at]!.del('still writable'));
    }
  };
  await fc.assert(fc.property(fc.nat(), check), RUNS);
});

it('fences exclusive instances that cache a counter, and keep writing after they are deposed', async () => {
  const check = async (seed: number, localReads: boolean): Promise<void> => {
    const [cluster, random] = [new SimulatedCluster(seed), new SeededRandom(seed)];
    const members = await cluster.start({ ...LIMITS, timeoutMs: 600_000, exclusive: true, localReads });
    const writers: (() => void)[] = [];
    const outcomes: Promise<string>[] = [];
    const applied: string[] = [];
    const acknowledged: string[] = [];
    const run = async (db: ReplicatedLevel, at: number): Promise<void> => {
      members[at] = db;
      db.on('deposed', () => outcomeOf(run(db.standby(), at)));
      if (at === 0) db.on('change', ([change]) => change?.type === 'put' && applied.push(`${change.value}`));
      let count = Number.parseInt((await db.get('count')) ?? '0', 10);
      const instance = writers.push(() => {
        const value: string = `${++count} by ${instance}`;
        outcomes.push(outcomeOf(db.put('count', value).then(() => acknowledged.push(value))));
      });
    };
    for (const [at, db] of members.entries()) void outcomeOf(run(db, at));
    await disturb(
      cluster,
      random,
      members.map((db) => db.node),
      () => {
        for (const write of writers) for (let count = random.int(3); count > 0; count--) write();
      },
    );
    for (const write of writers) write();
    const results = await cluster.wait(Promise.all(outcomes));
    await cluster.advance(1000);
    expect(applied.map((value) => Number.parseInt(value, 10))).toEqual(applied.map((_, i) => i + 1));
    expect(acknowledged.filter((value) => !applied.includes(value))).toEqual([]);
    expect(results.slice(-writers.length).sort()).toEqual([...Array(writers.length - 1).fill('LEVEL_DEPOSED'), 'ok']);
    expect(members.map((db) => db.status).sort()).toEqual(['open', 'opening', 'opening']);
  };
  await fc.assert(fc.property(fc.nat(), fc.boolean(), check), RUNS);
});
