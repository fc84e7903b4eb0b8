/** The step of a restore that replaces a member's data. guides.test.ts runs the whole procedure. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Runbook } from './alert-rig.js';

const STUBS = `ssh() { bash -c "$2"; }; sudo() { "$@"; }; systemctl() { :; }; kontikictl() { echo "$*"; }
export -f sudo systemctl; members=(m1=one m2=two m3=three)`;

it.skipIf(process.platform !== 'linux')('a restore keeps old data, and leaves the start to cluster deploy', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'kontiki-unit-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const sh = (script: string): string => spawnSync('bash', ['-c', script], { cwd, encoding: 'utf8' }).stdout;
  // The restored directory has not arrived at m2, and m3 is a new machine.
  sh('for each in m1.data m1.new m2.data m3.new; do mkdir $each && echo $each > $each/db; done');

  const block = new Runbook('docs/guides/back-up-and-restore.md#replace-the-data').block('mv ');
  // guide-checks.ts checks that it starts no member while one lacks the restored data.
  const output = sh(`${STUBS}; token=new\n${block.replaceAll('/var/lib/kontiki', cwd)}`);
  expect(output).toBe('cluster deploy --start m1,m2,m3\nget greeting\n');
  expect(sh('cat m?.data/db')).toBe('m1.new\nm2.data\nm3.new\n');
  expect(sh('cat m1.data.~1~/db')).toBe('m1.data\n');
});
