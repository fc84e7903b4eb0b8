/*
 * Compares the files of a service on its machine with those of the folder.
 */
import { X509Certificate } from 'node:crypto';
import { posix } from 'node:path';
import { type Chain, isSameAuthority } from '../../certificates/chain.js';
import { differences } from './member-config.js';
import { BACKUP_VARIABLES, configOf, configPathOf, type Facts, hashOf, type Service } from './model.js';

/** Members and the backup read these again for each connection. */
const RELOADED = /^(?:ca\.crt|(?:member|client)\.(?:crt|key))$/;

/** The files that have to be copied. */
export function changedFiles({ files }: Service, { hashes }: Facts): Service['files'] {
  return new Map([...files].filter(([path, content]) => hashes.get(path) !== hashOf(content)));
}

/** The files that a copy would replace, although this folder is not known to have put them there. */
export function unknownFiles(service: Service, facts: Facts, deployments: readonly string[]): readonly string[] {
  const { record, hashes, texts } = facts;
  const isUpToDate = record === undefined || deployments.includes(record.deployment);
  const own = `${service.directory}/${service.role === 'member' ? 'member' : 'client'}.crt`;
  const renewed = [`${service.directory}/ca.crt`, own];
  const wasRenewed = hashOf(renewed.map((path) => texts.get(path)).join('')) === service.renewedHash;
  return [...changedFiles(service, facts).keys()].filter((path) => {
    if (!hashes.has(path)) return false;
    const config = path === configPathOf(service) ? texts.get(path) : undefined;
    if (config !== undefined && differences(config, configOf(service)).length === 0) return false;
    if (wasRenewed && renewed.includes(path)) return !isUpToDate;
    if (record !== undefined) return !(isUpToDate && record.files[path]?.includes(hashes.get(path)!));
    return config === undefined || differences(config, service.storedConfig!).length > 0;
  });
}

/** Whether a running service has to restart before it uses the folder's files. */
export function needsRestart(service: Service, facts: Facts): boolean {
  const { record, hashes, texts } = facts;
  const changed = [...changedFiles(service, facts).keys()];
  const wasEdited = (path: string): boolean =>
    record !== undefined && !record.files[path]?.includes(hashes.get(path) ?? '');
  // The backup keeps one connection open.
  if (service.role === 'backup') return changed.length > 0 || wasEdited(BACKUP_VARIABLES);
  const [configPath, caPath] = [configPathOf(service), `${service.directory}/ca.crt`];
  const [before, after] = [texts.get(configPath) ?? '', configOf(service)];
  // That setting has had its effect at the start.
  const settings = differences(before, after).filter(({ key }) => !key.startsWith('force-new-cluster'));
  const trusted = certificatesIn(service.files.get(caPath)?.toString());
  return (
    settings.length > 0 ||
    wasEdited(configPath) ||
    changed.some((path) => path !== configPath && !RELOADED.test(posix.basename(path))) ||
    // Connections of a removed CA would stay open.
    certificatesIn(texts.get(caPath)).some((ca) => !trusted.some((each) => isSameAuthority(ca, each)))
  );
}

/** The valid certificates of a PEM file. */
export function certificatesIn(text = ''): Chain {
  return (text.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? []).flatMap((block) => {
    try {
      return [new X509Certificate(block)];
    } catch {
      return [];
    }
  });
}
