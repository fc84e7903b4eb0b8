/** The Dockerfile, the compose file, the systemd unit and the workflows, checked by the programs that read them. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { repositoryRoot } from '@kontiki-tools/harness';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { startMembers } from '../../src/local-members.js';
import { canCheckManifests, check } from '../../src/manifests.js';
import { findProgram, MANIFEST_CHECKERS } from '../../src/programs.js';
import { canFilterSystemCalls, runUnderUnitFilter } from '../../src/system-call-filter.js';

describe.skipIf(!canCheckManifests)('with the code of Docker', () => {
  it('the Dockerfile has no warnings', () => {
    expect(check('dockerfile', 'Dockerfile')).toEqual(['build', 'files', 'etcd', '']);
  });

  it('the members of the compose file form a cluster', async () => {
    const { services } = check('compose', 'deploy/compose.yaml') as {
      readonly services: Readonly<Record<string, { readonly environment: Readonly<Record<string, string>> }>>;
    };
    const members = await startMembers(
      join(repositoryRoot, 'bin', 'kontikid'),
      Object.entries(services).map(([host, { environment }]) => ({ host, env: environment })),
    );
    const names = async (): Promise<readonly string[]> => {
      const response = await fetch(`${members[0]!.server.clientUrl}/v3/cluster/member/list`, {
        method: 'POST',
        body: '{}',
      });
      const { members: listed } = (await response.json()) as { readonly members: readonly { readonly name: string }[] };
      return listed.map(({ name }) => name).sort();
    };
    try {
      // The first member may apply the names of the others after these are ready.
      await expect.poll(names).toEqual(['m1', 'm2', 'm3']);
    } finally {
      await Promise.all(members.map(({ server }) => server.dispose()));
    }
  });
});

it('the services of the compose file are built under names of their own, and never pulled', () => {
  const { services } = parse(readFileSync(join(repositoryRoot, 'deploy', 'compose.yaml'), 'utf8'), { merge: true });
  for (const service of Object.values<object>(services)) {
    expect(service).toHaveProperty('build');
    // Compose first asks a registry for an image that is named, and builds at the same time collide on its tag.
    expect(service).not.toHaveProperty('image');
  }
});

const actionlint = findProgram('actionlint', MANIFEST_CHECKERS);

it.skipIf(actionlint === undefined)('actionlint has no objections to the workflows', () => {
  const { status, stdout } = spawnSync(actionlint!, ['-shellcheck='], { cwd: repositoryRoot, encoding: 'utf8' });
  expect({ status, stdout }).toEqual({ status: 0, stdout: '' });
});

const shellcheck = findProgram('shellcheck');

it.skipIf(shellcheck === undefined)(
  'shellcheck has no objections to the scripts that kontikictl runs on machines',
  () => {
    const cwd = join(repositoryRoot, 'apps/ctl/src/deploy/remote/scripts');
    const scripts = readdirSync(cwd).filter((name) => name.endsWith('.sh'));
    expect(scripts).toContain('serve.sh');
    const { status, stdout } = spawnSync(shellcheck!, scripts, { cwd, encoding: 'utf8', env: { LC_ALL: 'C.UTF-8' } });
    expect({ status, stdout }).toEqual({ status: 0, stdout: '' });
  },
);

const UNITS = ['kontikid.service', 'kontiki-backup.service'];

it.each(UNITS)('systemd restarts %s however often it fails', (name) => {
  const unit = readFileSync(join(repositoryRoot, 'deploy', 'systemd', name), 'utf8');
  // By default it gives up after 5 starts in 10 seconds.
  expect(5 * Number(/^RestartSec=(\d+)$/m.exec(unit)![1])).toBeGreaterThan(10);
});

it.each(UNITS)('%s can write to a directory of its user on any disk, but not to the system', (name) => {
  const unit = readFileSync(join(repositoryRoot, 'deploy', 'systemd', name), 'utf8');
  expect(unit.match(/^ProtectSystem=.*/gm)).toEqual(['ProtectSystem=full']);
});

it.each([...UNITS, 'kontiki-renew.service'])('%s sets each variable that it uses, or systemd would warn', (name) => {
  const unit = readFileSync(join(repositoryRoot, 'deploy', 'systemd', name), 'utf8');
  const used = unit.match(/(?<=^Exec.*\$\{?)\w+/gm) ?? [];
  expect(unit.match(/(?<=^Environment="?)\w+/gm) ?? []).toEqual(expect.arrayContaining(used));
});

const analyze = findProgram('systemd-analyze', 'it comes with systemd');

it.skipIf(analyze === undefined).each([...UNITS, 'kontiki-renew.service', 'kontiki-renew.timer'])(
  'systemd understands every line of %s',
  (name) => {
    const folder = mkdtempSync(join(tmpdir(), 'kontiki-unit-'));
    try {
      const unit = readFileSync(join(repositoryRoot, 'deploy', 'systemd', name), 'utf8');
      const file = join(folder, name);
      // A timer needs its service.
      writeFileSync(file.replace(/timer$/, 'service'), '[Service]\nExecStart=/bin/true\n');
      writeFileSync(file, unit.replace(/^ExecStart=\w+/m, 'ExecStart=/bin/true'));
      const { status, stderr } = spawnSync(analyze!, ['verify', '--man=no', file], { encoding: 'utf8' });
      expect({ status, problems: stderr.split('\n').filter((line) => line.includes(file)) }).toEqual({
        status: 0,
        problems: [],
      });
    } finally {
      rmSync(folder, { recursive: true });
    }
  },
);

// `npm run tool -- acceptance:matrix` has the oldest and the newest version, too.
it.skipIf(!canFilterSystemCalls)('a member makes no system call that the unit denies', () =>
  runUnderUnitFilter(join(repositoryRoot, 'bin', 'kontikid'), process.execPath),
);
