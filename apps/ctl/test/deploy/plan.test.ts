import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { pemOf } from '../../src/certificates/chain.js';
import { BACKUP_VARIABLES, hashOf, type PackageFacts, type Usage } from '../../src/deploy/plan/model.js';
import type { Step } from '../../src/deploy/plan/steps.js';
import { ca, configOf, otherCa, plan, type World, world } from './world.js';

const NEWER: PackageFacts = {
  name: 'kontiki',
  version: '2',
  architecture: 'amd64',
  machineArchitecture: 'amd64',
  installedVersion: '1',
  change: 'install',
  shadows: [],
};
const STOPPED = { state: 'stopped', isReady: false } as const;
const BLANK = { ...STOPPED, files: {}, record: undefined, data: undefined, configFile: '' };
const stop = (w: World) => {
  w.each((machine) => Object.assign(machine, STOPPED));
  w.cluster = undefined;
  return w;
};
const changeSetting = (w: World, line = 'max-learners: 2\n') => {
  w.each((_, files) => {
    files['config.yml'] += line;
  });
  return w;
};
function unfounded() {
  const w = stop(world());
  for (const machine of Object.values(w.machines)) Object.assign(machine, BLANK);
  w.each((_, files, i) => {
    files['config.yml'] = configOf(i, 'new');
  });
  return w;
}
const restartsOf = ({ lines }: { lines: string[] }) => lines.filter((line) => line.endsWith('restart'));

it('does nothing if the machines match', () => {
  expect(plan(world())).toMatchObject({ steps: [], refusals: [], left: [], warnings: [] });
});

describe('founding', () => {
  it('starts all members, and then distributes "existing" without a restart', () => {
    const { lines, steps } = plan(unfounded());
    expect(lines.slice(3)).toEqual([
      ...['start m1, m2, m3', 'enable authentication', 'update config.yml of m1, m2, m3 in the folder'],
      ...['m1: copy config.yml', 'm2: copy config.yml', 'm3: copy config.yml'],
      ...['backup: copy ca.crt, client.crt, kontiki-backup', 'backup: start, and verify'],
    ]);
    expect(steps[6]).toMatchObject({ files: new Map([['/var/lib/kontiki/m1/config.yml', Buffer.from(configOf(1))]]) });
  });

  it.each([
    ['the folder', (w: World) => Object.assign(w.folder.m2, { 'config.yml': configOf(2) })],
    ["a member's record", (w: World) => Object.assign(w.machines.m2, { record: world().machines.m2.record })],
    ["the backup's record", (w: World) => Object.assign(w.machines.backup, { record: world().machines.backup.record })],
    ['a config.yml on a machine', (w: World) => Object.assign(w.machines.m2, { files: world().machines.m2.files })],
    ['the data of one member', (w: World) => Object.assign(w.machines.m2, { files: w.folder.m2, data: {} })],
  ])('does not happen again if %s shows it', (_, show) => {
    const w = unfounded();
    show(w);
    const { refusal, steps } = plan(w, { start: ['m1', 'm2', 'm3'], overwrites: true, allowsDowntime: true });
    expect(refusal).toMatch(/^m1 .* has no data .* Mount its disk/);
    expect(steps).toEqual([]);
  });

  it('starts a member without data only if the cluster waits for it', () => {
    const w = world();
    Object.assign(w.machines.m3, BLANK, { dataDirectories: ['/var/lib/kontiki/m3.damaged'] });
    expect(plan(w, { start: ['m3'] }).refusal).toContain('lose-a-member.md');
    Object.assign(w.cluster!.members[2]!, { hasStarted: false, isLearner: true });
    expect(plan(w).lines.slice(-2)).toEqual(['start m3', 'wait until m3 is promoted to a voter']);
    w.machines.m3 = { ...world().machines.m3, ...STOPPED, data: { clusterId: 7n, nodeId: 99n } };
    expect(plan(w).refusal).toContain('data of a removed member');
  });

  it('starts a stopped majority although another member has lost its data', () => {
    const w = stop(world());
    w.machines.m3.data = undefined;
    expect(plan(w, { start: ['m1', 'm2'] })).toMatchObject({
      lines: ['start m1, m2'],
      left: [expect.stringMatching(/^m3 .* has no data.*lose-a-member/)],
    });
  });

  it('enables authentication later only to finish a founding', () => {
    const w = world();
    w.cluster!.isAuthEnabled = false;
    expect(plan(w)).toMatchObject({ lines: [], warnings: [expect.stringContaining('cluster enable-auth')] });
    w.machines.m2.record!.stage = 'founding';
    expect(plan(w).lines[0]).toBe('enable authentication');
  });
});

