import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readRepositoryPages } from '@kontiki-tools/docs';
import { repositoryRoot } from '@kontiki-tools/harness';
import { expect, it, vi } from 'vitest';
import { parseGuide } from '../../src/guides/guide.js';
import { canCreateMachines, machinesOf } from '../../src/guides/machines.js';
import { findPrograms, missingPrograms } from '../../src/guides/programs.js';
import { runGuide, runSessions } from '../../src/guides/run-guide.js';

/** The guides that are followed, each with its time limit in seconds. */
const GUIDES: Readonly<Record<string, number>> = {
  'back-up-and-restore.md': 240,
  'change-addresses.md': 420,
  'damaged-member.md': 180,
  'deploy.md': 60,
  'disk-full.md': 120,
  'expired-certificates.md': 120,
  'kubernetes.md': 240,
  'lose-a-member.md': 120,
  'lose-the-quorum.md': 120,
  'monitoring.md': 120,
  'move-in-from-etcd.md': 180,
  'move-out-to-etcd.md': 180,
  'operate-a-secure-cluster.md': 600,
  'proxies.md': 120,
  'read-replicas.md': 120,
  'tls.md': 120,
  'upgrade.md': 60,
  'users-and-roles.md': 120,
  '../five-minutes.md': 120,
};

/** Pages with terminal sessions, which use the server that the first one starts. */
const SESSIONS = [
  'apps/server/README.md',
  'README.md',
  'docs/zh/README.md',
  'apps/ctl/README.md',
  'docs/reference/http.md',
  'docs/reference/import-export.md',
  'docs/reference/versions.md',
];

// They mostly wait for servers.
vi.setConfig({ maxConcurrency: 2 });

const folder = join(repositoryRoot, 'docs', 'guides');
const programs = findPrograms();
const noMachines = canCreateMachines() ? [] : ['permission to create network namespaces'];

it('every guide is in the table', () => {
  expect(Object.keys(GUIDES)).toEqual(expect.arrayContaining(readdirSync(folder)));
});

for (const [name, seconds] of Object.entries(GUIDES)) {
  const guide = readFileSync(join(folder, name), 'utf8');
  const commands = parseGuide(guide).flatMap((step) => step.commands);
  const missing = [
    ...missingPrograms(commands.join('\n'), programs),
    ...(machinesOf(guide).length > 0 ? noMachines : []),
  ];
  const title = missing.length === 0 ? name : `${name} (there is no ${missing.join(', ')} here)`;
  const follow = (): Promise<void> => runGuide(join(folder, name), { timeoutMs: seconds * 1_000 });
  it.skipIf(missing.length > 0).concurrent(title, follow, (seconds + 20) * 1_000);
}

/** What the guide says in words: etcd takes the same file, and is restarted when its CA file has changed. */
function withEtcd(guide: string): string {
  const restart = `restart() { for i in 1 2 3; do
  stop $i; start $i
  until ETCDCTL_ENDPOINTS=https$(echo ://10.0.0.$i:2379) etcdctl endpoint health; do sleep 0.2; done
done; }`;
  return guide
    .replace('nohup kontikid', 'nohup etcd')
    .replace('copy() {', () => `${restart}\ncopy() {`)
    .replace(/replace-ca (?:start|finish).*\ncopy$/gm, '$&; restart');
}

it.skipIf([...missingPrograms('etcd etcdctl', programs), ...noMachines].length > 0).concurrent(
  'tls.md with etcd as the server',
  () => runGuide(join(folder, 'tls.md'), { timeoutMs: 180_000, edit: withEtcd }),
  200_000,
);

it('every page with a terminal session is in the list', () => {
  const pages = readRepositoryPages(repositoryRoot).filter(({ markdown }) => markdown.includes('```console\n'));
  expect(pages.map(({ file }) => file).sort()).toEqual([...SESSIONS].sort());
});

it.skipIf(missingPrograms('curl etcdctl', programs).length > 0).concurrent('the terminal sessions', async () => {
  await runSessions(SESSIONS, { timeoutMs: 120_000 });
});
