import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  linkSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { until } from '@kontiki-tools/harness';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { lockBySocket } from '../src/adapters/node-directory-lock.js';
import { lockByPipe } from '../src/adapters/node-pipe-lock.js';
import { type DirectoryLock, DirectoryLockedError } from '../src/index.js';
import { findLockHolder, lockWithoutSocket, nodeFileSystem } from '../src/node.js';

const isWindows = process.platform === 'win32';

let directory: string;
const children: ChildProcess[] = [];

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'kontiki-lock-'));
});
afterEach(async () => {
  vi.unstubAllEnvs();
  for (const child of children.splice(0)) {
    if (child.exitCode !== null || child.signalCode !== null) continue;
    child.kill('SIGKILL');
    await once(child, 'exit');
  }
  rmSync(directory, { recursive: true });
});

function run(script: string, ...args: string[]): ChildProcess {
  const path = fileURLToPath(new URL(`fixtures/${script}`, import.meta.url));
  const child = spawn(process.execPath, ['--conditions=@kontiki/source', '--import=tsx', path, directory, ...args], {
    cwd: fileURLToPath(new URL('..', import.meta.url)),
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  children.push(child);
  return child;
}

/** Another process that tries to lock the directory, and its output. */
async function holder(...args: string[]): Promise<{ child: ChildProcess; said: string }> {
  const child = run('lock-holder.ts', ...args);
  const [said] = await once(child.stdout!, 'data');
  return { child, said: String(said).trim() };
}

async function refusal(promise: Promise<unknown>): Promise<DirectoryLockedError> {
  const error = await promise.then(
    () => undefined,
    (reason: unknown) => reason,
  );
  expect(error).toBeInstanceOf(DirectoryLockedError);
  return error as DirectoryLockedError;
}

describe('lock', () => {
  it('rejects a second owner in the same process until the first releases it', async () => {
    const first = await nodeFileSystem.lock(directory);
    const { message, holder, isOwn, ownLock } = await refusal(nodeFileSystem.lock(directory));
    expect(isOwn).toBe(true);
    expect(ownLock).toBe(first);
    expect(holder).toBe(`process ${process.pid}`);
    expect(message).toContain(directory);
    await first.release();
    const second = await nodeFileSystem.lock(directory);
    await first.release();
    await refusal(nodeFileSystem.lock(directory));
    await second.release();
  });

  it('works in a folder whose path is too long for a socket, also without /proc', async () => {
    const deep = join(directory, 'a'.repeat(60), 'b'.repeat(60));
    mkdirSync(deep, { recursive: true });
    const lock = await lockBySocket(deep, 'darwin');
    await refusal(lockBySocket(deep, 'darwin'));
    await refusal(lockBySocket(deep, 'linux'));
    await lock.release();
    await (await lockBySocket(deep, 'darwin')).release();
  });

  it.skipIf(isWindows)('is a pipe named after the folder where there are no sockets', async () => {
    const names: string[] = [];
    const lock = (folder: string): Promise<DirectoryLock> =>
      lockByPipe(folder, (id) => {
        names.push(id);
        return join(directory, id);
      });
    const data = join(directory, 'data');
    mkdirSync(data);
    symlinkSync(data, join(directory, 'link'));
    const first = await lock(data);
    expect((await refusal(lock(join(directory, 'link')))).holder).toBe(`process ${process.pid}`);
    await first.release();
    await (await lock(data)).release();
    expect(new Set(names).size).toBe(1);
  });

  it('has one owner among concurrent claimants, and no file is left at the end', async () => {
    for (let round = 0; round < 5; round++) {
      const outcomes = await Promise.allSettled(Array.from({ length: 20 }, () => nodeFileSystem.lock(directory)));
      const owners = outcomes.filter((outcome) => outcome.status === 'fulfilled');
      expect(owners).toHaveLength(1);
      for (const outcome of outcomes) {
        if (outcome.status === 'rejected') expect(outcome.reason).toBeInstanceOf(DirectoryLockedError);
      }
      await owners[0]!.value.release();
    }
    const quiet = await nodeFileSystem.lock(directory);
    expect(readdirSync(directory)).toEqual([expect.stringMatching(/^LOCK\.[0-9]+$/)]);
    await quiet.release();
    expect(readdirSync(directory)).toEqual([]);
  });

  it('leaves the lock of another folder that has taken the place of its own', async () => {
    const data = join(directory, 'data');
    mkdirSync(data);
    const first = await lockBySocket(data);
    renameSync(data, `${data}.old`);
    mkdirSync(data);
    const second = await lockBySocket(data);
    await first.release();
    await refusal(lockBySocket(data));
    await second.release();
  });

  it('has a holder that is found without a change of the folder', async () => {
    const { child } = await holder();
    // A holder that does not answer within a second has no name.
    await expect.poll(() => findLockHolder(directory)).toBe(`process ${child.pid}`);
    child.kill('SIGKILL');
    await once(child, 'exit');
    expect(await findLockHolder(directory)).toBeUndefined();
    expect(readdirSync(directory)).toEqual(['LOCK.1']);
  });

  it('fails while another process holds it, and succeeds as soon as that is killed', async () => {
    const { child, said } = await holder();
    expect(said).toBe('held');
    // A holder that does not answer within a second has no name. Each attempt must be refused all the same.
    const named = await until(async () => {
      const error = await refusal(nodeFileSystem.lock(directory));
      return error.holder !== 'another process' && error;
    });
    expect(named).toMatchObject({ holder: `process ${child.pid}`, isOwn: false });
    child.kill('SIGKILL');
    await once(child, 'exit');
    const lock = await nodeFileSystem.lock(directory);
    const answer = await until(async () => {
      const other = await holder();
      return other.said !== 'refused: another process' && other.said;
    });
    expect(answer).toBe(`refused: process ${process.pid}`);
    await lock.release();
  });

  it.skipIf(isWindows)('is kept by a suspended process, which cannot identify itself', async () => {
    const { child } = await holder();
    child.kill('SIGSTOP');
    expect((await refusal(nodeFileSystem.lock(directory))).holder).toBe('another process');
    child.kill('SIGCONT');
  });

  it('does not keep the process running', async () => {
    const { child, said } = await holder();
    expect(said).toBe('held');
    child.stdin!.end();
    expect(await once(child, 'exit')).toEqual([0, null]);
  });

  it('treats other files, and sockets without a listener, as stale', async () => {
    writeFileSync(join(directory, 'LOCK.1'), '4711');
    writeFileSync(join(directory, 'LOCK.0123456789ab.new'), '');
    const lock = await nodeFileSystem.lock(directory);
    expect(readdirSync(directory)).toEqual(['LOCK.2']);
    await lock.release();
    const unlucky = createServer().listen(join(directory, 'LOCK.3'));
    await once(unlucky, 'listening');
    expect((await refusal(nodeFileSystem.lock(directory))).holder).toBe('another process');
    unlucky.close();
  });

  it('works if the path is longer than the limit for socket addresses', async () => {
    const deep = join(directory, 'x'.repeat(200), 'y'.repeat(200));
    mkdirSync(deep, { recursive: true });
    const lock = await nodeFileSystem.lock(deep);
    expect((await refusal(nodeFileSystem.lock(deep))).holder).toBe(`process ${process.pid}`);
    await lock.release();
    await (await nodeFileSystem.lock(deep)).release();
  });

  it.skipIf(isWindows)('is the same for all paths of a directory', async () => {
    const alias = join(directory, 'alias');
    const real = join(directory, 'real');
    mkdirSync(real);
    symlinkSync(real, alias);
    const lock = await nodeFileSystem.lock(real);
    await refusal(nodeFileSystem.lock(alias));
    await lock.release();
  });

  it("reports the disk's error if the directory does not exist", async () => {
    await expect(nodeFileSystem.lock(join(directory, 'nowhere'))).rejects.toMatchObject({ code: 'ENOENT' });
  });

  // The fixture reads the running processes from /proc.
  it.runIf(process.platform === 'linux')('never has two owners among processes that race, let go and die', async () => {
    const racers = [
      run('lock-racer.ts', '20', 'exit'),
      run('lock-racer.ts', '5', 'die'),
      run('lock-racer.ts', '10', 'die'),
    ];
    const said = racers.map(async (child) => {
      let text = '';
      child.stdout!.on('data', (chunk) => (text += chunk));
      const [code, signal] = await once(child, 'close');
      return [text.trim(), code ?? signal];
    });
    expect(await Promise.all(said)).toEqual([
      ['together 0', 0],
      ['together 0', 'SIGKILL'],
      ['together 0', 'SIGKILL'],
    ]);
    await (await nodeFileSystem.lock(directory)).release();
  });
});

describe.runIf(process.platform === 'linux')('a lock without a socket', () => {
  const kill = (child: ChildProcess) => child.kill('SIGKILL') && once(child, 'exit');

  it('excludes both kinds, also while its process is suspended, and ends with that', async () => {
    const { child } = await holder('flock');
    expect(readdirSync(directory)).toEqual([expect.stringMatching(/\.flock$/)]);
    child.kill('SIGSTOP');
    for (const lock of [lockWithoutSocket, nodeFileSystem.lock]) {
      expect((await refusal(lock(directory))).holder).toBe(`process ${child.pid}`);
    }
    expect(await findLockHolder(directory)).toBe(`process ${child.pid}`);
    await kill(child);
    expect(await findLockHolder(directory)).toBeUndefined();
    await (await lockWithoutSocket(directory)).release();
    expect(readdirSync(directory)).toEqual([]);
  });

  it('holds in a copy of hard links, and without its file', async () => {
    const { child } = await holder('flock');
    const [mark] = readdirSync(directory);
    const copy = join(directory, 'copy');
    mkdirSync(copy);
    linkSync(join(directory, mark!), join(copy, mark!));
    expect((await refusal(lockWithoutSocket(copy))).holder).toBe(`process ${child.pid}, through hard links`);
    rmSync(join(directory, mark!));
    await refusal(lockWithoutSocket(directory));
    expect(await findLockHolder(directory)).toBe('another process');
  });

  it('is excluded by a socket, and by itself', async () => {
    for (const lock of [nodeFileSystem.lock, lockWithoutSocket]) {
      const first = await lock(directory);
      expect((await refusal(lockWithoutSocket(directory))).ownLock).toBe(first);
      await first.release();
    }
  });

  it('is a socket without the program, which then names the remedy for a killed owner and ignores a copy', async () => {
    await kill((await holder('flock')).child);
    const [mark] = readdirSync(directory);
    const copy = join(directory, 'copy');
    cpSync(join(directory, mark!), join(copy, mark!));
    vi.stubEnv('PATH', copy);
    expect((await refusal(lockWithoutSocket(directory))).message).toContain(`remove ${join(directory, mark!)}`);
    const lock = await lockWithoutSocket(copy);
    expect(readdirSync(copy)).toEqual(['LOCK.1']);
    await lock.release();
  });

  it('has one owner at a time among processes of both kinds, some of which are killed', async () => {
    const racers = [['die', 'flock'], ['exit', 'flock'], ['exit', 'flock'], ['die']].map((args) =>
      run('lock-racer.ts', '10', ...args),
    );
    const said = await Promise.all(racers.map(async ({ stdout }) => String((await once(stdout!, 'data'))[0])));
    expect(said).toEqual(racers.map(() => 'together 0\n'));
  });
});