it.each([
  ['another cluster id', { data: { clusterId: 8n } }, /data of the cluster 8/],
  ['another data directory', { ...BLANK, dataDirectories: ['/var/lib/kontiki'] }, /other data in \/var\/lib\/kontiki/],
  ['a member with other settings', { configFile: '' }, /runs a member that does not use/],
  ['no programs', { missing: ['the program kontikid'] }, /Add --package/],
  ['programs that hide the package', { package: { ...NEWER, shadows: ['/usr/local/bin/kontikid'] } }, /would hide/],
  ['another architecture', { package: { ...NEWER, machineArchitecture: 'arm64' } }, /needs a package for arm64/],
  ['a later version', { package: { ...NEWER, change: 'downgrade' } }, /--allow-downgrade/],
])('refuses a machine with %s', (_, facts, reason) => {
  const w = changeSetting(world());
  Object.assign(w.machines.m3, facts);
  expect(plan(w, { overwrites: true })).toMatchObject({ refusal: expect.stringMatching(reason), steps: [] });
});

it("refuses data under another CA, except to give a lost folder's cluster new files", () => {
  const w = stop(world());
  w.machines.m1.files['ca.crt'] = pemOf(otherCa);
  expect(plan(w, { overwrites: true, start: ['m1'] }).refusal).toContain('does not describe');
  expect(plan(w, { filesOnly: ['m1'] }).refusal).toContain('does not describe');
  expect(plan(w, { filesOnly: ['m1'], overwrites: true }).lines).toEqual(['m1: copy ca.crt']);
});

it('names the members whose data differs after a partial restore', () => {
  const w = stop(world());
  w.machines.m3.data = { clusterId: 8n };
  expect(plan(w, { start: ['m1', 'm2', 'm3'] }).refusals[0]).toMatch(/^m1 .* unlike m3 on 10.0.0.3\./);
});

it('refuses a list of members that the cluster does not have', () => {
  const w = world();
  w.cluster!.members.pop();
  expect(plan(w).refusal).toContain('cluster sync');
});

describe('files that the folder does not know', () => {
  it('refuses those of an unknown deployment, unless they are the same', () => {
    const w = world();
    w.machines.m2.record!.deployment = 'd2';
    expect(plan(w)).toMatchObject({ steps: [], refusals: [] });
    w.folder.m2['member.key'] = 'leaked';
    expect(plan(w).refusal).toMatch(
      /does not know[\s\S]*ssh -t .*cat \S+member.key .* && mv \S+ cluster\/m2\/member.key$/m,
    );
    expect(plan(w, { sshUser: 'bob' }).refusal).toMatch(/ssh -t -l bob .* ssh -l bob /);
    expect(plan(w, { overwrites: true }).lines).toEqual(['m2: copy member.key']);
  });

  it('refuses an edit, and restarts the member once the folder has it too', () => {
    const w = world();
    w.machines.m2.files['config.yml'] += 'max-learners: 3\n';
    expect(plan(w).refusal).toContain('set max-learners: "3"');
    w.folder.m2['config.yml'] += 'max-learners: "3"\n';
    expect(restartsOf(plan(w))).toEqual(['m2: restart']);
  });

  it('knows what the renewal timer has copied', () => {
    const w = world();
    w.machines.m2.files['member.crt'] = 'renewed';
    w.folder.m2['member.crt'] = 'renewed again';
    expect(plan(w).refusal).toContain('not deployed from this folder');
    w.renewed['m2'] = hashOf(`${pemOf(ca)}renewed`);
    expect(plan(w).lines).toEqual(['m2: copy member.crt']);
  });

  it('adopts a cluster that was copied by hand before it changes the folder', () => {
    const w = changeSetting(world());
    w.each((machine, _, i) => {
      machine.record = undefined;
      w.stored[`m${i}`] = configOf(i);
    });
    expect(plan(w).lines.slice(2, 5)).toEqual([
      'm3: record its present files',
      expect.stringContaining('in the folder'),
      'm2: copy config.yml',
    ]);
  });
});

