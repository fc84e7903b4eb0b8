import { existsSync } from 'node:fs';
import { join } from 'node:path';

/** The optional programs of the tests: what they are, their place in `.setup`, and the script that installs them. */
const PROGRAMS: readonly (readonly [what: string, path: string, script: string])[] = [
  ['etcd', 'etcd', 'etcd'],
  ['an earlier release of Kontiki', 'release', 'release'],
  ['Kubernetes', 'kubernetes/bin', 'kubernetes'],
  ['Helm', 'helm/bin', 'helm'],
  ['Prometheus, nginx and the Python clients', 'programs/python', 'programs'],
  ['age and an S3 server', 'programs/usr/bin/age', 'backup-programs'],
  ['Chromium (unless it is on PATH)', 'chromium', 'chromium'],
  ['the manifest checkers', 'programs/usr/bin/actionlint', 'manifest-checkers'],
];

/** Explains what a checkout lacks for its skipped tests, with the command that enables them. */
export function skipSummary(skipped: number, root: string): readonly string[] {
  if (skipped === 0) return [];
  const missing = PROGRAMS.filter(([, path]) => !existsSync(join(root, '.setup', path)));
  const isRoot = process.platform === 'linux' && process.getuid?.() === 0;
  return [
    `${skipped} skipped; --reporter=verbose names them. Tests are skipped if they need`,
    ...missing.map(([what, , script]) => `  ${what}: run tools/setup/install-${script}.sh`),
    ...(isRoot ? [] : ['  network namespaces or mounts: run the tests as root on Linux']),
    '  another version of Node or etcd, or a system program such as Java or systemd',
  ];
}
