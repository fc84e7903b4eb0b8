import { expect, it } from 'vitest';
import type { RunningMember } from './clusters.js';
import { forConfigFiles } from './config-file-advice.js';
import { diagnose, needsAction } from './diagnose.js';
import type { Failure, ReportedSettings, Sample, SelfReport, ServerFacts } from './facts.js';
import type { Diagnosis, Finding } from './finding.js';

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
const validFor = (fromDays: number, untilDays: number, kind = 'certificate'): Change => ({
  expiries: [{ kind, name: 'c', fromMs: NOW_MS + fromDays * DAY_MS, untilMs: NOW_MS + untilDays * DAY_MS }],
});

it.each<[string, Changes]>([
  ['a healthy cluster', {}],
  ['a CA with more than 180 days left', { c: validFor(-3469, 181, 'ca') }],
  ['a CA for a year, with a third of it left', { c: validFor(-245, 120, 'ca') }],
  ['a long-lived certificate with more than 30 days left', { c: validFor(-3471, 179) }],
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
  ['open-files', { c: { openFiles: 1024 - 150, maxOpenFiles: 1024 } }],
  ['frequent-elections', { all: { leaderChanges: 12 } }],
  ['mixed-versions', { c: { version: '3.6.0' } }],
  ['security-advisories', { all: { kontikiVersion: '0.1.0' } }],
  ['security-advisories', { all: { kontikiVersion: '0.2.0' } }],
  ['security-advisories', { all: { kontikiVersion: '0.3.0' } }],
  ['security-advisories', { all: { kontikiVersion: '0.4.0' } }],
  ['security-advisories', { all: { kontikiVersion: '0.5.0' } }],
  ['security-advisories', { all: { kontikiVersion: '0.6.0' } }],
  ['security-advisories', { all: { kontikiVersion: '0.7.0' } }],
  ['clock-skew', { all: { clockOffsetMs: [0, 1000] }, c: { clockOffsetMs: [60_000, 61_000] } }],
  ['certificate-expiring', { c: validFor(-363, 2) }],
  ['certificate-expiring', { c: validFor(-3471, 179, 'ca') }],
  ['certificate-expired', { c: validFor(-365, -1) }],
  ['none-serving', { all: { client: 'silent' } }],
  ['endpoint-failed', { all: down }],
])('finds %s (%#)', (rules, changes) => {
  expect(diagnoseWith(changes).findings.map(({ rule }) => rule)).toEqual(rules.split(' '));
});

it('calls a network slow only after more than a few round trips', () => {
  const rulesAfter = (count: number): readonly string[] => {
    const roundTrips = [
      { seconds: 0.1024, count: 0 },
      { seconds: Number.POSITIVE_INFINITY, count },
    ];
    return diagnoseWith({ c: { roundTrips } }).findings.map(({ rule }) => rule);
  };
  expect([rulesAfter(4), rulesAfter(100)]).toEqual([[], ['slow-network']]);
});

const remedyOf = (changes: Changes): string =>
  JSON.stringify(
    diagnoseWith(changes).findings.map(({ remedy }) => remedy.map(({ text, command }) => [text, command])),
  );

const commandsOf = (changes: Changes): string =>
  diagnoseWith(changes)
    .findings.flatMap(({ remedy }) => remedy.flatMap(({ command }) => command ?? []))
    .join('; ');

it('advises a snapshot before anything is discarded', () => {
  expect(commandsOf({ all: withoutC, c: down })).toMatch(/snapshot save.*member remove c/);
  expect(commandsOf({ all: full })).toMatch(/snapshot save.*compaction 100.*defrag.*alarm disarm/);
  expect(commandsOf({ c: hashed(2) })).toMatch(/snapshot save.*member remove c/);
});

it('rescues the keys of a member that differs, before it is replaced', () => {
  expect(commandsOf({ c: hashed(2) })).toMatch(
    /c:2379 kontikictl kv export.*a:2379 kontikictl kv import.*member remove c/,
  );
});

it.each([
  [true, 'members-dropped'],
  [undefined, 'endpoint-stale'],
])('finds members that were dropped (flag visible: %s)', (forcesNewCluster, rule) => {
  const changes = { a: { members: members.slice(0, 1), forcesNewCluster }, b: down, c: down };
  const [first] = diagnoseWith(changes, IDS).findings;
  expect(first?.rule).toBe(rule);
});

