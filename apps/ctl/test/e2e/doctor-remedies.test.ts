/** Each case breaks a cluster and follows the printed remedy. Neighbouring cases look alike, but need opposite remedies. */
import { appendFileSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { freePorts } from '@kontiki-tools/harness';
import { expect, it, vi } from 'vitest';
import { runInProcess } from '../in-process.js';
import type { Choices } from '../remedy-operator.js';
import { PATIENCE, RemedyRig } from '../remedy-rig.js';

type Keys = Readonly<Record<string, string>>;

interface Case {
  readonly title: string;
  readonly rule: string;
  breakCluster(rig: RemedyRig): Promise<Choices>;
  /** Must match the figures in the evidence. */
  readonly shows?: RegExp;
  /** Advice that has no command, and that following the remedy does not check. */
  readonly says?: string;
  /** A command that no step may have. */
  readonly avoids?: string;
  /** What each member must have afterwards, and how many members there must be. */
  readonly keys: Keys;
  readonly voters: number;
  check?(rig: RemedyRig): Promise<void>;
}

const ALL = ['m1', 'm2', 'm3'];
const TIMEOUT_MS = 300_000;
const LARGE = 'x'.repeat(100_000);

async function bootstrap(rig: RemedyRig, names: readonly string[], keys: Keys, ...flags: string[]): Promise<void> {
  rig.plan(...names);
  await rig.start(names, ...flags);
  for (const [key, value] of Object.entries(keys)) await rig.ctl(names[0]!, 'put', key, value);
}

async function wipe(rig: RemedyRig, name: string): Promise<void> {
  await rig.member(name).kill();
  rmSync(rig.member(name).dataDirectory, { recursive: true });
}

/** Gives some members of a cluster of three a snapshot with these keys. */
async function restore(rig: RemedyRig, names: readonly string[], keys: Keys): Promise<void> {
  const [source, file] = [names[0]!, `${rig.directory}/source.db`];
  await bootstrap(rig, [source], keys);
  await rig.ctl(source, 'snapshot', 'save', file);
  await wipe(rig, source);
  for (const name of names) {
    const { dataDirectory, peerUrl } = rig.member(name);
    const flags = `--name=${name} --initial-cluster=${rig.plan(...ALL)} --initial-advertise-peer-urls=${peerUrl}`;
    await rig.shell(`kontikictl snapshot restore '${file}' --data-dir='${dataDirectory}' ${flags}`);
  }
}

/** m1 is refused by m2 and m3. A side without keys is started empty. */
async function restoreDifferently(rig: RemedyRig, ofOne?: Keys, ofTwo?: Keys, ...flags: string[]): Promise<void> {
  if (ofOne) await restore(rig, ['m1'], ofOne);
  if (ofTwo) await restore(rig, ['m2', 'm3'], ofTwo);
  rig.member('m1').launch();
  await vi.waitFor(() => fetch(`${rig.member('m1').clientUrl}/version`), PATIENCE);
  if (ofTwo) return rig.start(['m2', 'm3'], ...flags);
  for (const name of ['m2', 'm3']) rig.member(name).launch(flags);
  for (const name of ['m2', 'm3']) {
    const readiness = async () => (await fetch(`${rig.member(name).clientUrl}/readyz`)).text();
    await expect.poll(readiness, PATIENCE).toContain('identity_conflict');
  }
}

/** Like {@link restoreDifferently}, but m1 forgets its origin, so that it is accepted with its other data. */
async function diverge(rig: RemedyRig, ...flags: string[]): Promise<void> {
  await restoreDifferently(rig, { config: 'one', first: '1' }, { config: 'two', second: '2' }, ...flags);
  await rig.member('m1').stop();
  const snap = `${rig.member('m1').dataDirectory}/member/snap`;
  for (const name of readdirSync(snap)) if (name.startsWith('kontiki-origin-')) rmSync(`${snap}/${name}`);
  rig.member('m1').launch(flags);
}

/** m2 and m3 are wiped and bootstrap again while m1 is off. When it returns, they refuse clients. */
async function wipeMajority(rig: RemedyRig): Promise<void> {
  await bootstrap(rig, ALL, { a: '1' });
  await rig.member('m1').stop();
  for (const name of ['m2', 'm3']) await wipe(rig, name);
  await rig.start(['m2', 'm3']);
  rig.member('m1').launch();
  const text = async (path: string, init?: RequestInit) =>
    (await fetch(rig.member('m2').clientUrl + path, init)).text();
  const series = `kontiki_server_identity_conflict_keys{peer_url="${rig.member('m1').peerUrl}",side="remote"} 1`;
  await expect.poll(() => text('/metrics'), PATIENCE).toContain(series);
  expect(await text('/v3/kv/put', { method: 'POST', body: '{"key":"YQ=="}' })).toMatch(/stop that machine/);
}

/** Reaches the quota. Revision 2 has a value that only the history keeps. */
async function fill(rig: RemedyRig, keyOf: (i: number) => string): Promise<Choices> {
  await bootstrap(rig, ['m1'], { config: 'old' }, '--quota-backend-bytes=4000000', '--nospace-recovery=false');
  for (let i = 0; i < 100; i++) await rig.ctl('m1', 'put', 'config', 'new');
  await expect(async () => {
    for (let i = 0; i < 100; i++) await rig.ctl('m1', 'put', `~${keyOf(i)}`, LARGE);
  }).rejects.toThrow('database space exceeded');
  return {};
}

/** Uses most of the quota, without raising the alarm. */
async function nearlyFill(rig: RemedyRig, keyOf: (i: number) => string, bytes = 6_500_000): Promise<Choices> {
  await bootstrap(rig, ['m1'], { config: 'old' }, '--quota-backend-bytes=8000000', '--nospace-recovery=false');
  await rig.ctl('m1', 'put', 'config', 'new');
  for (let i = 0; i < bytes / LARGE.length; i++) await rig.ctl('m1', 'put', `~${keyOf(i)}`, LARGE);
  return {};
}

async function expectRoom(rig: RemedyRig): Promise<void> {
  expect([...(await rig.findings([])).keys()].join()).not.toMatch(/quota-nearly-full|fragmented|no-space/);
  expect(await rig.ctl('m1', 'get', '~0')).toContain(LARGE);
}

async function compactAll(rig: RemedyRig): Promise<void> {
  const [, revision] = /"Revision" : (\d+)/.exec(await rig.ctl('m1', 'get', 'config', '-w', 'fields'))!;
  await rig.ctl('m1', 'compaction', revision!, '--physical');
}

async function addLearner(rig: RemedyRig): Promise<string> {
  await bootstrap(rig, ['m1'], { a: '1' }, '--promote-learners-after=0');
  return rig.changeMembers(`kontikictl member add m2 --learner --peer-urls=${rig.member('m2').peerUrl}`);
}

const CASES: readonly Case[] = [
  {
    title: 'only one member was restored',
    rule: 'different-origins',
    breakCluster: (rig) => restoreDifferently(rig, { a: '1' }).then(() => ({})),
    shows: /m1 at \S+ revision 1000000002; keys 1.*m2 at \S+ revision 1; keys 0/,
    keys: { a: '1' },
    voters: 3,
    async check(rig) {
      expect(rig.member('m1').log(1e7)).toMatch(/delete nothing.*"local-keys":1/);
      // The row of the bumped revision is not a key.
      await rig.member('m3').stop();
      expect((await rig.finding('member-down')).evidence.join()).toContain('keys 2;');
    },
  },
  {
    title: 'only one member was not restored',
    rule: 'different-origins',
    breakCluster: (rig) => restoreDifferently(rig, undefined, { a: '1' }).then(() => ({})),
    avoids: 'snapshot restore',
    keys: { a: '1' },
    voters: 3,
  },
  {
    title: 'a majority has lost its disks',
    rule: 'different-identities',
    breakCluster: (rig) => wipeMajority(rig).then(() => ({ conditions: ['keep-other'] })),
    shows: /m1 at .*: revision 2; keys 1/,
    keys: { a: '1' },
    voters: 3,
  },
  {
    title: 'one machine has missed a reset',
    rule: 'different-identities',
    async breakCluster(rig) {
      await wipeMajority(rig);
      return {
        conditions: ['keep-majority'],
        actions: {
          'keep-copy'() {},
          'await-serving': (_, name) => vi.waitFor(() => rig.ctl(name, 'put', 'b', '2'), PATIENCE),
        },
      };
    },
    keys: { b: '2' },
    voters: 3,
  },
  {
    title: 'a learner has missed the reset of a single server',
    rule: 'separate-clusters',
    async breakCluster(rig) {
      rig.join('m2', await addLearner(rig));
      await expect.poll(() => rig.ctl('m2', 'get', 'a', '--consistency=s'), PATIENCE).toBe('a\n1\n');
      await rig.member('m2').stop();
      await wipe(rig, 'm1');
      await bootstrap(rig, ['m1'], { b: '2' });
      rig.plan('m1', 'm2');
      const report = async () => (await runInProcess(['doctor', `--endpoints=${rig.member('m1').clientUrl}`])).stdout;
      rig.member('m2').launch();
      await expect.poll(report, PATIENCE).toMatch(/rejects the server.*add\s+its\s+client\s+URL.*stop\s+that/s);
      return { subject: 'm2', values: { KEPT_ENDPOINT: rig.member('m1').clientUrl } };
    },
    says: 'Choose the cluster to keep',
    keys: { b: '2' },
    voters: 2,
  },
  {
    title: 'a minority has the wrong data',
    rule: 'corrupt-data',
    async breakCluster(rig) {
      await diverge(rig, '--promote-learners-after=0');
      await rig.member('m1').ready();
      return { conditions: ['keep-majority'] };
    },
    keys: { config: 'two', first: '1', second: '2' },
    voters: 3,
  },
  {
    title: 'a majority has the wrong data',
    rule: 'corrupt-data',
    async breakCluster(rig) {
      await diverge(rig, '--corrupt-check-time=1s');
      await expect.poll(() => rig.ctl('m2', 'alarm', 'list'), PATIENCE).toContain('CORRUPT');
      return { conditions: ['keep-other'] };
    },
    keys: { config: 'one', first: '1', second: '2' },
    voters: 3,
  },
  {
    title: 'both sides of a split have writes',
    rule: 'separate-clusters',
    async breakCluster(rig) {
      await bootstrap(rig, ['m1'], { config: 'new', deleted: '1' });
      await rig.ctl('m1', 'del', 'deleted');
      // As after a first start with defaults, the stored peer URL does not lead to it.
      const [id] = (await rig.ctl('m1', 'member', 'list')).split(',');
      await rig.ctl('m1', 'member', 'update', id!, `--peer-urls=${rig.member('m3').peerUrl}`);
      await rig.member('m1').stop();
      await rig.start(['m1'], '--force-new-cluster');
      await bootstrap(rig, ['m2'], { config: 'old', deleted: '1', missing: '1' });
      const [, lease] = (await rig.ctl('m2', 'lease', 'grant', '600')).split(' ');
      await rig.ctl('m2', 'put', 'lock', 'holder', `--lease=${lease}`);
      return {
        conditions: ['drop-cluster-2'],
        subject: 'm2',
        values: { KEPT_ENDPOINT: rig.member('m1').clientUrl },
        review(preview, file) {
          expect(preview.match(/^[+!~] .*/gm)).toEqual(['! config', '+ deleted', '+ missing']);
          writeFileSync(file, readFileSync(file, 'utf8').replace(/.*"deleted".*\n/, ''));
        },
      };
    },
    says: 'Choose the cluster to keep',
    keys: { config: 'new', missing: '1' },
    voters: 2,
    check: async (rig) => expect([...(await rig.findings([])).keys()]).not.toContain('force-new-cluster'),
  },
  {
    title: 'the first side of a split is empty',
    rule: 'separate-clusters',
    async breakCluster(rig) {
      await bootstrap(rig, ['m1'], {});
      await bootstrap(rig, ['m2'], { a: '1' });
      // So the remedy must remove m1 before it can add it.
      await rig.changeMembers(
        `ETCDCTL_ENDPOINTS=${rig.member('m2').clientUrl} kontikictl member add m1 --learner --peer-urls=${rig.member('m1').peerUrl}`,
      );
      return {};
    },
    keys: { a: '1' },
    voters: 2,
  },
  {
    title: 'history fills the quota',
    rule: 'no-space',
    breakCluster: (rig) => fill(rig, () => 'same'),
    keys: { config: 'new' },
    voters: 1,
  },
  {
    title: 'current keys fill the quota',
    rule: 'no-space',
    breakCluster: (rig) => fill(rig, String),
    keys: { config: 'new' },
    voters: 1,
    check: async (rig) => expect(await rig.ctl('m1', 'get', 'config', '--rev=2')).toContain('old'),
  },
  {
    title: 'mostly current keys fill a quota that cannot be raised',
    rule: 'no-space',
    async breakCluster(rig) {
      await fill(rig, (i) => String(i % 25));
      return { conditions: ['fixed-quota'], impossible: 'restart' };
    },
    keys: { config: 'new' },
    voters: 1,
    check: async (rig) =>
      expect((await rig.ctl('m1', 'get', '~', '--prefix', '--keys-only')).match(/~\d+/g)).toHaveLength(25),
  },
  {
    title: 'compacted history still takes the space',
    rule: 'no-space',
    async breakCluster(rig) {
      await fill(rig, () => 'same');
      await compactAll(rig);
      return {};
    },
    avoids: 'compaction',
    keys: { config: 'new' },
    voters: 1,
  },
  {
    title: 'only the alarm is left',
    rule: 'no-space',
    async breakCluster(rig) {
      await fill(rig, () => 'same');
      await compactAll(rig);
      await rig.ctl('m1', 'defrag');
      return {};
    },
    keys: { config: 'new' },
    voters: 1,
  },
  {
    title: 'history nearly fills the quota',
    rule: 'quota-nearly-full',
    async breakCluster(rig) {
      await nearlyFill(rig, () => '0');
      const [member, file] = [rig.member('m1'), `${rig.directory}/config.yml`];
      const restartWith = async (path: string, ...lines: readonly string[]): Promise<void> => {
        appendFileSync(path, `${lines.join('\n')}\n`);
        await member.stop();
        await rig.start(['m1'], `--config-file=${file}`);
      };
      await restartWith(
        file,
        ...['name: m1', `data-dir: ${member.dataDirectory}`, 'quota-backend-bytes: 8000000'],
        ...['listen', 'advertise'].map((each) => `${each}-client-urls: ${member.clientUrl}`),
        ...['listen', 'initial-advertise'].map((each) => `${each}-peer-urls: ${member.peerUrl}`),
      );
      return {
        actions: {
          restart({ flags }, _, { text }) {
            const lines = flags!.map((flag) => flag.slice(2).replace('=', ': '));
            for (const part of [...lines, file]) expect(text).toContain(part);
            return restartWith(file, ...lines);
          },
        },
      };
    },
    keys: { config: 'new' },
    voters: 1,
    async check(rig) {
      await expectRoom(rig);
      expect(await (await fetch(`${rig.member('m1').clientUrl}/self-report`)).text()).toContain(
        '"autoCompaction":true',
      );
    },
  },
  {
    title: 'current keys nearly fill the quota',
    rule: 'quota-nearly-full',
    breakCluster: (rig) => nearlyFill(rig, String),
    keys: { config: 'new' },
    voters: 1,
    async check(rig) {
      await expectRoom(rig);
      expect(await rig.ctl('m1', 'get', 'config', '--rev=2')).toContain('old');
    },
  },
  {
    title: 'most of the database is unused',
    rule: 'fragmented',
    async breakCluster(rig) {
      await nearlyFill(rig, () => '0', 3_000_000);
      await compactAll(rig);
      return {};
    },
    avoids: 'compaction',
    keys: { config: 'new' },
    voters: 1,
    check: expectRoom,
  },
  {
    title: 'a majority is lost for good',
    rule: 'quorum-lost',
    async breakCluster(rig) {
      await bootstrap(rig, ALL, { a: '1' });
      await Promise.all([wipe(rig, 'm2'), wipe(rig, 'm3')]);
      return { conditions: ['never-starts'], impossible: 'start-missing' };
    },
    keys: { a: '1' },
    voters: 1,
    async check(rig) {
      await rig.changeMembers(`kontikictl member add m2 --learner --peer-urls=${rig.member('m2').peerUrl}`);
      await rig.follow(await rig.finding('force-new-cluster'), {});
      await rig.follow(await rig.finding('member-unstarted'), { subject: 'm2' });
      await expect.poll(() => rig.ctl('m2', 'get', 'a', '--consistency=s'), PATIENCE).toBe('a\n1\n');
    },
  },
  {
    title: 'a member has lost its disk',
    rule: 'member-down',
    async breakCluster(rig) {
      await bootstrap(rig, ALL, { a: '1' });
      await wipe(rig, 'm1');
      await rig.member('m2').ready();
      return { conditions: ['data-lost'], impossible: 'start' };
    },
    keys: { a: '1' },
    voters: 3,
  },
  {
    title: 'a stopped member costs the quorum',
    rule: 'member-down',
    async breakCluster(rig) {
      await bootstrap(rig, ['m1', 'm2'], { a: '1' });
      await rig.member('m1').kill();
      await rig.finding('quorum-lost');
      // This state fires the alert KontikiNoLeader.
      const guide = readFileSync(new URL('../../../../docs/guides/monitoring.md', import.meta.url), 'utf8');
      const [, runbook] = /## No leader.*?```sh\n(.*?)```/s.exec(guide)!;
      expect(await rig.shell(runbook!)).toContain(rig.member('m2').endpoint);
      return {};
    },
    avoids: 'member remove',
    keys: { a: '1' },
    voters: 2,
  },
  {
    title: 'a stored peer URL is wrong',
    rule: 'peer-url-mismatch',
    async breakCluster(rig) {
      await bootstrap(rig, ['m1'], { a: '1' });
      const [id] = (await rig.ctl('m1', 'member', 'list')).split(',');
      await rig.ctl('m1', 'member', 'update', id!, `--peer-urls=${rig.member('m2').peerUrl}`);
      return { conditions: ['address-changed'] };
    },
    keys: { a: '1' },
    voters: 1,
    check: async (rig) => expect(await rig.ctl('m1', 'member', 'list')).toContain(rig.member('m1').peerUrl),
  },
  {
    title: 'a learner was added by mistake',
    rule: 'member-unstarted',
    breakCluster: (rig) => addLearner(rig).then(() => ({ conditions: ['mistake'], impossible: 'start' })),
    avoids: 'member promote',
    keys: { a: '1' },
    voters: 1,
  },
  {
    title: 'a learner was not promoted',
    rule: 'learner',
    async breakCluster(rig) {
      rig.join('m2', await addLearner(rig));
      return { conditions: ['no-standby'] };
    },
    avoids: 'member remove',
    keys: { a: '1' },
    voters: 2,
  },
];

it.for(CASES)(
  'the remedy works if $title',
  { timeout: TIMEOUT_MS },
  async ({ rule, shows, says, avoids, keys, voters, ...hooks }) => {
    await using rig = await RemedyRig.create();
    const choices = await hooks.breakCluster(rig);
    const finding = await rig.finding(rule);
    if (shows) expect(finding.evidence.join()).toMatch(shows);
    if (says) expect(finding.remedy.map(({ text }) => text).join()).toContain(says);
    const commands = finding.remedy.map(({ invocation }) => `${invocation?.argv.join(' ')} `);
    if (avoids) expect(commands.join()).not.toContain(` ${avoids} `);
    await rig.follow(finding, choices);

    expect(rig.running).toHaveLength(voters);
    for (const name of rig.running) {
      await rig.member(name).ready();
      expect((await rig.ctl(name, 'get', 'a', '~')).trim().split('\n')).toEqual(Object.entries(keys).flat());
      expect((await rig.ctl(name, 'member', 'list')).match(/\w+$/gm)).toEqual(Array(voters).fill('false'));
      await rig.ctl(name, 'put', '~writable', LARGE);
    }
    await hooks.check?.(rig);
  },
);

it('the remedy works if a member has moved to another address', { timeout: TIMEOUT_MS }, async () => {
  await using rig = await RemedyRig.create();
  await bootstrap(rig, ALL, { a: '1' });
  await rig.member('m1').stop();
  await rig.member('m2').ready();
  const NEW_PEER_URL = `http://127.0.0.1:${(await freePorts(1))[0]}`;
  const choices: Choices = { conditions: ['address-changed'], impossible: 'start', values: { NEW_PEER_URL } };
  await rig.follow(await rig.finding('member-down'), choices);
  await rig.start(['m1'], `--listen-peer-urls=${NEW_PEER_URL}`, `--initial-advertise-peer-urls=${NEW_PEER_URL}`);
  expect(await rig.ctl('m1', 'member', 'list')).toContain(NEW_PEER_URL);
  expect(await rig.ctl('m1', 'get', 'a')).toBe('a\n1\n');
});
