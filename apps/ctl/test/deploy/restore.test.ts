import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { bumpAbove } from '../../src/backup/read/bump-step.js';
import { pemOf } from '../../src/certificates/chain.js';
import { describeMembers, describeStep } from '../../src/deploy/plan/describe.js';
import { BACKUP_VARIABLES, type DataDirectory, type Found } from '../../src/deploy/plan/model.js';
import { planDeployment } from '../../src/deploy/plan/plan.js';
import type { RestoreRecord } from '../../src/deploy/plan/progress.js';
import { droppedMembers, planRestore } from '../../src/deploy/plan/restore.js';
import { machineRefusals, type RestoreOptions } from '../../src/deploy/plan/restore-refusals.js';
import { situationOf } from '../../src/deploy/plan/situation.js';
import { configOf, inputsOf, otherCa, type World, world } from './world.js';

const RESTORED = { clusterId: 0xabcn };
const BLANK = {
  state: 'stopped',
  isReady: false,
  isEnabled: false,
  files: {},
  record: undefined,
  data: undefined,
  configFile: '',
} as const;

interface Case {
  readonly options?: Partial<RestoreOptions> & { readonly overwrites?: boolean };
  readonly found?: Partial<Found>;
  readonly logFreeBytes?: number;
  readonly record?: Partial<RestoreRecord>;
  readonly properties?: Record<string, string[]>;
  readonly freeBytes?: number;
}

function restore(w: World, given: Case = {}) {
  const { record: recorded, properties = {}, freeBytes = 2 ** 40, logFreeBytes } = given;
  const { wanted, found: base } = inputsOf(w);
  const flags = {
    without: [],
    isPointMoving: false,
    confirmation: (point: string) => `restore --at ${point} --replace-data`,
    replacesData: true,
    allowsNoAuth: false,
    allowsDowngrade: false,
    overwrites: false,
  };
  const options = { ...flags, ...given.options };
  const directoryOf = (name: string) =>
    ({ path: '/data', freeBytes, usedBytes: 0, properties: new Set(properties[name]) }) as DataDirectory;
  const found = {
    ...base,
    directories: new Map(
      wanted.members.map(({ name }) => [
        name,
        [directoryOf(name), ...(logFreeBytes ? [{ ...directoryOf(name), path: '/log', freeBytes: logFreeBytes }] : [])],
      ]),
    ),
    revisions: new Map([['m1', 40]]),
    writer: { peerUrls: [], time: '', isForRecipient: false },
    ...given.found,
  };
  const record: RestoreRecord = {
    ...{
      id: 'ID',
      stage: 'sending',
      request: '',
      command: '',
      point: '30@1.2',
      title: 'revision 30',
      bumpRevision: 1000,
      revision: 1030,
    },
    ...{ clusterId: 'abc', bytes: 2 ** 30, isAuthEnabled: true, hasBackupUser: true, notes: [], wayBack: [] },
    dropped: droppedMembers(wanted, found, options.without),
    ...recorded,
  };
  const situation = situationOf(wanted, found, options);
  const plan = planRestore(situation, options, record);
  const lines = plan.steps.map((step) => describeStep(step).replace(/ on [\d.]+/, ''));
  const [refusal, warning] = [plan.refusals.join('\n'), plan.warnings.join('\n')];
  const early = (earlier?: RestoreRecord) => machineRefusals(situation, options, record.dropped, earlier).join('\n');
  return {
    ...plan,
    firstRefusal: early(),
    resumedRefusal: early(record),
    lines,
    refusal,
    warning,
    overview: describeMembers(wanted, found),
    wayBack: plan.steps.find((step) => step.kind === 'way-back')?.script,
  };
}

it('changes nothing on members that have data without --replace-data, and shows what they have', () => {
  const w = world();
  Object.assign(w.machines.m3, BLANK);
  const { steps, refusal, overview } = restore(w, { options: { replacesData: false } });
  expect(steps).toEqual([]);
  expect(refusal).toMatch(/data on m1, m2,.*undo-a-change.*lose-the-quorum.*--replace-data/);
  expect(overview.join('\n')).toMatch(/m1 .* is healthy, and has data of revision 40[\s\S]*m3 .* has no data/);
});

it('needs no confirmation on reinstalled machines, and gives them their files before the data', () => {
  const w = world();
  w.each((machine) => Object.assign(machine, BLANK));
  w.cluster = undefined;
  const { lines, wayBack } = restore(w, { options: { replacesData: false } });
  expect(lines.filter((line) => line.startsWith('m1:'))).toEqual([
    expect.stringContaining('copy config.yml'),
    expect.stringContaining('send'),
    expect.stringContaining('in place'),
  ]);
  expect(wayBack).toBeUndefined();
});

