import { spawnSync } from 'node:child_process';

/** Defaults that the help text describes instead of naming them, and `--initial-cluster`, which follows from other flags. */
const DESCRIBED: Readonly<Record<string, string>> = {
  'data-dir': '',
  'max-concurrent-streams': '4294967295',
  'backend-batch-interval': '0s',
  'initial-cluster': '',
};

/** What a real etcd prints for `--help`. */
export function helpOf(etcd: string, ...command: readonly string[]): string {
  const { stdout, stderr } = spawnSync(etcd, [...command, '--help'], { encoding: 'utf8' });
  return stdout + stderr;
}

/** Every flag in the help text with its default; `undefined` if the text has none. */
export function defaultsOfEtcd(etcd: string): readonly (readonly [name: string, defaultValue: string | undefined])[] {
  const help = helpOf(etcd);
  const body = help.slice(help.indexOf('\nMember:'));
  return [...body.matchAll(/^ {2}--([a-z0-9-]+)(?: (?:'(.*)'|(\S+)))?$/gm)].map(([, name = '', quoted, plain]) => [
    name,
    DESCRIBED[name] ?? quoted ?? plain,
  ]);
}
