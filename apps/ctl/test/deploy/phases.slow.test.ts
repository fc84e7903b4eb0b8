import { appendFileSync, cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { forcesNewCluster } from '../../src/deploy/plan/member-config.js';
import { FakeSite } from './fake-site.js';

const LOST = { without: ['m2', 'm3'] };

async function withoutQuorum(size = 3, lost = ['m2', 'm3']) {
  const site = await FakeSite.create(size);
  for (const name of lost) site.at(name).state = 'off';
  return site;
}

async function expectRecovered(site: FakeSite, survivor: string) {
  const machine = site.at(survivor);
  expect([site.hasLeader(machine), forcesNewCluster(machine.config), site.forces]).toEqual([true, false, 1]);
  expect(machine.data!.members).toHaveLength(1);
  expect([...machine.directories.keys()].filter((path) => path.includes('.before-recovery-'))).toHaveLength(1);
  expect(Object.values(site.bench.contents('cluster')).join()).not.toMatch(/^force-new-cluster/m);
  expect(site.at('backup').units['kontiki-backup'].pid).toBeGreaterThan(0);
  expect(await site.deploy()).toMatchObject({ steps: [], left: [] });
}

describe('recover', () => {
  it('ends with a serving member, a matching folder and a running backup', async () => {
    using site = await withoutQuorum();
    const { record, problems } = await site.recover(LOST);
    expect(site.output).toMatch(
      /m1 on .* runs, .*last index 50\n {2}m2 was not reached[\s\S]*must stay off[\s\S]*Plan:/,
    );
    expect([record.dropped, problems]).toEqual([['m2', 'm3'], []]);
    await expectRecovered(site, 'm1');
  });

  it('changes nothing in a dry run', async () => {
    using site = await withoutQuorum();
    const before = site.bench.contents('cluster');
    await site.recover({ ...LOST, isDryRun: true });
    expect(site.output).toContain('Force a new cluster');
    expect([site.changes, site.bench.contents('cluster')]).toEqual([[], before]);
  });

  it('is finished by the next run after a cut at any change, also after reboots', async () => {
    for (let count = 0, isDone = false; !isDone; count++) {
      using site = await withoutQuorum(5, ['m3', 'm4', 'm5']);
      site.at('m2').data!.index++;
      const request = { without: ['m3', 'm4', 'm5'] };
      site.changesUntilCut = count;
      const first = await site.recover(request).catch(() => undefined);
      isDone = first?.problems.length === 0;
      site.changesUntilCut = Infinity;
      if (count % 2 === 0) for (const name of ['m1', 'm2']) site.reboot(site.at(name));
      // The data of the others stays in place until the survivor serves.
      if (site.forces === 0) expect(site.at('m1').data).toBeDefined();
      else expect(site.at('m1').isRunning).toBe(false);
      if (first === undefined) await site.recover(request);
      else await site.deploy({ start: ['backup'] });
      await expectRecovered(site, 'm2');
      expect([...site.at('m1').directories.keys()]).toEqual([expect.stringContaining('.removed-')]);
      if (isDone) expect(count).toBeGreaterThan(20);
    }
  });

  it('takes the most recent usable log, by term and then index, and only if no majority can start', async () => {
    const member = fc.record({
      fate: fc.constantFrom('runs', 'stopped', 'off', 'off', 'wiped', 'damaged'),
      term: fc.integer({ min: 2, max: 3 }),
      index: fc.integer({ min: 50, max: 53 }),
    });
    const property = fc.property(
      fc.array(member, { minLength: 2, maxLength: 5 }),
      fc.boolean(),
      async (members, hasLearner) => {
        using site = await FakeSite.create(members.length);
        const model = members.map((each, i) => ({ ...each, name: `m${i + 1}`, votes: !hasLearner || i > 0 }));
        for (const { name, fate, term, index } of model) {
          const machine = site.at(name);
          Object.assign(machine.data!, { term, index, learners: hasLearner ? [1n] : [] });
          if (fate === 'damaged') machine.data!.damage = 'refused.txt keeps the member from starting';
          if (fate === 'off') machine.state = 'off';
          else if (fate !== 'runs') machine.units.kontikid.pid = 0;
          if (fate === 'wiped') machine.directories.clear();
        }
        const usable = model.filter(({ fate }) => fate === 'runs' || fate === 'stopped');
        const voters = (all: typeof model) => all.filter(({ votes }) => votes).length;
        const result = site.recover({ without: model.filter(({ fate }) => fate === 'off').map(({ name }) => name) });
        if (usable.length === 0 || voters(usable) > voters(model) / 2) {
          await expect(result).rejects.toThrow(usable.length === 0 ? 'cluster restore' : /has a leader|deploy --start/);
          return void expect(site.forces).toBe(0);
        }
        const { survivor } = (await result).record;
        const [best] = usable.toSorted((a, b) => b.term - a.term || b.index - a.index);
        expect(usable.find(({ name }) => name === survivor)).toMatchObject({ term: best!.term, index: best!.index });
        await expectRecovered(site, survivor);
      },
    );
    const fates = ['stopped', 'wiped', 'runs', 'damaged', 'runs'] as const;
    const stoppedLearner = fates.map((fate, i) => ({ fate, term: 2, index: i === 2 ? 51 : 50 }));
    await fc.assert(property, { numRuns: 25, examples: [[stoppedLearner, true]] });
  });

  const stop = (site: FakeSite, name: string) => Object.assign(site.at(name), { state: 'up' }).units.kontikid;
  it.each<[string, (site: FakeSite) => unknown, string[], string | RegExp]>([
    ['a cluster with a leader', (site) => stop(site, 'm2'), ['m2', 'm3'], 'm1 has a leader'],
    [
      'a majority that is stopped',
      (site) => Object.assign(stop(site, 'm2'), { pid: 0 }),
      ['m2', 'm3'],
      'deploy --start m1,m2',
    ],
    ['an unreachable member that is not named', () => {}, ['m2'], 'recover --without m2,m3'],
    ['a living member in place of a lost one', () => {}, ['m1', 'm2'], 'recover --without m2,m3 '],
    ['a living member among the lost ones', () => {}, ['m1', 'm2', 'm3'], 'recover --without m2,m3 '],
    ['a run that reaches no machine', (site) => Object.assign(site.at('m1'), { state: 'off' }), [], 'Check ssh'],
    ['a name that the folder lacks', () => {}, ['m2', 'm3', 'm7'], 'has no m7'],
    [
      'a named member whose peer port is open',
      (site) => Object.assign(site.at('m2'), { state: 'no-ssh' }).data!.members.shift(),
      ['m2', 'm3'],
      /m2 accepts connections/,
    ],
    ['an earlier release', (site) => Object.assign(site.at('m1'), { isOld: true }), ['m2', 'm3'], 'Add --package'],
    [
      'force-new-cluster in the folder',
      (site) => appendFileSync(site.bench.at('cluster/m1/config.yml'), 'force-new-cluster: true\n'),
      ['m2', 'm3'],
      'Delete force-new-cluster',
    ],
  ])('refuses %s, and changes nothing', async (_, change, without, remedy) => {
    using site = await withoutQuorum();
    change(site);
    await expect(site.recover({ without })).rejects.toThrow(remedy);
    expect(site.changes).toEqual([]);
  });

  it('refuses a disk without room for the copy', async () => {
    using site = await withoutQuorum();
    site.at('m1').freeBytes = 500;
    await expect(site.recover(LOST)).rejects.toThrow('Free some space');
    site.at('m1').freeBytes = 2 ** 30;
    await site.recover(LOST);
    await expectRecovered(site, 'm1');
  });

  it('loses the later writes of the backup only when told to, and goes beyond all its revisions', async () => {
    using site = await withoutQuorum();
    site.backup.restorable = [
      { chain: 1, lastRevision: 5_000_000_000 },
      { chain: 9, lastRevision: 41 },
    ];
    await expect(site.recover(LOST)).rejects.toThrow(
      /up to 41.*restore --at latest --without m2,m3.*--allow-lost-writes/,
    );
    await site.recover({ ...LOST, allowsLostWrites: true });
    expect(site.at('m1').data!.revision).toBeGreaterThan(5_100_000_000);
  });

  it.each<[string, (site: FakeSite) => unknown]>([
    ['Input/output error', (site) => Object.assign(site.backup, { isReadable: false })],
    ['it has no restore point', (site) => Object.assign(site.backup, { restorable: [] })],
    ['last changes is damaged', (site) => Object.assign(site.backup, { isEndUnknown: true })],
    ['127.0.0.9 is unreachable', (site) => Object.assign(site.at('backup'), { state: 'off' })],
  ])('goes on without reading the backup only when told to: %s', async (cause, change) => {
    using site = await withoutQuorum();
    change(site);
    await expect(site.recover(LOST)).rejects.toThrow(new RegExp(`cannot be read.*${cause}.*--allow-lost-writes`));
    expect(site.changes).toEqual([]);
    await site.recover({ ...LOST, allowsLostWrites: true });
    expect(site.hasLeader(site.at('m1'))).toBe(true);
  });

  it.each([true, false])('counts unapplied entries only after a start has applied them: %s', async (isCommitted) => {
    using site = await withoutQuorum();
    const m1 = site.at('m1');
    m1.units.kontikid.pid = 0;
    m1.data!.unapplied = [isCommitted];
    site.backup.restorable = [{ chain: 1, lastRevision: 41 }];
    await expect(site.recover(LOST)).rejects.toThrow(/up to revision 40.*up to 41.*systemctl start/);
    m1.units.kontikid.isEnabled = true;
    site.reboot(m1);
    if (isCommitted) await site.recover(LOST);
    else await expect(site.recover(LOST)).rejects.toThrow('--allow-lost-writes');
    expect(site.forces).toBe(Number(isCommitted));
  });

  it('recovers a majority that does not start, because the force of a lost member has marked it as removed', async () => {
    using site = await withoutQuorum(3, ['m3']);
    for (const machine of [site.at('m1'), site.at('m2')]) {
      machine.units.kontikid.pid = 0;
      machine.data!.isMarkedRemoved = true;
    }
    await site.recover({ without: ['m3'] });
    await expectRecovered(site, 'm1');
  });

  it('forces although an earlier force has left its record, and makes a read replica a voter', async () => {
    using site = await FakeSite.create();
    appendFileSync(site.bench.at('cluster/m1/config.yml'), 'read-replica: true\n');
    await site.deploy();
    for (const name of LOST.without) site.at(name).state = 'off';
    Object.assign(site.at('m1').data!, { hasForceRecord: true, learners: [1n] });
    await site.recover(LOST);
    await expectRecovered(site, 'm1');
    expect(site.at('m1').config).not.toContain('read-replica');
  });

  it('does not go on if the lost members come back with their quorum before the force', async () => {
    using site = await withoutQuorum();
    site.changesUntilCut = 3;
    await expect(site.recover(LOST)).rejects.toThrow('recover --give-up');
    await expect(site.deploy()).rejects.toThrow('recovery from m1 is unfinished');
    site.changesUntilCut = Infinity;
    for (const name of LOST.without) site.at(name).state = 'up';
    await expect(site.recover(LOST)).rejects.toThrow(/has a leader[\s\S]*--give-up/);
    expect((await site.bench.ctl('cluster recover --give-up --dir @/cluster')).stdout).toContain('is given up');
    await site.deploy({ start: ['m1'] });
    expect([site.forces, site.hasLeader(site.at('m1'))]).toEqual([0, true]);
  });

  it('does not touch a cluster that has grown again, from a copy of the folder with the old record', async () => {
    using site = await withoutQuorum();
    site.onSleep = () =>
      existsSync(site.bench.at('cluster/recover.json')) &&
      site.forces > 0 &&
      !forcesNewCluster(site.at('m1').config) &&
      !existsSync(site.bench.at('copy')) &&
      cpSync(site.bench.at('cluster'), site.bench.at('copy'), { recursive: true });
    await site.recover(LOST);
    site.at('m2').state = 'up';
    for (const name of ['m1', 'm2']) site.at(name).data!.members = [1n, 2n];
    site.changes.length = 0;
    await expect(site.recover({ ...LOST, dir: 'copy' })).rejects.toThrow('has a leader');
    expect(site.changes).toEqual([]);
  });

  it('is finished, and says so, if only the backup fails', async () => {
    using site = await withoutQuorum();
    site.backup.problem = 'nothing can be restored';
    expect((await site.recover(LOST)).problems).toEqual([expect.stringMatching(/restored\n.*deploy --start backup/)]);
    site.backup.problem = '';
    await site.deploy({ start: ['backup'] });
    await expectRecovered(site, 'm1');
  });
});

describe('deploy', () => {
  async function withLearner() {
    const site = await FakeSite.create();
    Object.assign(site.at('m3').units.kontikid, { pid: 0 });
    const [data] = site.at('m3').directories;
    site.at('m3').directories.clear();
    site.onStart = (machine) => machine.directories.set(...data!);
    for (const each of [site.at('m1').data!, site.at('m2').data!, data![1]]) each.learners = [3n];
    return site;
  }

  it('returns when a new member has been promoted', async () => {
    using site = await withLearner();
    let sleeps = 0;
    site.onSleep = () => ++sleeps === 70 && site.at('m1').data!.learners.pop();
    await site.deploy();
    expect(site.at('m1').data!.learners).toEqual([]);
  });

  it('fails if the promotion does not come, and waits again at the next run', async () => {
    using site = await withLearner();
    for (const _ of [1, 2]) await expect(site.deploy()).rejects.toThrow('member promote 3');
  });

  it.each(['read-replica: true', 'promote-learners-after: 0s'])('does not wait with %s', async (line) => {
    using site = await withLearner();
    appendFileSync(site.bench.at('cluster/m3/config.yml'), `${line}\n`);
    expect((await site.deploy()).steps.at(-1)).toMatchObject({ kind: 'start' });
  });

  it('starts the backup in spite of a damaged old file, once', async () => {
    using site = await FakeSite.create();
    site.backup.problem = 'Error: /backup is damaged\nlost: revisions 3 to 4\ncan restore revisions 1 to 2';
    const file = site.bench.at('cluster/deploy.yml');
    writeFileSync(file, readFileSync(file, 'utf8').replace(/\b7d\b/, '9d'));
    await site.deploy();
    expect(site.output).toContain('Warning: the backup runs, but /backup is damaged');
    expect((await site.deploy()).steps).toEqual([]);
  });

  it("leaves another cluster's backup alone, even with --overwrite", async () => {
    using site = await FakeSite.create();
    await site.bench.ctl('cluster init --dir @/drill t1=127.0.0.7 --backup-machine 127.0.0.9');
    // The site's members would answer for the drill's, which has not been founded.
    for (const name of ['m1', 'm2', 'm3']) site.at(name).state = 'off';
    await expect(site.deploy({ overwrites: true }, 'drill')).rejects.toThrow('belongs to another cluster');
    expect(site.changes).toEqual([]);
  });
});

it('remove is finished by the next run after a cut at any change', async () => {
  for (let count = 0; count < 3; count++) {
    using site = await FakeSite.create();
    site.changesUntilCut = count;
    await expect(site.remove('m3')).rejects.toThrow('the same command continues');
    site.changesUntilCut = Infinity;
    await site.remove('m3');
    expect(site.changes).toEqual(['m1 member remove', 'm3 stop_unit', 'm3 set_aside']);
    expect(existsSync(site.bench.at('cluster/m3'))).toBe(false);
  }
});
