import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { ARCHITECTURE, shell, type WorkflowRun } from './workflow.js';

export interface ExecutablesOptions {
  readonly version: string;
  /** A new folder, which the caller removes. */
  readonly folder: string;
  /** That of the machine. */
  readonly env: NodeJS.ProcessEnv;
}

/** Runs the jobs that build and release the executables, with a stub for `gh`, and checks what users would download. */
export function releaseExecutables(run: WorkflowRun, { version, folder, env }: ExecutablesOptions): void {
  const downloads = join(folder, 'downloads');
  mkdirSync(downloads, { recursive: true });
  const stub = `#!/bin/sh -e\nfor word; do [ ! -f "$word" ] || cp "$word" '${downloads}'; done\n`;
  writeFileSync(join(folder, 'gh'), stub, { mode: 0o755 });
  run.job('executables', { env });
  run.job('github-release', { env: { PATH: `${folder}${delimiter}${env['PATH']}` } });

  const [top, debian] = [`kontiki-v${version}-linux-${ARCHITECTURE}`, `kontiki_${version}_${ARCHITECTURE}.deb`];
  assert.deepEqual(readdirSync(downloads).sort(), ['SHA256SUMS', `${top}.tar.gz`, debian]);
  assert.equal(shell('LC_ALL=C sha256sum --check SHA256SUMS', downloads, env), `${top}.tar.gz: OK\n${debian}: OK\n`);
  shell(`tar -xzf ${top}.tar.gz ${top}/etcd && dpkg-deb --extract ${debian} root`, downloads, env);
  for (const server of [`${top}/etcd`, 'root/usr/bin/kontikid']) {
    assert.ok(shell(`PATH= ${server} --version`, downloads, env).includes(`Kontiki Version: ${version}\n`));
  }
}