it.each<[string, (w: World) => unknown, Case, string]>([
  ['a mount point', () => {}, { properties: { m2: ['mount-point'] } }, 'is a mount point'],
  ['a disk that is not mounted', () => {}, { properties: { m2: ['broken-link'] } }, 'Mount its disk'],
  ["another user's directory", () => {}, { properties: { m2: ['other-owner'] } }, 'does not belong'],
  ['a disk inside the data directory', () => {}, { properties: { m2: ['inner-mount'] } }, 'mounted inside /data'],
  ['a full disk of the log', () => {}, { logFreeBytes: 1000 }, 'beside /log'],
  [
    'a time ago with --replace-data',
    () => {},
    { options: { isPointMoving: true } },
    'run `restore --at 30@1.2 --replace-data`',
  ],
  ['a name that the folder lacks', () => {}, { options: { without: ['m7'] } }, 'has no m7'],
  ['a full disk', () => {}, { freeBytes: 2 ** 30 }, 'Free some space'],
  ['data without authentication', () => {}, { record: { isAuthEnabled: false } }, '--allow-no-auth'],
  ['a revision that a member has reached', () => {}, { record: { revision: 40 } }, 'has passed the revision'],
  ['an unreachable member', (w) => w.unreachable.add('m3'), {}, '--without m3'],
  ['no member', () => {}, { options: { without: ['m1', 'm2', 'm3'] } }, 'No voting member'],
  [
    'another cluster',
    (w) => Object.assign(w.machines.m2.files, { 'ca.crt': pemOf(otherCa) }),
    { options: { overwrites: true } },
    'does not describe',
  ],
  ['an outdated folder', (w) => Object.assign(w.machines.m2.files, { 'member.key': 'new' }), {}, '--overwrite'],
  [
    'a member that the folder lacks',
    (w) => w.cluster!.members.push({ id: 4n, peerUrls: ['x'], hasStarted: true, isLearner: false }),
    {},
    'cluster sync',
  ],
  [
    'force-new-cluster',
    (w) => Object.assign(w.folder.m1, { 'config.yml': 'force-new-cluster: true' }),
    {},
    'Delete force-new-cluster',
  ],
  [
    'a machine without programs',
    (w) => Object.assign(w.machines.m3, BLANK, { missing: ['the program'] }),
    {},
    '--package',
  ],
  [
    'a setting that was not deployed',
    (w) => Object.assign(w.folder.m2, { 'config.yml': `${configOf(2)}max-learners: 2\n` }),
    {},
    'max-learners yet',
  ],
  ['data that has changed meanwhile', () => {}, { record: { stage: 'exchanging' } }, '--give-up'],
])('refuses %s', (_, change, given, remedy) => {
  const w = world();
  change(w);
  expect(restore(w, given)).toMatchObject({ steps: [], refusal: expect.stringContaining(remedy) });
});

it.each([
  ['--at 60s', ' --at 30@1.2'],
  ['--snapshot a.db', ''],
])('after %s, the advice to begin again names the same state', (request, flag) => {
  const w = world();
  const record = { request, point: '30@1.2', stage: 'exchanging' } as const;
  const again = flag && ` with${flag}`;
  expect(restore(w, { record }).refusal).toMatch(new RegExp(`restore again${again}$`));
  w.unreachable.add('m3');
  expect(restore(w, { record: { ...record, stage: 'sending' } })).toMatchObject({
    firstRefusal: expect.stringContaining('add --without m3'),
    resumedRefusal: expect.stringContaining(`repeat it with${flag} --without m3`),
  });
  expect(restore(w, { record }).refusal).toContain(`repeat it with${flag} --without m3\n`);
  expect(restore(w, { record: { ...record, stage: 'starting' } }).refusal).toContain('discards');
});

it('accepts data without authentication when told to, and says how to enable it', () => {
  const plan = restore(world(), { record: { isAuthEnabled: false }, options: { allowsNoAuth: true } });
  expect(plan).toMatchObject({ refusal: '', warning: expect.stringContaining('cluster enable-auth') });
});

it('accepts a new setting once it has been copied, and warns if the data exceeds the quota', () => {
  const w = world();
  expect(restore(w).warning).toBe('');
  w.each((machine, files) => {
    files['config.yml'] += 'quota-backend-bytes: 50000000\n';
    machine.files['config.yml'] = machine.record!.files['config.yml'] = files['config.yml']!;
  });
  expect(restore(w)).toMatchObject({ refusal: '', warning: expect.stringContaining('writes may be refused') });
});

it('writes a way back that restores the data which most members have', () => {
  const w = world();
  w.cluster = undefined;
  w.machines.m1.data = RESTORED;
  expect(restore(w).wayBack).toMatch(
    /m1 had, write @abc[\s\S]*DISCARDS EVERY WRITE[\s\S]*cluster restore --way-back ID@7 --replace-data/,
  );
});