describe('dangerous settings', () => {
  it.each([
    'force-new-cluster: true',
    'name: m9',
    'data-dir: other',
    'wal-dir: /wal',
    'initial-advertise-peer-urls: https://a:1',
  ])('copies %s only with --files-only, to a stopped member', (line) => {
    const w = world();
    w.folder.m3['config.yml'] += `${line}\n`;
    expect(plan(w, { overwrites: true, allowsDowntime: true }).refusal).toContain('--files-only m3');
    expect(plan(w, { filesOnly: ['m3'] }).refusal).toContain('systemctl stop');
    expect(plan(stop(w), { filesOnly: ['m3'] }).lines).toEqual(['m3: copy config.yml']);
  });

  it('lets a member that was removed and added again use other directories than before', () => {
    const w = world();
    w.machines.m3.files['config.yml'] = w.machines.m3.record!.files['config.yml'] += 'wal-dir: /wal\n';
    Object.assign(w.machines.m3, STOPPED, { data: undefined });
    expect(plan(w).refusal).toContain('another wal-dir');
    // A voter may have voted before the cluster learned that it has started.
    Object.assign(w.cluster!.members[2]!, { hasStarted: false });
    expect(plan(w).refusal).toContain('another wal-dir');
    Object.assign(w.cluster!.members[2]!, { isLearner: true });
    expect(plan(w).lines.slice(-2)).toEqual(['start m3', 'wait until m3 is promoted to a voter']);
  });

  it('starts nothing while a machine, or the file of an unreachable one, has force-new-cluster', () => {
    const w = changeSetting(world(5));
    w.machines.m1.files['config.yml'] += 'force-new-cluster: true\n';
    expect(plan(w, { overwrites: true }).refusal).toContain('force-new-cluster');
    w.folder.m1['config.yml'] += 'force-new-cluster: true\n';
    w.unreachable.add('m1');
    expect(plan(w).refusal).toContain('force-new-cluster');
  });

  it('never keeps such a file for a rollback, and needs no restart to remove the line', () => {
    const w = world();
    w.machines.m1.files['config.yml'] = w.machines.m1.record!.files['config.yml'] += 'force-new-cluster: true\n';
    expect(plan(w, { filesOnly: ['m1'] }).steps[0]).toHaveProperty('pending', undefined);
    expect(plan(changeSetting(w), { filesOnly: ['m1'] }).steps[0]).toHaveProperty('pending', {
      previousConfig: undefined,
    });
  });
});

describe('lowered limits', () => {
  const MB = 1_000_000;
  const using = (usedBytes: number, limitBytes: number, w = world()) => {
    const fill = { usedBytes, limitBytes };
    w.each((_, __, i) => w.usage.set(`m${i}`, { quota: fill, memory: fill, alarms: [] } as unknown as Usage));
    return w;
  };
  const set = (w: World, key: string, bytes: number) => changeSetting(w, `${key}: ${bytes}\n`);

  it.each(['quota-backend-bytes', 'memory-budget'])('refuses a %s that the data would nearly fill', (key) => {
    const { refusal, steps } = plan(set(using(400 * MB, 900 * MB), key, 450 * MB));
    expect(steps).toEqual([]);
    const [, enough] = new RegExp(`${key} would be .* more than (\\d+)`).exec(refusal)!;
    expect(restartsOf(plan(set(using(400 * MB, 900 * MB), key, Number(enough) + 1)))).toHaveLength(3);
  });

  it.each([400, 410])('accepts a full quota of 400 MB that becomes %d MB', (megabytes) => {
    expect(plan(set(using(400 * MB, 400 * MB), 'quota-backend-bytes', megabytes * MB)).refusals).toEqual([]);
  });

  it('refuses the default quota for data that needs more', () => {
    expect(plan(using(3000 * MB, 8000 * MB)).refusal).toContain('quota-backend-bytes would be 2147483648');
  });

  it('judges a stopped member by the data of the others', () => {
    const w = using(400 * MB, 2 ** 31);
    Object.assign(w.machines.m3, STOPPED);
    w.usage.delete('m3');
    w.folder.m3['config.yml'] += `quota-backend-bytes: ${MB}\n`;
    expect(plan(w).refusal).toMatch(/^m3 .* would soon refuse writes/);
  });

  it('founds no cluster whose quota is too small for its first keys', () => {
    expect(plan(set(unfounded(), 'quota-backend-bytes', 8192)).refusal).toContain('would soon refuse writes');
  });
});

it('enables the unit of a running service without a restart, and leaves that of a stopped one alone', () => {
  const w = world();
  for (const name of ['m2', 'm3', 'backup']) w.machines[name]!.isEnabled = false;
  Object.assign(w.machines.m3, STOPPED);
  expect(plan(w).lines.map((line) => line.split(',')[0])).toEqual(['m2: enable its unit', 'backup: enable its unit']);
});

