import type { Run } from '../../command-line/command.js';
import { showHint } from '../../session/explain.js';

/** The release of etcdctl whose commands these are. Scripts read the lines. */
const ETCDCTL_VERSION = '3.7.5';

/** The version of the package and a hash of its sources, which the build defines. */
declare const KONTIKICTL_BUILD: { readonly version: string; readonly id: string } | undefined;

export const version: Run = async ({ host }) => {
  const api = ETCDCTL_VERSION.split('.').slice(0, 2).join('.');
  const tool = host.name === 'etcdutl' ? 'etcdutl' : 'etcdctl';
  host.stdout.write(`${tool} version: ${ETCDCTL_VERSION}\nAPI version: ${api}\n`);
  const build = typeof KONTIKICTL_BUILD === 'undefined' ? { version: 'unbuilt', id: 'unbuilt' } : KONTIKICTL_BUILD;
  // The output of the command `version` is exactly etcdctl's.
  if (host.words[0] === '--version')
    host.stdout.write(`Kontiki Version: ${build.version}\nKontiki Build: ${build.id}\n`);
  else showHint(host, `this is Kontiki ${build.version}, which replaces that version of ${tool}; see "%s --version"`);
};
