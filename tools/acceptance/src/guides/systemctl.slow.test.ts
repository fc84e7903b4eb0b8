import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

it.skipIf(process.platform !== 'linux')('the substitute for systemd ends a service that is not ready in time', () => {
  const machine = mkdtempSync(join(tmpdir(), 'kontiki-systemctl-'));
  onTestFinished(() => rmSync(machine, { recursive: true }));
  for (const folder of ['units', 'var/log']) mkdirSync(join(machine, folder), { recursive: true });
  const unit = `Type=notify\nWorkingDirectory=.\nExecStart=sleep 30\nTimeoutStartSec=1\n`;
  writeFileSync(join(machine, 'units/slow.service'), unit);
  const program = readFileSync(new URL('machine-programs/systemctl.sh', import.meta.url), 'utf8');
  // The listener for notifications would outlive the program.
  const script = `set -e; trap 'kill $(jobs -p)' EXIT; fail() { echo "$*" >&2; exit 1; }\n${program}`;
  const env = { PATH: process.env.PATH, MACHINE: machine };
  const { stderr } = spawnSync('bash', ['-c', script, 'systemctl', 'start', 'slow'], { env, encoding: 'utf8' });
  expect(stderr).toContain('start operation timed out');
});