it.each<[string, (w: World) => unknown]>([
  ['data', (w) => Object.assign(w.machines.m2, world().machines.m2, { files: { 'ca.crt': pemOf(otherCa) } })],
  ['record', (w) => Object.assign(w.machines.m2, { record: world().machines.m2.record })],
  [
    'backup',
    (w) =>
      Object.assign(w.machines.backup, {
        files: { 'client.crt': 'old' },
        record: { deployment: 'other', stage: 'founded', files: {} },
      }),
  ],
])('says how to start over if a machine has the %s of an earlier cluster', (_, change) => {
  const w = unfounded();
  change(w);
  expect(plan(w).refusal).toContain('deploy.md#start-over');
});

describe('restarts', () => {
  it('upgrade one member after the other, after a snapshot, and the leader last', () => {
    const w = world();
    for (const machine of Object.values(w.machines)) machine.package = NEWER;
    expect(plan(w).lines).toEqual([
      expect.stringContaining('save a snapshot'),
      ...['m2', 'm3', 'm1'].flatMap((name) => [`${name}: install kontiki 2`, `${name}: restart`]),
      ...['backup: install kontiki 2', 'backup: start, and verify'],
    ]);
  });

  it('save the snapshot of a rollback under another name than that of the upgrade', () => {
    const w = world();
    for (const machine of Object.values(w.machines)) machine.package = { ...NEWER, change: 'downgrade' };
    expect(plan(w, { allowsDowngrade: true }).lines[0]).toContain('before-rollback.db');
  });

  it('are not needed for new certificates or an added CA, but for a removed one', () => {
    const w = world();
    Object.assign(w.folder.m2, { 'member.crt': 'new', 'member.key': 'new', 'ca.crt': pemOf([...ca, ...otherCa]) });
    expect(restartsOf(plan(w))).toEqual([]);
    w.folder.m2['ca.crt'] = pemOf(otherCa);
    expect(restartsOf(plan(w))).toEqual(['m2: restart']);
  });

  it.each([1, 2])('of %i members need --allow-downtime', (size) => {
    expect(plan(changeSetting(world(size))).refusal).toContain('--allow-downtime');
    expect(restartsOf(plan(changeSetting(world(size)), { allowsDowntime: true }))).toHaveLength(size);
  });

  it('are resumed, beginning with a member that has failed, unless the operator has made them', () => {
    const w = world();
    w.machines.m2.record!.pending = {};
    w.machines.m3.record!.pending = { invocation: 'p0' };
    expect(restartsOf(plan(w))).toEqual(['m2: restart']);
    w.machines.m3.isReady = false;
    expect(restartsOf(plan(w))).toEqual(['m3: restart', 'm2: restart']);
  });

  it('continue beside an unreachable machine, which is left', () => {
    const w = changeSetting(world(5));
    w.unreachable.add('m4');
    expect(restartsOf(plan(w))).toHaveLength(4);
    expect(plan(w).left).toEqual([expect.stringContaining('10.0.0.4 is unreachable')]);
  });
});

describe('the backup', () => {
  it('is reported if its disk is full, or if it has long recorded nothing', () => {
    const w = world();
    Object.assign(w.machines.backup, { freeBytes: 1e9, lagSeconds: 61 });
    expect(plan(w)).toMatchObject({ left: [], warnings: [] });
    w.machines.backup.lagSeconds = 3600;
    expect(plan(w).warnings.join()).toContain('recorded nothing for 60 minutes');
    w.machines.backup.freeBytes = 0;
    expect(plan(w).left.join()).toContain('/data is full');
    w.folder.backup[BACKUP_VARIABLES] = 'another place';
    expect(plan(w)).toMatchObject({ left: [], warnings: [] });
  });

  it('keeps its previous settings, and no certificate, for a failed start', () => {
    const w = world();
    Object.assign(w.folder.backup, { [BACKUP_VARIABLES]: 'new', 'client.crt': 'new' });
    expect((plan(w).steps[0] as Step & { kind: 'copy' }).pending).toEqual({ previousBackup: { variables: 'v' } });
  });

  it('is left if it has failed, and restarts for an edit that the folder has adopted', () => {
    const w = world();
    w.folder.backup[BACKUP_VARIABLES] = w.machines.backup.files[BACKUP_VARIABLES] = 'edited';
    expect(plan(w).lines.at(-1)).toBe('backup: start, and verify');
    Object.assign(w.machines.backup, STOPPED).record!.pending = {};
    expect(plan(w).left).toEqual([expect.stringContaining('--start backup')]);
  });

  it('causes a warning if it begins anew for a cluster that exists', () => {
    const w = world();
    Object.assign(w.machines.backup, BLANK);
    expect(plan(w).warnings).toEqual([expect.stringContaining('restore points are gone')]);
  });

  it('gets new endpoints, and stays stopped until it is named', () => {
    const w = world();
    w.folder.backup[BACKUP_VARIABLES] = 'other endpoints';
    expect(plan(w).lines).toEqual(['backup: copy kontiki-backup', 'backup: start, and verify']);
    Object.assign(w.machines.backup, STOPPED);
    expect(plan(w).lines).toEqual(['backup: copy kontiki-backup']);
    expect(plan(w, { start: ['backup'] }).lines).toHaveLength(2);
  });

  it('may be one that the operator runs, if the folder has none', () => {
    const w = world();
    Reflect.deleteProperty(w.folder, 'backup');
    expect(plan(w).warnings).toEqual([expect.stringMatching(/manages no backup.*Unless you run one yourself/)]);
  });

  it("causes a warning on a member's disk, and restarts with that machine's package", () => {
    const w = world();
    w.backupMachine = '10.0.0.2';
    expect(plan(w).warnings).toEqual([expect.stringContaining('shares the disk of m2')]);
    w.machines.backup.device = '2';
    w.machines.m2.package = w.machines.backup.package = NEWER;
    expect(plan(w)).toMatchObject({
      warnings: [],
      lines: [expect.any(String), 'm2: install kontiki 2', 'm2: restart', 'backup: start, and verify'],
    });
  });
});