it('stops the backup after the members, and before any data is exchanged', () => {
  const { lines } = restore(world());
  const at = lines.indexOf('backup: stop, and disable');
  expect(lines.slice(at - 1, at + 2)).toEqual([
    'm3: stop, and disable',
    lines[at],
    expect.stringContaining('in place'),
  ]);
});

it('drops read replicas, learners and the members of --without, and stops those that it reaches', () => {
  const w = world(5);
  w.unreachable.add('m3');
  w.cluster!.members[3]!.isLearner = true;
  w.folder.m5!['config.yml'] += 'read-replica: true\n';
  const { lines, warning } = restore(w, { options: { without: ['m3'] } });
  expect(lines.filter((line) => /m[345]/.test(line))).toEqual([
    ...['m4: stop, and disable', 'm5: stop, and disable', 'm4: rename /data aside', 'm5: rename /data aside'],
    ...['take m3 out of the folder', 'take m4 out of the folder', 'take m5 out of the folder'],
  ]);
  expect(lines).toContain('start m1, m2');
  expect(warning).toMatch(
    /m3 is left out.*stay off.*cluster add m3=HOST.*\nm4 is left out of the cluster and the folder. To add/,
  );
});

it.each<[string, (w: World) => unknown, Case, string]>([
  ['its machine is unreachable', (w) => w.unreachable.add('backup'), {}, 'deploy --start backup'],
  [
    'its machine lacks the programs',
    (w) => Object.assign(w.machines.backup, BLANK, { missing: ['the program'] }),
    {},
    '--package',
  ],
  ['the restored data lacks its user', () => {}, { record: { hasBackupUser: false } }, 'cert issue NAME'],
])('restores without the backup, and says so, if %s', (_, change, given, remedy) => {
  const w = world();
  change(w);
  const { lines, warning, left } = restore(w, given);
  expect(lines.at(-1)).toContain('compare');
  expect(w.unreachable.has('backup') ? warning : left.join()).toContain(remedy);
});

describe('a folder that is older than the cluster', () => {
  const [CLIENT, PEER] = ['https://10.0.0.4:2379', 'https://10.0.0.4:2380'];
  const writer = { peerUrls: ['https://10.0.0.1:2380', PEER], time: 'e', isForRecipient: true };
  const shown: [string, (w: World) => unknown, Partial<Found>][] = [
    [
      "the backup's machine",
      ({ machines: { backup } }) => {
        backup.files[BACKUP_VARIABLES] = `ETCDCTL_ENDPOINTS=https://10.0.0.1:2379,${CLIENT}\n`;
        backup.record!.deployment = 'd2';
      },
      {},
    ],
    [
      "a member's machine",
      ({ machines: { m2 } }) => {
        m2.files['config.yml'] += `initial-cluster: "m2=https://10.0.0.2:2380,m4=${PEER}"\n`;
        m2.record!.deployment = 'd2';
      },
      {},
    ],
    ["the backup's newest snapshot", () => {}, { writer }],
  ];

  it.each(shown)('is refused if %s shows it, until the other members are named and off', (_, show, found) => {
    const w = world();
    w.cluster = undefined;
    show(w);
    expect(restore(w, { found, options: { overwrites: true } }).refusal).toMatch(
      /folder lacks.*add --without 10.0.0.4$/,
    );
    const options = { overwrites: true, without: ['10.0.0.4'] };
    expect(restore(w, { found, options }).refusal).toBe('');
    const openUrls = new Set([CLIENT, PEER]);
    const resumed = restore(w, { found: { ...found, openUrls }, options, record: { stage: 'starting' } });
    expect(resumed.refusal).toContain('they accept connections');
    expect(restore(w, { found: { ...found, openUrls }, options }).refusal).toContain('they accept connections');
  });

  it("is refused if the backup's machine has other files of a later deployment", () => {
    const w = world();
    w.machines.backup.record!.deployment = 'd2';
    expect(restore(w).refusal).toBe('');
    w.machines.backup.files['client.crt'] = 'renewed';
    expect(restore(w).firstRefusal).toContain('latest copy of the folder');
  });

  it('is not assumed for a snapshot from before its last deployment', () => {
    expect(restore(world(), { found: { writer: { ...writer, time: 'c' } } }).refusal).toBe('');
  });
});

it('refuses to leave a majority behind that still runs', () => {
  const w = world();
  for (const name of ['m2', 'm3']) w.unreachable.add(name);
  const given = (...open: number[]) => ({
    options: { without: ['m2', 'm3'] },
    found: { openUrls: new Set(open.map((i) => `https://10.0.0.${i}:2380`)) },
  });
  expect(restore(w, given(2, 3)).refusal).toContain('would keep their quorum');
  expect(restore(w, given(3)).refusal).toBe('');
});

