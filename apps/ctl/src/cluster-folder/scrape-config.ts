/*
 * The configuration for Prometheus in a cluster folder, which follows the members and the backup's settings.
 */
import { existsSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { replaceFile } from '../files/durable-files.js';
import { readEditedFile } from '../files/edited-file.js';
import { hostOf, type MemberUrls, portOf } from '../formats/member-address.js';
import { DEFAULT_BACKUP_METRICS, DEPLOY_FILE, SCRAPE_FILE } from './names.js';

const HEADING = '# Written by kontikictl, which updates this file until you delete this line.';
const OWN_PART = '# Make your changes below this line, where kontikictl keeps them.';
const DEFAULT_OWN_PART = `
global:
  scrape_interval: 5s
  evaluation_interval: 5s

rule_files: [rules.yml, backup-rules.yml]
`;

/** It keeps the operator's part of the file, and leaves a file alone that the operator has written. */
export async function writeScrapeConfig(path: string, members: readonly MemberUrls[]): Promise<void> {
  const file = join(path, SCRAPE_FILE);
  const before = existsSync(file) ? await readEditedFile(file) : HEADING;
  const start = before.indexOf(OWN_PART);
  const ownPart = start < 0 ? DEFAULT_OWN_PART : before.slice(start + OWN_PART.length);
  const name = basename(resolve(path));
  const targets = (addresses: readonly string[]): string =>
    `static_configs:
      - targets: ${JSON.stringify(addresses.toSorted())}
        labels: { cluster: ${JSON.stringify(name === 'cluster' ? 'main' : name)} }`;
  const text = `${HEADING}
# It needs the rule files and the subfolder of \`kontikictl cert issue scraper --no-login\` in its directory.
scrape_configs:
  - job_name: kontiki
    scheme: https
    tls_config: { ca_file: scraper/ca.crt, cert_file: scraper/client.crt, key_file: scraper/client.key }
    ${targets(members.map(({ clientUrl }) => addressOf(hostOf(clientUrl), portOf(clientUrl))))}
  - job_name: kontiki-backup
    ${targets(await backupAddresses(path, members))}

${OWN_PART}${ownPart}`;
  if (before.includes(HEADING) && before !== text) await replaceFile(file, text);
}

async function backupAddresses(path: string, members: readonly MemberUrls[]): Promise<readonly string[]> {
  // Commands that only open a folder do not wait for the YAML parser.
  const { parseSettings, unquoted } = await import('./settings-text.js');
  // The file is optional, and a deployment reports its errors.
  const settings = await readEditedFile(join(path, DEPLOY_FILE))
    .then(parseSettings)
    .catch(() => undefined);
  const machine = unquoted(settings?.get('backup-machine') ?? '').replace(/^.*@|[[\]]/g, '');
  const [, host, port] =
    /^\[?(.*?)\]?:(\d+)$/.exec(unquoted(settings?.get('backup-metrics') ?? DEFAULT_BACKUP_METRICS)) ?? [];
  if (machine === '' || host === undefined) return [];
  const member = members.find((each) => each.name === machine);
  const ofMachine = member === undefined ? machine : hostOf(member.clientUrl);
  return [addressOf(['', '0.0.0.0', '::'].includes(host) ? ofMachine : host, Number(port))];
}

function addressOf(host: string, port: number): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}
