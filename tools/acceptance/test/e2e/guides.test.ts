import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { readRepositoryPages } from '@kontiki-tools/docs';
import { IS_THOROUGH, repositoryRoot } from '@kontiki-tools/harness';
import { expect, it } from 'vitest';
import { parseGuide } from '../../src/guides/guide.js';
import { canCreateMachines, machinesOf } from '../../src/guides/machines.js';
import { findPrograms, missingPrograms } from '../../src/guides/programs.js';
import { readTexts, runGuide, runSessions } from '../../src/guides/run-guide.js';
import { withAlertChecks } from './alert-checks.js';
import { withGuideChecks } from './guide-checks.js';
import { insertBefore, withRevocationChecks } from './leaked-credential-checks.js';

/** It only ends a guide that hangs: on a busy machine, a guide takes several times as long as usual. */
const timeoutMs = 560_000;
/** Their commands need Kubernetes or Docker. The `chart-…` scenarios of tools/compat and image.test.ts cover them. */
const NEED_CONTAINERS = ['recover-with-helm.md', 'docker.md'];
/** Its section on backups is run by the guide to backups. The tests of apps/ctl cover its other commands. */
const UNDO = 'undo-a-change.md';
/** It is run as the beginning of another guide, which saves starting a cluster. */
const SET_UP = 'set-up-a-cluster.md';
/** It has programs instead of commands. The tests of the packages run them. */
const FOR_LIBRARIES = 'change-a-running-system.md';
/** Rarer procedures. Guides that recover data or control access are part of every run. */
const ONLY_THOROUGH = [
  'change-addresses.md',
  'disk-full.md',
  'helm.md',
  'kubernetes.md',
  'monitoring.md',
  'move-in-from-etcd.md',
  'move-out-to-etcd.md',
  'proxies.md',
  'read-replicas.md',
  'set-up-with-flags.md',
  'short-lived-certificates.md',
];

/** They use the member of `npm start`. */
const ON_FIRST_MEMBER = ['../five-minutes.md', '../work-with-keys.md'];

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

const guides = readdirSync(folder).filter((name) => ![...NEED_CONTAINERS, UNDO, SET_UP, FOR_LIBRARIES].includes(name));
const textOf = (name: string): string =>
  readTexts(join(folder, name))
    .map(({ markdown }) => markdown)
    .join('\n');

it('the guides that have no test of their own have no untested commands', () => {
  expect(textOf('operate-a-secure-cluster.md')).toContain(textOf(SET_UP));
  const commandsOf = (name: string): string[] => parseGuide(textOf(name)).flatMap((step) => step.commands);
  expect(commandsOf('back-up-and-restore.md')).toEqual(expect.arrayContaining(commandsOf(UNDO)));
  expect(NEED_CONTAINERS.flatMap((name) => parseGuide(textOf(name)))).toEqual([]);
});

for (const name of [...guides, ...ON_FIRST_MEMBER]) {
  if (!IS_THOROUGH && ONLY_THOROUGH.includes(name)) continue;
  const guide = textOf(name);
  const commands = parseGuide(guide).flatMap((step) => step.commands);
  const missing = [
    ...missingPrograms(commands.join('\n'), programs),
    ...(machinesOf(guide).length > 0 ? noMachines : []),
  ];
  const title = missing.length === 0 ? name : `${name} (there is no ${missing.join(', ')} here)`;
  const edits = [
    withGuideChecks(name),
    ...(canWatchAlerts ? [withAlertChecks(name)] : []),
    ...(name === 'leaked-credential.md' ? [withRevocationChecks] : []),
    ...(ON_FIRST_MEMBER.includes(name) ? [withFirstMember] : []),
  ];
  const edit = (markdown: string, page: string): string => edits.reduce((text, each) => each(text, page), markdown);
  const follow = (): Promise<void> => runGuide(join(folder, name), { timeoutMs, edit });
  it.skipIf(missing.length > 0)(title, follow);
}

/** What the page says in words: a member runs in another terminal, until the tour starts a cluster. */
function withFirstMember(markdown: string): string {
  const start = 'kontikid > first.log 2>&1 & first=$!; kontikictl endpoint health > /dev/null 2>&1';
  return markdown
    .replace('```sh\n', () => `\`\`\`sh\n${start}; `)
    .replace('start_member() {', () => 'kill $first; wait $first || true; start_member() {');
}

/** What the guide says in words: etcd takes the same file, and is restarted when its CA file has changed. */
function withEtcd(markdown: string, name: string): string {
  if (name === SET_UP) {
    // etcd does not report its settings, and `doctor` says so.
    const text = markdown.replace('No problems found.', 'No problems found in what could be checked.');
    return insertBefore(text, 'kontikictl cluster init', 'cp ~/bin/etcd ~/bin/kontikid\n');
  }
  const restart = 'for i in 1 2 3; do ssh 10.0.0.$i sudo systemctl restart kontikid; done\n';
  // etcd promotes no learner, so the deployment prints the command for that.
  const deploy = 'kontikictl cluster deploy --package kontiki_*.deb';
  const promote = `for try in {1..10}; do eval "$(sed -n 's/^etcd .* run: //p' deployed.txt)" && break; sleep 1; done`;
  return insertBefore(markdown, 'kontikictl cert replace-ca switch', restart)
    .replace(deploy, () => `${deploy} > deployed.txt; ${promote}`)
    .replace('…, started, m4, …', '…, started, m4, …, false');
}

if (IS_THOROUGH) {
  it.skipIf([...missingPrograms('etcd', programs), ...noMachines].length > 0)('tls.md with etcd as the server', () =>
    runGuide(join(folder, 'tls.md'), { timeoutMs, edit: withEtcd }),
  );
}

it('every page with a terminal session is in the list', () => {
  const pages = readRepositoryPages(repositoryRoot).filter(({ markdown }) => markdown.includes('```console\n'));
  expect(pages.map(({ file }) => file).sort()).toEqual([...SESSIONS].sort());
});

it.skipIf(missingPrograms('curl etcdctl', programs).length > 0)('the terminal sessions', async () => {
  await runSessions(SESSIONS, { timeoutMs });
});
