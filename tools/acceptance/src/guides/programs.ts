import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';
import { findEtcd, findEtcdctl, findKontiki, findKubernetes, repositoryRoot } from '@kontiki-tools/harness';

/** The commands that start the programs of guides; undefined for a program that is missing. */
export type Programs = ReadonlyMap<string, readonly string[] | undefined>;

/** Finds the programs that guides may use besides the standard ones of a Unix system. */
export function findPrograms(): Programs {
  const etcd = findEtcd();
  const etcdctl = findEtcdctl(etcd);
  const kubernetes = findKubernetes();
  const commands: Record<string, readonly (string | undefined)[]> = {
    kontikid: [process.execPath, findKontiki()],
    kontikictl: [process.execPath, join(repositoryRoot, 'apps', 'ctl', 'dist', 'main.js')],
    etcd: [etcd],
    etcdctl: [etcdctl],
    etcdutl: [etcdctl && join(etcdctl, '..', 'etcdutl')],
    age: [findOnPath('age')],
    'age-keygen': [findOnPath('age-keygen')],
    curl: [findOnPath('curl')],
    kubectl: [kubernetes && join(kubernetes, 'kubectl')],
    'kube-apiserver': [kubernetes && join(kubernetes, 'kube-apiserver')],
    openssl: [findOnPath('openssl')],
    prometheus: [findOnPath('prometheus')],
    promtool: [findOnPath('promtool')],
  };
  return new Map(Object.entries(commands).map(([name, command]) => [name, isComplete(command) ? command : undefined]));
}

/** The names of missing programs that the commands use. */
export function missingPrograms(commands: string, programs: Programs): readonly string[] {
  const missing = [...programs].filter(([, command]) => command === undefined).map(([name]) => name);
  return missing.filter((name) => new RegExp(`(?<![\\w./-])${name}(?![\\w./-])`).test(commands));
}

/** Finds a program that `tools/setup/install-programs.sh` installed, or one on PATH. */
function findOnPath(name: string): string | undefined {
  const installed = join(repositoryRoot, '.setup', 'programs', 'usr', 'bin');
  const folders = [installed, ...(process.env['PATH'] ?? '').split(delimiter)].filter((folder) => folder !== '');
  return folders.map((folder) => join(folder, name)).find(isReadable);
}

function isComplete(command: readonly (string | undefined)[]): command is readonly string[] {
  return command.every((part) => part !== undefined && isReadable(part));
}

function isReadable(path: string): boolean {
  try {
    accessSync(path, constants.R_OK);
    return true;
  } catch {
    return false;
  }
}