it('forces nothing while a majority may run elsewhere', () => {
  const far: Change = { client: 'unreachable', peer: 'unreachable' };
  expect(remedyOf({ a: alone, b: far, c: far })).not.toMatch(/force-new-cluster|member remove/);
  for (const lost of [far, down]) expect(remedyOf({ a: alone, b: lost, c: lost })).toContain('cluster recover');
  expect(remedyOf({ a: alone, b: down, c: down })).toContain('--force-new-cluster');
  expect(remedyOf({ a: alone, b: down, c: down })).not.toContain('forced.json');
  expect(remedyOf({ a: { ...alone, forcesNewCluster: true }, b: down, c: down })).toContain('forced.json');
});

it('removes no member if no majority agrees on the data', () => {
  expect(remedyOf({ b: hashed(2), c: hashed(3) })).not.toMatch(/member remove|member rebuild/);
});

const reporting = (report: Partial<SelfReport>): Change => ({ report: { id: '', refusedPeers: [], ...report } });
const PRODUCTION: ReportedSettings = {
  ...{ unsafeNoFsync: false, forceNewCluster: false, authentication: true, advertisedPeerUrls: [] },
  ...{ clientExposure: 'tls', peerExposure: 'mutual-tls', autoCompaction: true, emergencyCompaction: true },
  ...{ heartbeatMs: 100, electionMs: 1000 },
};
const configured = (settings: Partial<ReportedSettings>): Change =>
  reporting({ settings: { ...PRODUCTION, ...settings } });

it.each<[string, Change]>([
  ['', configured({})],
  ['', configured({ authentication: false, clientExposure: 'mutual-tls' })],
  [
    '',
    {
      fsyncs: [
        { seconds: 0.128, count: 4 },
        { seconds: Number.POSITIVE_INFINITY, count: 10 },
      ],
    },
  ],
  ['warning unsafe-no-fsync', configured({ unsafeNoFsync: true })],
  ['warning open-access,warning plaintext-clients', configured({ authentication: false, clientExposure: 'plaintext' })],
  ['warning open-peer-port', configured({ peerExposure: 'tls' })],
  [
    'advice unsafe-no-fsync,advice production-checklist',
    configured({ unsafeNoFsync: true, authentication: false, clientExposure: 'local', peerExposure: 'local' }),
  ],
  ['advice low-memory', { memoryBudgetBytes: 100, ...reporting({ memoryEstimateBytes: 88 }) }],
  ['warning peer-refused', reporting({ refusedPeers: [{ id: 'f', reason: 'cluster-id' }] })],
])('judges what a member reports: "%s" (%#)', (expected, c) => {
  expect(
    diagnoseWith({ c })
      .findings.map(({ severity, rule }) => `${severity} ${rule}`)
      .join(),
  ).toBe(expected);
});

it('does not advise automatic compaction to members that have it', () => {
  const all = { revision: 1e6, ...configured({}) };
  expect(diagnoseWith({ all }).findings).toEqual([]);
  expect(diagnoseWith({ all, c: configured({ autoCompaction: false }) }).findings[0]!.rule).toBe('uncompacted');
});

it('changes peer URLs to https only while all members run', () => {
  const all = configured({ peerExposure: 'plaintext' });
  const stepsWith = (c: Change): string =>
    JSON.stringify(diagnoseWith({ all, c }).findings.find(({ rule }) => rule === 'open-peer-port')!.remedy);
  expect(stepsWith({})).toContain('member update c --peer-urls=https://c:2380');
  expect(stepsWith(down)).not.toMatch(/member update|Restart/);
});

it('does not store a peer URL again that another finding corrects', () => {
  const c: Change = { peer: 'refused', configuredPeerUrls: 'http://new:2380' };
  const commands = unconditionalCommands({ all: configured({ peerExposure: 'plaintext' }), c });
  expect(commands.match(/member update c .*/g)).toEqual(['member update c --peer-urls=http://new:2380']);
});

it('says whose settings it could not check', () => {
  const { unchecked } = diagnoseWith({ a: configured({}), b: reporting({}) });
  expect(unchecked.join('\n')).toMatch(/Unsafe settings.* of c: .*etcd.*\nUnsafe settings.* of b: .*root/);
});

it('says that a peer port which admits only members needs no action', () => {
  const { findings, unchecked } = diagnoseWith({ all: { peer: 'silent' } });
  expect(findings).toEqual([]);
  expect(unchecked).toContainEqual(expect.stringMatching(/^The peer URL of a, b.* c: .*needs no action if/));
});

