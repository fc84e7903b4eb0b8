import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, statfsSync, statSync } from 'node:fs';
import { cpus, release, tmpdir, totalmem } from 'node:os';
import { join } from 'node:path';
import { findEtcd, findEtcdctl, findKontiki, repositoryRoot } from '@kontiki-tools/harness';
import { h2loadVersion } from './h2load/h2load.js';

/** The exit code if something is not installed or not built. */
export const EXIT_MISSING = 2;

/** The machine and versions of a measurement. */
export interface Machine {
  readonly cpu: string;
  readonly cores: number;
  readonly memoryBytes: number;
  readonly kernel: string;
  /** The version that Kontiki ran on. */
  readonly node: string;
  /** The file system of the servers' directories. */
  readonly fileSystem: string;
  readonly h2load: string;
  readonly etcd: string;
  /** The commit, and whether files differ from it; for another build only that it is one. */
  readonly kontiki: string;
}

/** Whether the figures belong to a commit. */
export function isOfCommit({ kontiki }: Machine): boolean {
  return /^[\da-f]+$/.test(kontiki);
}

export function describeMachine(node: string, etcd?: string): Machine {
  return {
    cpu: cpus()[0]?.model ?? 'unknown',
    cores: cpus().length,
    memoryBytes: totalmem(),
    kernel: release(),
    node,
    fileSystem: fileSystemOf(tmpdir()),
    h2load: h2loadVersion() ?? 'missing',
    etcd: etcdVersion(etcd),
    kontiki: process.env['KONTIKI_SERVER'] ? 'of another build (KONTIKI_SERVER)' : commit(),
  };
}

/** What is required and missing on this machine, as text; empty if nothing is missing. */
export function missing(kinds: readonly string[], etcd?: string): string[] {
  const lacks = missingServers(kinds, etcd);
  if (h2loadVersion() === undefined) lacks.push('h2load: apt install nghttp2-client');
  if (findEtcdctl(etcd) === undefined) lacks.push('etcdctl, beside etcd: it saves the snapshots of every server');
  return lacks;
}

/** The part of `missing` that is required to run the servers. */
export function missingServers(kinds: readonly string[], etcd?: string): string[] {
  const lacks: string[] = [];
  if (process.platform !== 'linux') lacks.push('Linux: CPU and memory of the servers are read from /proc');
  if (kinds.includes('etcd') && findEtcd(etcd) === undefined) {
    lacks.push('etcd: run tools/setup/install-etcd.sh, or say where one is with --etcd PATH or KONTIKI_ETCD');
  }
  if (kinds.includes('kontiki') && findKontiki() === undefined) lacks.push('the built server: run npm run build');
  return lacks;
}

/** A folder for files that must not affect the measured disk: in memory, if the system has such a file system. */
export function openScratch(): string {
  const memory = '/dev/shm';
  const scratch = mkdtempSync(join(isFolder(memory) ? memory : tmpdir(), 'kontiki-bench-'));
  process.once('exit', () => rmSync(scratch, { recursive: true, force: true }));
  return scratch;
}

/** The file system type of a path, with a warning if it never writes to a disk. */
function fileSystemOf(path: string): string {
  const mounts = readFileSync('/proc/mounts', 'utf8')
    .split('\n')
    .map((line) => line.split(' '))
    .filter(
      ([, point]) => point !== undefined && (path === point || path.startsWith(point === '/' ? '/' : `${point}/`)),
    )
    .sort(([, a], [, b]) => b!.length - a!.length);
  const [device, , type] = mounts[0] ?? [];
  const gigabytes = Math.round((statfsSync(path).blocks * statfsSync(path).bsize) / 1e9);
  return `${type ?? 'unknown'} on ${device ?? 'unknown'}, ${gigabytes} GB${type === 'tmpfs' ? ' (memory: fsync costs nothing)' : ''}`;
}

function etcdVersion(given?: string): string {
  const etcd = findEtcd(given);
  if (etcd === undefined) return 'none';
  const { stdout } = spawnSync(etcd, ['--version'], { encoding: 'utf8' });
  return /etcd Version: (.+)/.exec(stdout)?.[1] ?? 'unknown';
}

function commit(): string {
  const git = (...args: string[]): string =>
    spawnSync('git', args, { cwd: repositoryRoot, encoding: 'utf8' }).stdout?.trim() ?? '';
  const head = git('rev-parse', '--short', 'HEAD');
  if (head === '') return 'no commit';
  const changed = git('status', '--porcelain', '--', 'packages', 'apps', 'tools') !== '';
  return changed ? `${head} and changes` : head;
}

function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory();
  } catch {
    return false;
  }
}
