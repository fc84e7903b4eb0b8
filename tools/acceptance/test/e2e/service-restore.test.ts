/** The step of a restore that replaces a member's data. guides.test.ts runs the whole procedure. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Runbook } from './alert-rig.js';

const STUBS = 'on() { sh -c "$2"; }; stop() { :; }; start() { echo "$1"; }; retry() { :; }; kontikictl() { :; }';

it.skipIf(process.platform !== 'linux')('a restore keeps old data, and starts no member without restored data', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'kontiki-unit-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const sh = (script: string): string => spawnSync('bash', ['-c', script], { cwd, encoding: 'utf8' }).stdout;
  // The restored directory has not arrived at m2, and m3 is a new machine.
  sh('for each in m1.data m1.new m2.data m3.new; do mkdir $each && echo $each > $each/db; done');

  const block = new Runbook('docs/guides/back-up-and-restore.md#replace-the-data').block('mv ');
  expect(sh(`${STUBS}; token=new\n${block}`)).toBe('m1\nm3\n');
  expect(sh('cat m?.data/db')).toBe('m1.new\nm2.data\nm3.new\n');
  expect(sh('cat m1.data.~1~/db')).toBe('m1.data\n');
});
