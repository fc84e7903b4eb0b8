import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { repositoryRoot } from '@kontiki-tools/harness';

/** Accepts etcd's flags. Needs the path of Kine in `KONTIKI_KINE`. */
export const KINE_LAUNCHER: string = fileURLToPath(new URL('./kine.sh', import.meta.url));

/** `$KONTIKI_KINE`, else what `tools/setup/install-kine.sh` built; undefined if there is none. */
export function findKine(env: NodeJS.ProcessEnv = process.env): string | undefined {
  const path = env['KONTIKI_KINE'] || join(repositoryRoot, '.setup', 'kine', 'kine');
  return existsSync(path) ? path : undefined;
}

/** The pinned version, as `v1.2.3`. */
export function kineVersion(): string {
  const pins = readFileSync(join(repositoryRoot, 'tools', 'setup', 'kine', 'go.mod'), 'utf8');
  return /k3s-io\/kine (v\S+)/.exec(pins)?.[1] ?? 'unknown';
}