describe('a drill', () => {
  const writer = { peerUrls: ['https://10.9.9.1:2380'], time: 'e', destination: 's3://live', isForRecipient: false };

  it("only reads another cluster's backup, even with --overwrite", () => {
    const w = world();
    Object.assign(w.machines.backup.files, {
      'ca.crt': pemOf(otherCa),
      [BACKUP_VARIABLES]: 'ETCDCTL_ENDPOINTS=https://10.9.9.1:2379',
    });
    const plan = restore(w, { options: { overwrites: true }, found: { writer } });
    expect(plan).toMatchObject({ refusal: '', left: [], warning: expect.stringContaining('only read') });
    expect(plan.lines.filter((line) => line.startsWith('backup'))).toEqual([]);
  });

  it("deploys to its own cluster, and leaves the other cluster's backup alone", () => {
    const w = world();
    Object.assign(w.machines.backup.files, {
      'ca.crt': pemOf(otherCa),
      [BACKUP_VARIABLES]: 'ETCDCTL_ENDPOINTS=https://10.9.9.1:2379',
    });
    w.folder.m2['config.yml'] += 'heartbeat-interval: 200\n';
    const { wanted, found } = inputsOf(w);
    const other = [expect.stringContaining('belongs to another cluster')];
    const plan = planDeployment({ ...wanted, backupUser: undefined }, found, { overwrites: true });
    expect(plan).toMatchObject({ refusals: [], left: [], warnings: other });
    expect(new Set(plan.steps.flatMap((step) => ('service' in step ? step.service.name : [])))).toEqual(
      new Set(['m2']),
    );
    expect(planDeployment(wanted, found, {})).toMatchObject({ refusals: [], left: other });
  });

  it("starts no second backup in another cluster's bucket", () => {
    expect(restore(world(), { found: { writer } }).refusal).toMatch(
      /s3:..live is the backup of another cluster.*--from/,
    );
    expect(restore(world(), { found: { writer: { ...writer, destination: undefined } } }).refusal).toBe('');
  });
});

it('begins above every revision that is known to have been used', async () => {
  await fc.assert(
    fc.property(
      fc.nat(),
      fc.maxSafeNat().map((n) => n % 2 ** 40),
      (revision, highest) => {
        expect(revision + bumpAbove(revision, highest)).toBeGreaterThan(Math.max(revision, highest) + 100_000_000);
      },
    ),
  );
});

describe('runs that are interrupted, with reboots in between', () => {
  it('never run old and restored members together, and exchange no data once a restored one has started', async () => {
    const interruptions = fc.array(fc.record({ steps: fc.nat(6), reboots: fc.subarray(['m1', 'm2', 'm3']) }), {
      maxLength: 12,
    });
    await fc.assert(
      fc.property(interruptions, (runs) => {
        const w = world();
        const properties: Record<string, string[]> = {};
        const members = [w.machines.m1, w.machines.m2, w.machines.m3];
        const exchanges: string[] = [];
        let stage: RestoreRecord['stage'] = 'sending';
        let last: string[] = [];
        for (const { steps, reboots } of [...runs, { steps: 99, reboots: [] }]) {
          const plan = restore(w, { record: { stage }, properties });
          expect(plan.refusal).toBe('');
          for (const step of plan.steps.slice(0, steps)) {
            const name = 'service' in step ? step.service.name : '';
            if (step.kind === 'stage') stage = step.progress.stage as typeof stage;
            if (step.kind === 'send') properties[name] = ['staged'];
            if (step.kind === 'stop') {
              expect(members.map((_, j) => properties[`m${j + 1}`])).not.toContain(undefined);
              Object.assign(w.machines[name]!, { state: 'stopped', isReady: false, isEnabled: false });
              w.cluster = undefined;
            }
            if (step.kind === 'exchange') {
              expect(members.filter(({ state, isEnabled }) => state !== 'stopped' || isEnabled)).toEqual([]);
              w.machines[name]!.data = RESTORED;
              properties[name] = [];
              exchanges.push(name);
            }
            if (step.kind === 'start') {
              expect([stage, ...members.map(({ data }) => data)]).toEqual(['starting', RESTORED, RESTORED, RESTORED]);
              for (const each of step.services)
                Object.assign(w.machines[each.name]!, { state: 'active', isReady: true, isEnabled: true });
            }
          }
          for (const name of reboots) w.machines[name]!.state = w.machines[name]!.isEnabled ? 'active' : 'stopped';
          last = plan.lines;
        }
        expect(exchanges).toEqual(['m1', 'm2', 'm3']);
        expect(members.map(({ state }) => state)).toEqual(['active', 'active', 'active']);
        expect(last.slice(-2)).toEqual([expect.stringContaining('compare'), 'backup: start, and verify']);
      }),
    );
  });
});
