/** Runs tools/setup/setup.mjs with the real pnpm, in a small workspace that needs no registry. */
import { type SpawnSyncReturns, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { readManifest, root } from '../src/workspace.mjs';

const { packageManager } = readManifest(root);
const LINK = 'apps/server/node_modules/@kontiki/std';
/** With `FAIL` set to its name, a program fails halfway. */
const PROGRAMS = {
  npm: `[ ! -e .setup/node_modules/pnpm ] || exit 0
    mkdir -p .setup/node_modules/pnpm && cd .setup/node_modules/pnpm
    echo '{ "version": "${packageManager.split('@')[1]}" }' > package.json
    [ "$FAIL" != npm ] && touch complete`,
  pnpm: `[ -e .setup/node_modules/pnpm/complete ] || exit
    [ "$FAIL" != pnpm ] || { rm ${LINK}; exit 1; }
    exec "$PNPM" "$@" --offline`,
  turbo: '[ "$FAIL" != turbo ] || { echo cannot build >&2; exit 1; }',
  vitest: 'echo tested',
};
/** With `SLOW` set to its name, a program runs until a signal arrives, and then needs time to exit. */
const SLOW = `if [ "$SLOW" = "\${0##*/}" ]; then
    trap 'sleep 0.5; rm running; exit 0' INT TERM
    touch running
    for try in $(seq 100); do sleep 0.1; done
    exit 1
  fi`;
const MEMBER = `process.on('SIGTERM', () => { console.log('stopped'); process.exit(); });
  process.on('SIGHUP', () => {}).on('SIGUSR2', () => console.log('running'));
  console.log('ready', process.pid);
  setTimeout(() => {}, 60_000);`;

// The tests share the workspace, and run in order.
describe.skipIf(process.platform === 'win32')('the set-up', () => {
  let home: string;
  let cwd: string;
  let env: NodeJS.ProcessEnv;

  function write(path: string, content: string | object): void {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), typeof content === 'string' ? content : JSON.stringify(content), { mode: 0o755 });
  }

  function setUp(args: readonly string[], FAIL = ''): SpawnSyncReturns<string> {
    return spawnSync(process.execPath, ['tools/setup/setup.mjs', ...args], {
      cwd,
      env: { ...env, FAIL },
      encoding: 'utf8',
    });
  }

  function expectInstalls(): void {
    const { status, output } = setUp(['server']);
    expect(status, output.join('')).toBe(0);
    expect(existsSync(join(cwd, LINK))).toBe(true);
  }

  function moveTo(name: string): void {
    renameSync(cwd, join(home, name));
    cwd = join(home, name);
  }

  /** Starts a member as npm does, below a shell that passes on no signal. */
  async function startMember(): Promise<{ shell: number; member: number; nextLine: () => Promise<string> }> {
    const shell = spawn('sh', ['-c', 'node tools/setup/setup.mjs server bin/member.mjs; exit'], {
      cwd,
      env,
      detached: true,
    });
    const lines = createInterface({ input: shell.stdout })[Symbol.asyncIterator]();
    const nextLine = async (): Promise<string> => (await lines.next()).value!;
    const closed = once(shell, 'close');
    onTestFinished(async () => void (await closed));
    let line = '';
    while (!line.startsWith('ready')) line = await nextLine();
    return { shell: shell.pid!, member: Number(line.split(' ')[1]), nextLine };
  }

  beforeAll(() => {
    home = mkdtempSync(join(tmpdir(), 'kontiki-setup-'));
    cwd = join(home, 'kontiki-main (1) [a] #2 100% & 中文');
    const PNPM = join(root, '.setup/node_modules/.bin/pnpm');
    env = { HOME: home, PATH: `${home}/bin:${process.env['PATH']}`, PNPM, npm_lifecycle_event: 'start' };
    for (const [name, script] of Object.entries(PROGRAMS)) write(`../bin/${name}`, `#!/bin/sh\n${SLOW}\n${script}\n`);
    write('tools/setup/setup.mjs', readFileSync(join(root, 'tools/setup/setup.mjs'), 'utf8'));
    write('package.json', { packageManager });
    // Otherwise pnpm asks the registry about itself, for the lockfile.
    write('pnpm-workspace.yaml', { packages: ['apps/*', 'packages/*', 'tools/*'], pmOnFail: 'ignore' });
    write('apps/server/package.json', { name: 'kontiki', dependencies: { '@kontiki/std': 'workspace:*' } });
    write('packages/std/package.json', { name: '@kontiki/std', version: '1.0.0', bin: { tool: 'tool.js' } });
    write('packages/std/tool.js', '#!/usr/bin/env node\n');
    write('tools/build/package.json', { name: '@kontiki-tools/build' });
    write('examples/README.md', '');
    write('bin/member.mjs', MEMBER);
  });
  afterAll(() => rmSync(home, { recursive: true }));

  it('installs once, in a folder whose name looks like a pattern', () => {
    expectInstalls();
    expect(setUp(['server']).stdout).not.toContain('Installing');
  });

  it('names the characters that a tool cannot handle, and works after a move', () => {
    expect(setUp(['server', 'vitest'])).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('"#" and "%". Rename'),
    });
    moveTo('a:b');
    expect(setUp(['server'])).toMatchObject({ status: 1, stderr: expect.stringContaining('":". Rename') });
    moveTo('moved');
    expect(setUp(['server', 'vitest']).stdout).toContain('tested');
    expect(readFileSync(join(cwd, 'apps/server/node_modules/.bin/tool'), 'utf8')).not.toContain('kontiki-main');
  });

  it('recovers from a partial installation of pnpm', () => {
    rmSync(join(cwd, '.setup'), { recursive: true });
    expect(setUp(['server'], 'npm').status).toBe(1);
    expectInstalls();
    expect(existsSync(join(cwd, '.setup/node_modules/pnpm/complete'))).toBe(true);
  });

  it('recovers from a failed installation of further dependencies', () => {
    expect(setUp(['all'], 'pnpm').status).toBe(1);
    expectInstalls();
  });

  it.each([
    ['npm', 'SIGINT'],
    ['npm', 'SIGTERM'],
    ['pnpm', 'SIGINT'],
    ['turbo', 'SIGTERM'],
  ] as const)('exits only after %s at %s', async (program, signal) => {
    const running = join(cwd, 'running');
    const stamp = join(cwd, program === 'npm' ? '.setup' : '.', 'node_modules/.kontiki-installed');
    for (const file of [running, stamp]) rmSync(file, { force: true });
    const options = { cwd, env: { ...env, SLOW: program }, detached: true, stdio: 'ignore' } as const;
    const setup = spawn(process.execPath, ['tools/setup/setup.mjs', 'server'], options);
    const exited = once(setup, 'exit');
    while (!existsSync(running) && setup.exitCode === null) await sleep(20);
    // A terminal sends SIGINT to the whole process group.
    process.kill(signal === 'SIGINT' ? -setup.pid! : setup.pid!, signal);
    expect(await exited).toEqual([null, signal]);
    expect([existsSync(running), existsSync(stamp)]).toEqual([false, program === 'turbo']);
  });

  it('shows why a build has failed', () => {
    expect(setUp(['server'], 'turbo')).toMatchObject({ status: 1, stderr: 'cannot build\n' });
  });

  it('stops the member if SIGTERM ends only the shell of npm', async () => {
    const { shell, nextLine } = await startMember();
    process.kill(shell, 'SIGTERM');
    expect(await nextLine()).toBe('stopped');
  });

  it('keeps a member that ignores a hangup', async () => {
    const { shell, member, nextLine } = await startMember();
    process.kill(-shell, 'SIGHUP');
    await sleep(1500);
    process.kill(member, 'SIGUSR2');
    expect(await nextLine()).toBe('running');
    process.kill(member, 'SIGTERM');
  });
});