it('accepts members that each serve the clients of their own machine', () => {
  const url = 'https://127.0.0.1:2379';
  const server: ServerFacts = {
    ...{ url, id: 'a', hasLeader: true, isLeader: true, isLearner: false, alarms: [], trouble: [], activePeers: IDS },
    members: members.map((member) => ({ ...member, clientUrls: [url] })),
  };
  const sample: Sample = { atMs: NOW_MS, endpoints: [{ url, isGiven: true, server }], peers: [] };
  expect(diagnose({ first: sample, latest: sample }).findings).toEqual([]);
});

const unconditionalCommands = (changes: Changes): string =>
  diagnoseWith(changes)
    .findings.flatMap(({ remedy }) => remedy)
    .flatMap(({ text, command }) => (text.startsWith('Only if') ? [] : (command ?? [])))
    .join('\n');

it.each([
  [{ liveBytes: 1, historyBytes: 99 }, true],
  [{ liveBytes: 99, historyBytes: 1 }, false],
  [undefined, false],
])('blames and discards the history only if it takes the space: %j', (sizes, isBlamed) => {
  const changes = { all: { ...full, ...reporting({ sizes }) } };
  expect(diagnoseWith(changes).findings[0]!.summary.includes('history')).toBe(isBlamed);
  expect(unconditionalCommands(changes).includes('compaction')).toBe(isBlamed);
});

const refused: Change = { ...alone, waitingState: 'joining', hash: undefined, appliedIndex: 3 };
const refusingC: Change = { ...withoutC, ...reporting({ refusedPeers: [{ id: 'c', reason: 'origin' }] }) };

it.each<[string, Changes]>([
  ['the hashes differ', { c: hashed(2) }],
  ['a member was outvoted', { c: { trouble: ['corruption'] } }],
  ['both sides were restored', { all: refusingC, c: { ...refused, ...reporting({}) } }],
  [
    'the majority has deleted its keys',
    { all: { ...refusingC, keys: 0 }, c: { ...refused, keys: 1, ...reporting({}) } },
  ],
  ['the refused member cannot be read', { all: refusingC, c: { client: 'unreachable' } }],
])('lets the operator choose the data if %s', (_, changes) => {
  expect(commandsOf(changes)).toMatch(/snapshot save.*member remove c/);
  expect(commandsOf(changes)).toMatch(/member remove a|snapshot restore/);
  expect(unconditionalCommands(changes)).not.toMatch(/member |restore|import|mv /);
});

it('replaces nobody if a member without a self-report cannot join', () => {
  const changes = { all: withoutC, c: refused };
  const finding = diagnoseWith(changes).findings.find(({ rule }) => rule === 'member-isolated');
  expect(finding?.evidence.join()).toContain('revision 100; keys 1');
  expect(commandsOf(changes)).toBe('');
});

