import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { appendFileSync, copyFileSync, cpSync, existsSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { type Program, repositoryRoot } from '@kontiki-tools/harness';
import { PACKAGES, type PackageName } from './packages.js';
import { Tally } from './tally.js';

const MODULE = fileURLToPath(new URL('../../kubernetes', import.meta.url));
/** The file of Kubernetes' module that starts etcd for tests, and the file that replaces it. */
const REPLACED = 'pkg/storage/etcd3/testserver/test_server.go';
const REPLACEMENT = join(MODULE, 'testserver', 'server.go');

export interface RunOptions {
  readonly packages: readonly PackageName[];
  /** The server in which the tests store their objects. */
  readonly server: Program;
  /** Runs only tests whose name matches, as in `go test -run`. */
  readonly run?: string;
  readonly timeoutMinutes: number;
  /** Called for each failed test, with its output. */
  onFailure(name: string, output: string): void;
}

/** The reason why the tests cannot run on this machine; undefined if they can. */
export function missingGo(): string | undefined {
  const { status, error } = spawnSync('go', ['list', '-m', 'k8s.io/apiserver'], { cwd: MODULE, env: goEnvironment() });
  if (error !== undefined) return 'there is no Go';
  return status === 0 ? undefined : 'this Go is too old for the modules of Kubernetes';
}

/**
 * Runs the tests of Kubernetes' storage layer against a server. Go compiles them from the modules pinned in go.mod; in
 * a copy of one of these modules, below .setup, the file that starts etcd is replaced.
 */
export async function runGoTests(options: RunOptions): Promise<Tally> {
  const { Dir, Version } = download();
  const copy = join(repositoryRoot, '.setup', 'kubernetes', Version);
  if (!existsSync(join(copy, 'go.mod'))) {
    const half = `${copy}.${process.pid}`;
    cpSync(Dir, half, { recursive: true });
    // Go stores modules without write permission.
    execFileSync('chmod', ['-R', 'u+w', half]);
    rmSync(copy, { recursive: true, force: true });
    renameSync(half, copy);
  }
  copyFileSync(REPLACEMENT, join(copy, REPLACED));
  const scratch = mkdtempSync(join(tmpdir(), 'kontiki-kubernetes-'));
  try {
    // Go adds the dependencies of the tests to a copy of go.mod, so that the checkout is not changed.
    const modFile = join(scratch, 'go.mod');
    for (const name of ['go.mod', 'go.sum']) copyFileSync(join(MODULE, name), join(scratch, name));
    appendFileSync(modFile, `\nreplace k8s.io/apiserver => ${JSON.stringify(copy)}\n`);
    return await test(options, [`-modfile=${modFile}`, '-mod=mod', '-trimpath', '-gcflags=all=-dwarf=false']);
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

function download(): { readonly Dir: string; readonly Version: string } {
  const { stdout, stderr, status } = spawnSync('go', ['mod', 'download', '-json', 'k8s.io/apiserver'], {
    cwd: MODULE,
    env: goEnvironment(),
    encoding: 'utf8',
  });
  if (status !== 0) throw new Error(`go cannot fetch the modules of Kubernetes: ${stderr}${stdout}`);
  return JSON.parse(stdout) as { Dir: string; Version: string };
}

async function test({ packages, server, run, timeoutMinutes, onFailure }: RunOptions, flags: readonly string[]) {
  const child = spawn(
    'go',
    [
      ...['test', '-json', '-vet=off', '-count=1', `-timeout=${timeoutMinutes}m`, ...flags],
      ...(run === undefined ? [] : [`-run=${run}`]),
      ...packages.map((name) => PACKAGES[name]),
    ],
    {
      cwd: MODULE,
      env: { ...goEnvironment(), STORAGE_SERVER: server.command, STORAGE_SERVER_ARGS: server.leading.join('\n') },
      stdio: ['ignore', 'pipe', 'inherit'],
      // A process group, because tests that are aborted leave servers running.
      detached: true,
    },
  );
  const endGroup = (): void => {
    try {
      process.kill(-child.pid!, 'SIGKILL');
    } catch {
      // All processes have ended.
    }
  };
  process.once('exit', endGroup);
  const tally = new Tally(onFailure);
  const ended = new Promise<number | null>((resolve) => {
    child.once('error', () => resolve(null));
    child.once('close', resolve);
  });
  for await (const line of createInterface({ input: child.stdout })) tally.line(line);
  const code = await ended;
  endGroup();
  process.off('exit', endGroup);
  tally.end(code);
  return tally;
}

function goEnvironment(): NodeJS.ProcessEnv {
  return { ...process.env, GOTOOLCHAIN: 'local', CGO_ENABLED: '0' };
}
