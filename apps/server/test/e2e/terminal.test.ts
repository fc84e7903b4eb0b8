import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts, repositoryRoot } from '@kontiki-tools/harness';
import { expect, it } from 'vitest';

/** util-linux: runs a command on a terminal of its own. */
const hasScript = spawnSync('script', ['--version']).status === 0;
if (!hasScript) console.warn('skipped: the program script of util-linux is not installed');

/** Runs the server under a name on a terminal, with Ctrl-C after the text `last`. @returns what it prints */
async function onTerminal(name: string, last: string, ...flags: string[]): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'kontiki-terminal-'));
  symlinkSync(join(repositoryRoot, 'bin/kontikid'), join(folder, name));
  const command = ['exec', process.execPath, name, ...flags];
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

async function memberFlags(): Promise<readonly string[]> {
  const [client, peer] = (await freePorts(2)).map((port) => `http://127.0.0.1:${port}`);
  return [`--listen-client-urls=${client}`, `--advertise-client-urls=${client}`, `--listen-peer-urls=${peer}`];
}

it.skipIf(!hasScript)('a terminal gets readable lines, the address and commands to try', async () => {
  const output = await onTerminal('kontikid', '/readyz', ...(await memberFlags()));
  expect(output).toMatch(/^\d\d:\d\d:\d\d {2}ready to serve client requests\r$/m);
  expect(output).toMatch(/is ready at http:\/\/127\.0\.0\.1:\d+\./);
  expect(output).toMatch(/kontikictl --endpoints=\S+ put greeting hello/);
});

it.skipIf(!hasScript)('--log-format=json has its meaning on a terminal, too', async () => {
  const output = await onTerminal('kontikid', 'serving peer traffic', '--log-format=json', ...(await memberFlags()));
  expect(output).toMatch(/^\{"level":"info","ts":".*"msg":"ready to serve client requests"/m);
  expect(output).not.toContain('is ready at');
});

it.skipIf(!hasScript)('under the name etcd, a member and a proxy log JSON on a terminal', async () => {
  const member = await onTerminal('etcd', 'saved snapshot', '--snapshot-count=1', ...(await memberFlags()));
  expect(member).toMatch(/^\{"level":"info",.*"msg":"saved snapshot to disk","snapshot-index":\d+\}/m);
  const [own, upstream] = await freePorts(2);
  const flags = [`--listen-addr=127.0.0.1:${own}`, `--endpoints=127.0.0.1:${upstream}`];
  const proxy = await onTerminal('etcd', 'started gRPC proxy', 'grpc-proxy', 'start', ...flags);
  expect(proxy).toMatch(/^\{"level":"info",.*"msg":"started gRPC proxy"/m);
});
