import { expect, it } from 'vitest';
import { diagnose, needsAction } from './diagnose.js';
import type { Failure, Sample, ServerFacts } from './facts.js';
import type { Diagnosis } from './finding.js';

const DAY_MS = 86_400_000;
const NOW_MS = 1000 * DAY_MS;
const IDS = ['a', 'b', 'c'];
const members = IDS.map((id) => ({
  id,
  name: id,
  peerUrls: [`http://${id}:2380`],
  clientUrls: [`http://${id}:2379`],
  isLearner: false,
}));

/** How a member differs from a healthy one. `client` and `peer` are failures of its URLs. */
type Change = Partial<ServerFacts> & { readonly client?: Failure['kind']; readonly peer?: Failure['kind'] };
type Changes = Readonly<Record<string, Change>>;

/** Diagnoses three members, of which by default only the first is given as an endpoint. */
function diagnoseWith(changes: Changes, given = ['a']): Diagnosis {
  const parts = IDS.map((id) => {
    const { client, peer, ...change } = { ...changes['all'], ...changes[id] };
    const url = `http://${id}:2379`;
    const server: ServerFacts = {
      ...{ url, id, members, clusterId: '1', hasLeader: true, isLeader: id === 'a', isLearner: false },
      ...{
        alarms: [],
        trouble: [],
        activePeers: IDS,
        version: '3.7.0',
        kontikiVersion: '',
        startedMs: NOW_MS - 60_000,
      },
      ...{ commitIndex: 200, appliedIndex: 200, revision: 100, keys: 1, sizeBytes: 10, quotaBytes: 100 },
      hash: { revision: 100, compactRevision: -1, value: 1 },
      ...change,
    };
    return {
      endpoint: {
        url,
        isGiven: given.includes(id),
        ...(client ? { failure: { kind: client, message: client } } : { server }),
      },
      peer: { url: `http://${id}:2380`, isGiven: false, failure: peer && { kind: peer, message: peer } },
    };
  });
  const sample: Sample = {
    atMs: NOW_MS,
    endpoints: parts.map(({ endpoint }) => endpoint),
    peers: parts.map(({ peer }) => peer),
  };
  return diagnose({ first: sample, latest: sample });
}

const down: Change = { client: 'refused', peer: 'refused' };
const alone: Change = { hasLeader: false, isLeader: false, activePeers: [] };
const withoutC: Change = { activePeers: ['a', 'b'] };
const full: Change = { sizeBytes: 100, alarms: [{ memberId: 'a', name: 'NOSPACE' }] };
const hashed = (value: number, compactRevision = -1): Change => ({ hash: { revision: 100, compactRevision, value } });
const slowFsyncs = (count: number): Change => ({
  fsyncs: [
    { seconds: 0.128, count: 100 - count },
    { seconds: Number.POSITIVE_INFINITY, count: 100 },
  ],
});
const validFor = (fromDays: number, untilDays: number): Change => ({
  expiries: [
    { kind: 'certificate', name: 'c', fromMs: NOW_MS + fromDays * DAY_MS, untilMs: NOW_MS + untilDays * DAY_MS },
  ],
});

it.each<[string, Changes]>([
  ['a healthy cluster', {}],
  ['peer ports behind a firewall', { all: { peer: 'refused' } }],
  ['members without a route from here', { all: { peer: 'unreachable' }, b: { client: 'unreachable' } }],
  ['a rolling restart', { a: { leaderChanges: 5, startedMs: NOW_MS - 90_000 } }],
  ['elections over months', { all: { leaderChanges: 50, startedMs: NOW_MS - 90 * DAY_MS } }],
  ['a few slow fsyncs', { all: slowFsyncs(2) }],
  [
    'slow fsyncs during a start',
    {
      c: {
        fsyncs: [
          { seconds: 0.032, count: 7 },
          { seconds: 0.128, count: 17 },
        ],
      },
    },
  ],
  ['a compaction between two hashes', { c: hashed(2, 50) }],
  ['a fresh short-lived certificate', { all: validFor(-1, 6) }],
])('raises no alarm for %s', (_, changes) => {
  expect(needsAction(diagnoseWith(changes))).toBe(false);
});