it('quotes the names of members for the shell', () => {
  const name = "$(id) it's";
  const named = (clientUrls: string[]): Changes => ({
    all: { ...withoutC, members: members.with(2, { ...members[2]!, name, clientUrls }) },
    c: down,
  });
  const stepsOf = (changes: Changes) => diagnoseWith(changes).findings[0]!.remedy;
  expect(stepsOf(named([]))[0]!.text).toMatch(/ '--initial-cluster=\$\(id\) it'\\''s=\S+'$/);
  const add = stepsOf(named(['http://c:2379'])).find(({ invocation }) => invocation?.argv.includes(name));
  expect(add?.command).toContain("member add '$(id) it'\\''s' --learner");
});

it('a member that is ahead of a working leader holds other data, but one that is ahead of a stale leader does not', () => {
  const c = { appliedIndex: 300, commitIndex: 300, hash: undefined };
  const rulesWith = (isStalled: boolean) => diagnoseWith({ a: { isStalled }, c }).findings.map(({ rule }) => rule);
  expect(rulesWith(false)).toEqual(['ahead-of-leader']);
  expect(rulesWith(true)).not.toContain('ahead-of-leader');
});

it('a restore continues after the revisions of every member', () => {
  const [finding] = diagnoseWith({ all: { revision: 3e9 }, c: { revision: 100, ...hashed(2) } }).findings;
  expect(Number(/--bump-revision=(\d+)/.exec(JSON.stringify(finding))![1])).toBeGreaterThan(3e9);
});

it('advises no restart while members run on deleted files', () => {
  const { findings } = diagnoseWith({ all: { trouble: ['files_lost'], hasLeader: false, isLeader: false } });
  expect(findings).toMatchObject([{ rule: 'files-lost', severity: 'critical' }]);
});

it('shows warnings and differing settings, which need no action by themselves', () => {
  const logged = (message: string) => ({ message, fields: {}, count: 2, ageMs: 5 });
  const warnings = [logged('slow fdatasync'), logged('rejected connection on peer endpoint')];
  const a = reporting({ warnings, comparableSettings: { equal: '1', other: '1', newer: '1' } });
  const diagnosis = diagnoseWith({ a, b: reporting({ comparableSettings: { equal: '1', other: '2' } }) });
  expect(needsAction(diagnosis)).toBe(false);
  expect(diagnosis.warnings).toMatchObject([{ member: 'a', message: 'slow fdatasync', count: 2 }]);
  expect(diagnosis.settingDifferences).toEqual([
    {
      name: 'other',
      values: [
        { value: '1', members: ['a'] },
        { value: '2', members: ['b'] },
      ],
    },
  ]);
  expect(diagnoseWith({ all: withoutC, a }).warnings).toHaveLength(2);
});

it.each([
  ['', 'move-in-from-etcd.md'],
  ['0.9.0', 'upgrade.md'],
])('links the right guide for a member with the Kontiki version %j', (kontikiVersion, page) => {
  const { findings } = diagnoseWith({ all: { kontikiVersion: '0.8.0' }, c: { kontikiVersion } });
  expect(findings.find(({ rule }) => rule === 'mixed-versions')?.guide).toContain(page);
});

it('names keys of the configuration file to members that ignore flags', () => {
  const [all, file] = [{ ...full, kontikiVersion: '0.8.0' }, { configFile: '/etc/k.yml' }];
  const remedy = remedyOf({ all: { ...all, ...file } });
  expect(remedy).toMatch(/auto-compaction-retention: 1h.*a: \/etc\/k.yml/);
  expect(remedy).not.toMatch(/--auto-compaction|--quota/);
  expect(remedyOf({ all, b: file })).toMatch(/--auto-compaction-retention=1h.*\(b: \/etc\/k.yml\)/);
});

it('lets no server of another machine join through localhost', () => {
  const single = (i: number): Change => ({
    clusterId: String(i),
    members: [{ ...members[i]!, peerUrls: ['http://localhost:2380'] }],
  });
  const [finding] = diagnoseWith({ a: single(0), b: single(1), c: down }, ['a', 'b']).findings;
  expect(JSON.stringify(finding)).toMatch(/member update a --peer-urls=NEW_PEER_URL.*--listen-peer-urls.*member add/);
});

const withFile: Change = { kontikiVersion: '0.8.0', configFile: '/etc/k.yml' };

it.each(['kontikictl cert renew FILE --ca-cert CA_FILE --ca-key CA_KEY --add-host a', 'Pass --a-future-flag=1'])(
  'does not take the flags in "%s" for settings',
  (text) => {
    const finding: Finding = { rule: '', severity: 'warning', summary: '', evidence: [], remedy: [{ text }] };
    expect(forConfigFiles(finding, [{ label: 'a', server: withFile } as RunningMember])).toEqual(finding);
  },
);

it('names settings.yml for shared settings, and no file of another member for a new one', () => {
  expect(remedyOf({ all: { ...full, ...withFile } })).toMatch(/settings\.yml.*cluster deploy.*cluster configure/);
  const added = [...members.slice(0, 2), { ...members[2]!, name: '', clientUrls: [] }];
  const remedy = remedyOf({ all: { ...withFile, ...withoutC, members: added }, c: down });
  expect(remedy).toMatch(/--initial-cluster-state=existing.*its own file/);
  expect(remedy).not.toMatch(/k\.yml|settings\.yml/);
});

it.each([{}, { sizes: { liveBytes: 1, historyBytes: 99 } }])(
  'advises automatic compaction only if it is off',
  (more) => {
    const all = { ...full, ...reporting({ ...more, settings: PRODUCTION }) };
    expect(remedyOf({ all })).not.toContain('auto-compaction');
    expect(diagnoseWith({ all }).findings[0]!.evidence.join()).toContain('shorter retention');
    expect(remedyOf({ all, b: configured({ autoCompaction: false }) })).toContain('auto-compaction');
  },
);

it('asks for another member beside two voters only if no learner can be promoted', () => {
  const all = { members: members.map((each) => ({ ...each, isLearner: each.id === 'c' })) };
  const rules = (c: Change) =>
    diagnoseWith({ all, c })
      .findings.map(({ rule }) => rule)
      .filter((rule) => /learner|voters/.test(rule));
  expect(rules({ isLearner: true })).toEqual(['learner']);
  expect(rules({ isLearner: true, isReadReplica: true })).toEqual(['even-voters']);
});
