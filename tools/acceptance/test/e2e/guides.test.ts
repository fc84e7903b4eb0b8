import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readRepositoryPages } from '@kontiki-tools/docs';
import { repositoryRoot } from '@kontiki-tools/harness';
import { expect, it } from 'vitest';
import { parseGuide } from '../../src/guides/guide.js';
import { canCreateMachines, machinesOf } from '../../src/guides/machines.js';
import { findPrograms, missingPrograms } from '../../src/guides/programs.js';
import { runGuide, runSessions } from '../../src/guides/run-guide.js';
import { withAlertChecks } from './alert-checks.js';
import { withRevocationChecks } from './leaked-credential-checks.js';

/** It only ends a guide that hangs: on a busy machine, a guide takes several times as long as usual. */
const timeoutMs = 560_000;
/** Its commands need Kubernetes. The `chart-…` scenarios of tools/compat cover them. */
const WITHOUT_COMMANDS = 'recover-with-helm.md';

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

const folder = join(repositoryRoot, 'docs', 'guides');
const programs = findPrograms();
const canWatchAlerts = missingPrograms('prometheus promtool curl', programs).length === 0;
const noMachines = canCreateMachines() ? [] : ['permission to create network namespaces'];

for (const name of [...readdirSync(folder).filter((each) => each !== WITHOUT_COMMANDS), '../five-minutes.md']) {
  const guide = readFileSync(join(folder, name), 'utf8');
  const commands = parseGuide(guide).flatMap((step) => step.commands);
  const missing = [
    ...missingPrograms(commands.join('\n'), programs),
    ...(machinesOf(guide).length > 0 ? noMachines : []),
  ];
  const title = missing.length === 0 ? name : `${name} (there is no ${missing.join(', ')} here)`;
  const alerts = canWatchAlerts && { edit: withAlertChecks(name) };
  const checks = name === 'leaked-credential.md' ? { edit: withRevocationChecks } : alerts;
  const follow = (): Promise<void> => runGuide(join(folder, name), { timeoutMs, ...checks });
  it.skipIf(missing.length > 0)(title, follow);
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

it.skipIf([...missingPrograms('etcd etcdctl', programs), ...noMachines].length > 0)(
  'tls.md with etcd as the server',
  () => runGuide(join(folder, 'tls.md'), { timeoutMs, edit: withEtcd }),
);

it('every page with a terminal session is in the list', () => {
  const pages = readRepositoryPages(repositoryRoot).filter(({ markdown }) => markdown.includes('```console\n'));
  expect(pages.map(({ file }) => file).sort()).toEqual([...SESSIONS].sort());
});

it.skipIf(missingPrograms('curl etcdctl', programs).length > 0)('the terminal sessions', async () => {
  await runSessions(SESSIONS, { timeoutMs });
});