it('keeps a quorum, starts only what may start, and leaves nothing unreported, in any state', async () => {
  const member = fc.record({
    state: fc.constantFrom('ready', 'ready', 'ready', 'ready', 'unready', 'stopped', 'unreachable', 'wiped', 'added'),
    change: fc.constantFrom('none', 'setting', 'package', 'pending'),
    isLearner: fc.constantFrom(false, false, false, true),
    isNamed: fc.boolean(),
  });
  const property = fc.property(
    fc.array(member, { minLength: 1, maxLength: 7 }),
    fc.boolean(),
    (members, isFilesOnly) => {
      const w = world(members.length);
      const model = Object.fromEntries(
        members.map((each, i) => [`m${i + 1}`, { ...each, isLearner: each.isLearner || each.state === 'added' }]),
      );
      for (const [i, [name, { state, change, isLearner }]] of Object.entries(model).entries()) {
        const machine = w.machines[name]!;
        Object.assign(w.cluster!.members[i]!, { isLearner, hasStarted: state !== 'added' });
        if (change === 'setting') w.folder[name]!['config.yml'] += 'max-learners: 2\n';
        if (change === 'package') machine.package = NEWER;
        if (change === 'pending') machine.record!.pending = {};
        const states = { ready: {}, unready: { isReady: false }, stopped: STOPPED, wiped: BLANK, added: BLANK };
        if (state !== 'unreachable') Object.assign(machine, states[state]);
        if (state === 'unreachable') w.unreachable.add(name);
      }
      const voters = Object.values(model).filter(({ isLearner }) => !isLearner);
      const hasQuorum = (without?: object) =>
        voters.filter((each) => each !== without && each.state === 'ready').length > voters.length / 2;
      fc.pre(hasQuorum());
      const named = Object.keys(model).filter((name) => model[name]!.isNamed);
      const { steps, refusals, left } = plan(w, isFilesOnly ? { filesOnly: named } : { start: named });
      if (refusals.length > 0 || isFilesOnly) {
        const isAllowed = (step: Step) =>
          refusals.length === 0 &&
          (step.kind === 'copy' || step.kind === 'install') &&
          named.includes(step.service.name);
        expect(steps.filter((step) => !isAllowed(step))).toEqual([]);
        return;
      }
      for (const step of steps) {
        for (const { name } of step.kind === 'start' ? step.services : []) {
          expect(model[name]!.state === 'added' || (model[name]!.state === 'stopped' && model[name]!.isNamed)).toBe(
            true,
          );
          Object.assign(model[name]!, { state: 'ready', change: 'none' });
        }
        if (step.kind !== 'restart') continue;
        const restarted = model[step.service.name]!;
        expect(['ready', 'unready']).toContain(restarted.state);
        expect(hasQuorum(restarted)).toBe(true);
        Object.assign(restarted, { state: 'ready', change: 'none' });
      }
      const unfinished = Object.keys(model).filter(
        (name) => model[name]!.state !== 'ready' || model[name]!.change !== 'none',
      );
      expect(left.map((line) => line.split(' ')[0]).sort()).toEqual(unfinished);
    },
  );
  await fc.assert(property, { numRuns: 200 });
});
