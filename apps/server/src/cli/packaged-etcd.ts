import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { ServerOptions } from '../config/options.js';
import type { Environment } from '../config/parse.js';
import { isMissing } from '../storage/file-loss.js';

const DEFAULT_CLIENT_PORT = 2379;

/**
 * Checks that the first start of kontikid.service does not give the clients of Debian's etcd an empty cluster. That
 * package sets the data directory in its unit, so a copy of its settings has etcd's addresses but not its data.
 *
 * @param env  that the options were read from
 * @returns the problem, with its remedies
 */
export function checkPackagedEtcd({ clustering, listening }: ServerOptions, env: Environment): string | undefined {
  // systemd sets it to /var/lib/kontiki.
  const state = env['STATE_DIRECTORY'] ?? '';
  const isUnitDefault = basename(state) === 'kontiki' && env['ETCD_DATA_DIR'] === state && !env['KONTIKI_DATA_DIR'];
  if (!isUnitDefault || clustering.initialClusterState === 'existing') return undefined;
  const etcdHome = join(state, '..', 'etcd');
  if (!mayHaveFiles(etcdHome) || hasRunIn(state)) return undefined;
  const etcdSettings = join(state, '..', '..', '..', 'etc', 'default', 'etcd');
  if (!listening.clientUrls.some((url) => !('port' in url) || mayUsePort(etcdSettings, url.port))) return undefined;
  return (
    `refusing to start an empty cluster in the place of etcd: ${state} has no data, and ${etcdHome} may have ` +
    "etcd's. Nothing was changed. To move the data, follow docs/coming-from/debian.md. To start without it, add " +
    `KONTIKI_DATA_DIR=${state} to /etc/default/kontikid`
  );
}

/** Data that was set aside for a rebuild counts too. The empty directories and locks of a failed start do not. */
function hasRunIn(directory: string): boolean {
  const names = existsSync(directory) ? readdirSync(directory) : [];
  return names.some((name) => /^member(?:$|\.removed-)/.test(name) && mayHaveFiles(join(directory, name)));
}

/** Also true if the directory is unreadable, as etcd's is for other users. */
function mayHaveFiles(directory: string): boolean {
  try {
    return readdirSync(directory, { withFileTypes: true }).some((entry) =>
      entry.isDirectory() ? mayHaveFiles(join(directory, entry.name)) : !entry.name.startsWith('LOCK'),
    );
  } catch (error) {
    return !isMissing(error);
  }
}

/** A member on other ports runs next to etcd, and gets none of its clients. */
function mayUsePort(settingsFile: string, port: number): boolean {
  try {
    return port === DEFAULT_CLIENT_PORT || new RegExp(`:${port}\\b`).test(readFileSync(settingsFile, 'utf8'));
  } catch (error) {
    return !isMissing(error);
  }
}