it.each<[string, Changes]>([
  ['member-down', { all: withoutC, c: down }],
  ['member-down', { c: { client: 'silent', peer: 'silent' } }],
  ['quorum-lost member-down member-down', { a: alone, b: down, c: down }],
  ['no-leader peers-disconnected', { all: alone }],
  ['peers-disconnected member-isolated', { all: withoutC, c: alone }],
  ['peer-url-mismatch', { c: { peer: 'refused' } }],
  ['peer-url-mismatch', { c: { peer: 'expects-tls' } }],
  ['client-url-mismatch', { c: { client: 'refused' } }],
  ['separate-clusters', { c: { clusterId: '2' } }],
  ['separate-clusters', { c: { members: members.slice(2) } }],
  ['separate-clusters', { c: { id: 'b', startedMs: 1 } }],
  ['member-lagging', { c: { appliedIndex: 100 } }],
  ['no-space', { all: full }],
  ['quota-nearly-full', { b: { sizeBytes: 95 } }],
  ['uncompacted', { all: { revision: 1e6 } }],
  ['corrupt-data', { c: hashed(2) }],
  ['corrupt-data', { c: { revision: 50, hash: undefined } }],
  ['low-memory', { c: { trouble: ['low_memory'] } }],
  ['slow-disk', { c: slowFsyncs(60) }],
  ['frequent-elections', { all: { leaderChanges: 12 } }],
  ['mixed-versions', { c: { version: '3.6.0' } }],
  ['security-advisories', { all: { kontikiVersion: '0.1.0' } }],
  ['clock-skew', { all: { clockOffsetMs: [0, 1000] }, c: { clockOffsetMs: [60_000, 61_000] } }],
  ['certificate-expiring', { c: validFor(-363, 2) }],
  ['certificate-expired', { c: validFor(-365, -1) }],
  ['none-serving', { all: { client: 'silent' } }],
  ['endpoint-failed', { all: down }],
])('finds %s (%#)', (rules, changes) => {
  expect(diagnoseWith(changes).findings.map(({ rule }) => rule)).toEqual(rules.split(' '));
});

const remedyOf = (changes: Changes): string =>
  JSON.stringify(diagnoseWith(changes).findings.map(({ remedy }) => remedy));

it('advises a restart and a snapshot before anything is discarded', () => {
  expect(remedyOf({ all: withoutC, c: down })).toMatch(/Start it again.*snapshot save.*member remove c/);
  expect(remedyOf({ all: full })).toMatch(/snapshot save.*compaction 100.*defrag.*alarm disarm/);
  expect(remedyOf({ c: hashed(2) })).toMatch(/snapshot save.*member remove c/);
});

it('rescues the keys of a member that differs, before it is replaced', () => {
  expect(remedyOf({ c: hashed(2) })).toMatch(
    /c:2379 kontikictl kv export.*a:2379 kontikictl kv import.*member remove c/,
  );
});

it.each([
  [true, 'members-dropped', /delete no data directory.*copy the missing keys/],
  [undefined, 'endpoint-stale', /Keep its data directory/],
])('protects the data of members that were dropped (flag visible: %s)', (forcesNewCluster, rule, advice) => {
  const changes = { a: { members: members.slice(0, 1), forcesNewCluster }, b: down, c: down };
  const [first] = diagnoseWith(changes, IDS).findings;
  expect(first?.rule).toBe(rule);
  expect(JSON.stringify(first?.remedy)).toMatch(advice);
});

it('forces nothing while a majority may run elsewhere', () => {
  const far: Change = { client: 'unreachable', peer: 'unreachable' };
  expect(remedyOf({ a: alone, b: far, c: far })).not.toMatch(/force-new-cluster|member remove/);
  expect(remedyOf({ a: alone, b: down, c: down })).toMatch(/Start b, c.*Only if.*copy.*force-new-cluster/);
});

it('removes no member if no majority agrees on the data', () => {
  expect(remedyOf({ b: hashed(2), c: hashed(3) })).not.toMatch(/member remove|member rebuild/);
});
