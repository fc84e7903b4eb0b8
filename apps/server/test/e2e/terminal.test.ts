import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts, repositoryRoot } from '@kontiki-tools/harness';
import { expect, it } from 'vitest';

/** util-linux: runs a command on a terminal of its own. */
const hasScript = spawnSync('script', ['--version']).status === 0;
if (!hasScript) console.warn('skipped: the program script of util-linux is not installed');

/** Runs the server on a terminal, with Ctrl-C after the text `last`. @returns what it prints */
async function onTerminal(last: string, ...flags: string[]): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'kontiki-terminal-'));
  const [client, peer] = await freePorts(2);
  const urls = [
    `--listen-client-urls=http://127.0.0.1:${client}`,
    `--advertise-client-urls=http://127.0.0.1:${client}`,
  ];
  const command = [
    ...['exec', process.execPath, join(repositoryRoot, 'bin/kontikid'), '--data-dir=data'],
    ...[...urls, `--listen-peer-urls=http://127.0.0.1:${peer}`, ...flags],
  ];
  const child = spawn('script', ['--quiet', '--flush', '--command', command.join(' '), 'typescript'], {
    cwd: folder,
    stdio: ['pipe', 'pipe', 'ignore'],
  });
  let output = '';
  await new Promise<void>((resolve) => {
    child.stdout.on('data', (chunk: Buffer) => {
      const isReady = output.includes(last);
      output += chunk.toString();
      if (!isReady && output.includes(last)) child.stdin.write('\x03');
    });
    child.once('close', () => resolve());
  });
  rmSync(folder, { recursive: true, force: true });
  return output;
}

it.skipIf(!hasScript)('a terminal gets readable lines, the address and commands to try', async () => {
  const output = await onTerminal('/readyz');
  expect(output).toMatch(/^\d\d:\d\d:\d\d {2}ready to serve client requests\r$/m);
  expect(output).toMatch(/is ready at http:\/\/127\.0\.0\.1:\d+\./);
  expect(output).toMatch(/kontikictl --endpoints=\S+ put greeting hello/);
});

it.skipIf(!hasScript)('--log-format=json has its meaning on a terminal, too', async () => {
  const output = await onTerminal('serving peer traffic', '--log-format=json');
  expect(output).toMatch(/^\{"level":"info","ts":".*"msg":"ready to serve client requests"/m);
  expect(output).not.toContain('is ready at');
});
