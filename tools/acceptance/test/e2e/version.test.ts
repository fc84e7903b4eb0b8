import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { repositoryRoot } from '@kontiki-tools/harness';
import { expect, it } from 'vitest';

it.each([
  ['kontikid', 'server', 'etcd Version: '],
  ['kontikictl', 'ctl', 'etcdctl version: '],
])("%s --version begins with etcd's lines, and names the release and the build", (program, folder, first) => {
  const app = join(repositoryRoot, 'apps', folder);
  const { version } = JSON.parse(readFileSync(join(app, 'package.json'), 'utf8'));
  const text = execFileSync(process.execPath, [join(app, 'bin', `${program}.js`), '--version'], { encoding: 'utf8' });
  expect(text).toMatch(new RegExp(`^${first}.*\\nKontiki Version: ${version}\\nKontiki Build: [0-9a-f]{12}\\n$`, 's'));
});
