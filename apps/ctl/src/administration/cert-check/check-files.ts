import { createPrivateKey } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { basename, dirname, isAbsolute, join } from 'node:path';
import {
  commonNameOf,
  type Purpose,
  privateKeyOf,
  readBytes,
  readCertificates,
  readFields,
  readPair,
  readPemFile,
} from '@kontiki/daemon/tls';
import { shellWord } from '@kontiki/diagnosis/shell';
import { type Chain, endOf, pathOf, titleOf } from '../../certificates/chain.js';
import { checkValidity, error, type Finding, type Remedies } from '../../certificates/diagnose.js';
import { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import { ADMIN } from '../../cluster-folder/names.js';
import { isExposed } from '../../files/file-access.js';
import { hostOf } from '../../formats/member-address.js';
import { checkDeliveries, checkReplacement } from './check-holders.js';
import type { Report } from './report.js';

/** As kubeadm, cfssl and `cluster init` name a CA. */
const CA_FILE = /(?:^|[-_.])ca\.(?:crt|pem)$/;

/** A certificate, and what it is needed for. */
export interface CertificateFile {
  readonly certFile: string;
  readonly keyFile: string | undefined;
  /** `undefined` if its issuers are not checked. */
  readonly caFile: string | undefined;
  readonly hosts: readonly string[];
  readonly usages: readonly Purpose[];
  readonly remedies?: Remedies;
}

/** What the flags say of the files of the arguments. */
export interface Given extends Omit<CertificateFile, 'certFile' | 'remedies'> {
  /** Tried after the CAs beside a certificate. */
  readonly defaultCaFile: string | undefined;
}

/** Checks a certificate, a directory of them, or the configuration file of a member. */
export async function checkPath(report: Report, path: string, given: Given): Promise<void> {
  await report.attempt(path, async () => {
    if (/\.(?:ya?ml|conf|json)$/.test(path)) return checkConfiguration(report, path);
    if (!(await stat(path).catch(() => undefined))?.isDirectory()) return checkLooseFile(report, path, given);
    const all = (await readdir(path, { recursive: true })).filter(isCertificateName).sort();
    // The folder of a cluster also keeps the CAs that were replaced.
    const names = ClusterFolder.exists(path) ? all.filter((name) => !/^ca[/\\]/.test(name)) : all;
    if (names.length === 0) throw new Error('there is no .crt or .pem file in it');
    for (const name of names) await checkPath(report, join(path, name), given);
    if (!ClusterFolder.exists(path)) return;
    await checkSecrets(report, path);
    const folder = await ClusterFolder.open(path);
    await checkDeliveries(report, folder);
    checkReplacement(report, folder);
  });
}

/** Checks the modes of the keys of the CAs and of root's password, in the folder of a cluster. */
export async function checkSecrets(report: Report, path: string): Promise<void> {
  const numbers = await readdir(join(path, 'ca')).catch(() => []);
  for (const file of [...numbers.map((each) => join(path, 'ca', each, 'ca.key')), join(path, ADMIN, 'password')]) {
    if (!(await isExposed(file))) continue;
    const remedy = `chmod o-r ${shellWord(file)}; if somebody may have read it, replace the ${file.endsWith('.key') ? 'CA' : 'password'}`;
    report.add(file, error('its mode lets every user of this machine read it, and so act as root', remedy));
  }
}

/** Not a key or a revocation list, and not in the hidden folders of a mounted Secret. */
function isCertificateName(name: string): boolean {
  return /\.(?:crt|pem)$/.test(name) && !/(?:key|crl)\.pem$|(?:^|[/\\])\./.test(name);
}

/** @returns its chain, if it can be read */
export async function checkFile(report: Report, file: CertificateFile): Promise<Chain | undefined> {
  const { certFile, keyFile, caFile, hosts, usages } = file;
  const chain = await report.attempt(certFile, () => readCertificates(certFile));
  const trusted = caFile === undefined ? undefined : await report.attempt(caFile, () => readCertificates(caFile));
  if (chain === undefined) return undefined;
  report.examine(certFile, chain, {
    trusted,
    hosts,
    usages,
    remedies: file.remedies ?? fileRemedies(certFile, caFile),
  });
  if (keyFile !== undefined) await report.attempt(keyFile, () => checkKey(report, certFile, keyFile, chain));
  return chain;
}

/** For files that no folder of a cluster has. What is not known is in capitals. */
export function fileRemedies(certFile = 'FILE', caFile = 'CA_FILE'): Remedies {
  const caKey = keyBeside(caFile) ?? 'CA_KEY';
  const command = (file: string): string =>
    `kontikictl cert renew ${shellWord(file)} --ca-cert ${shellWord(caFile)} --ca-key ${shellWord(caKey)}`;
  return { renew: (flags) => command(certFile) + flags, renewAuthority: command(caFile) };
}

/** For a server's certificate, where it is not known that it must be a client's too. */
export function clientUsageWarnings([leaf]: Chain, remedies: Remedies): readonly Finding[] {
  const { purposes } = readFields(leaf!);
  if (purposes.client || !purposes.server) return [];
  const cause =
    "it lacks the extended key usage clientAuth, which a member needs for its peers and for etcd's JSON gateway";
  return [{ severity: 'warning', cause, remedy: remedies.renew(' --add-usage client') }];
}

async function checkKey(report: Report, certFile: string, keyFile: string, chain: Chain): Promise<void> {
  const key = createPrivateKey(privateKeyOf(await readPemFile(keyFile)));
  const position = chain.findIndex((each) => each.checkPrivateKey(key));
  if (position < 0) {
    report.add(certFile, error(`${keyFile} is not its key`, 'use the key that it was issued for, or issue a new pair'));
  } else if (position > 0) {
    const cause = `the certificate for ${keyFile} is number ${position + 1} in the file`;
    report.add(certFile, error(cause, 'put the certificate first, and its CAs after it'));
  } else {
    // Whatever else a member objects to.
    await readPair({ certFile, keyFile }, true);
  }
  if (!(await isExposed(keyFile))) return;
  const remedy = `chmod o-r ${shellWord(keyFile)}`;
  report.add(keyFile, { severity: 'warning', cause: 'every user of this machine can read the key', remedy });
}

async function checkLooseFile(report: Report, certFile: string, given: Given): Promise<void> {
  const chain = await readCertificates(certFile);
  const isForUse = given.hosts.length + given.usages.length > 0 || given.keyFile !== undefined;
  if (!isForUse && chain.every(({ ca }) => ca)) {
    const requirements = { nowMs: report.nowMs, withinMs: report.withinMs, remedies: fileRemedies(certFile, certFile) };
    for (const authority of chain) {
      report.listAuthority(certFile, titleOf(authority), endOf(authority));
      report.add(certFile, ...checkValidity(authority, true, requirements));
    }
    return;
  }
  const caFile = given.caFile ?? (await findCaFile(certFile, chain, given.defaultCaFile));
  if (caFile === undefined) report.add(certFile, error('its CA is not known', 'name the CA file with --cacert'));
  await checkFile(report, { ...given, certFile, caFile, keyFile: given.keyFile ?? keyBeside(certFile) });
  if (given.usages.length === 0) report.add(certFile, ...clientUsageWarnings(chain, fileRemedies(certFile, caFile)));
}

export function keyBeside(certFile: string): string | undefined {
  const stem = certFile.replace(/\.(?:crt|pem)$/, '');
  return [`${stem}.key`, `${stem}-key.pem`].find(existsSync);
}

/** The CA file that has its issuer, or else the likeliest one. kubeadm has that of the API server's client in `etcd`. */
async function findCaFile(certFile: string, chain: Chain, fallback: string | undefined): Promise<string | undefined> {
  const folder = dirname(certFile);
  const beside = (await readdir(folder)).filter((name) => CA_FILE.test(name) && name !== basename(certFile));
  const names = [...beside.sort((a, b) => a.length - b.length), join('etcd', 'ca.crt')];
  const files = [...names.map((name) => join(folder, name)), ...(fallback ? [fallback] : [])].filter(existsSync);
  for (const file of files) {
    if (pathOf(chain, await readCertificates(file).catch(() => [])).isTrusted) return file;
  }
  return files[0];
}

/** The file says which names and usages each certificate needs. */
async function checkConfiguration(report: Report, path: string): Promise<void> {
  const { parse } = await import('yaml');
  const settings = parse((await readBytes(path)).toString(), { uniqueKeys: false, merge: true }) as Readonly<
    Record<string, unknown>
  > | null;
  const listOf = (value: unknown): readonly string[] => [value ?? []].flat().flatMap((each) => String(each).split(','));
  let hasCertificates = false;
  for (const side of ['client', 'peer'] as const) {
    const block = settings?.[`${side}-transport-security`] as Readonly<Record<string, unknown>> | null | undefined;
    const fileOf = (key: string): string | undefined => {
      const value = String(block?.[key] ?? settings?.[side === 'peer' ? `peer-${key}` : key] ?? '');
      // `cluster init` writes paths that are relative to the directory above the file.
      const above = join(dirname(path), '..', value);
      return value === '' ? undefined : isAbsolute(value) || !existsSync(above) ? value : above;
    };
    const [certFile, dialFile, caFile] = ['cert-file', 'client-cert-file', 'trusted-ca-file'].map(fileOf);
    if (certFile === undefined) continue;
    hasCertificates = true;
    const urls = listOf(settings?.[side === 'peer' ? 'initial-advertise-peer-urls' : 'advertise-client-urls']);
    const hosts = urls.filter((url) => url.trim().startsWith('https://')).map(hostOf);
    const dials = caFile !== undefined && dialFile === undefined;
    const usages: readonly Purpose[] = dials && side === 'peer' ? ['server', 'client'] : ['server'];
    const ownCa = side === 'peer' ? caFile : await serverCaFile(report, certFile, caFile);
    const chain = await checkFile(report, { certFile, keyFile: fileOf('key-file'), caFile: ownCa, hosts, usages });
    if (chain && dials && side === 'client')
      report.add(certFile, ...clientUsageWarnings(chain, fileRemedies(certFile, ownCa)));
    if (dialFile !== undefined) {
      await checkFile(report, {
        certFile: dialFile,
        keyFile: fileOf('client-key-file'),
        caFile,
        hosts: [],
        usages: ['client'],
      });
    }
    const allowed = side === 'peer' ? listOf(block?.['allowed-cn'] ?? settings?.['peer-cert-allowed-cn']) : [];
    if (chain && allowed.length > 0 && !allowed.includes(commonNameOf(chain[0]!) ?? '')) {
      const cause = `its common name is not among those that peers may have: ${allowed.join(', ')}`;
      report.add(certFile, error(cause, 'add it to allowed-cn on every member, or use a certificate with such a name'));
    }
  }
  if (!hasCertificates) throw new Error('it names no certificate: is it the configuration file of a member?');
}

/** The CA file of the client side is for clients. They may verify the member by another one, which is not known here. */
async function serverCaFile(report: Report, certFile: string, caFile: string | undefined): Promise<string | undefined> {
  if (caFile === undefined) return undefined;
  const chain = await readCertificates(certFile).catch(() => undefined);
  const trusted = await readCertificates(caFile).catch(() => undefined);
  if (chain === undefined || trusted === undefined || pathOf(chain, trusted).isTrusted) return caFile;
  await checkLooseFile(report, caFile, { keyFile: undefined, caFile, defaultCaFile: undefined, hosts: [], usages: [] });
  report.add(certFile, {
    severity: 'warning',
    cause: `it has no chain to ${caFile}, so clients need another CA file, and etcd's JSON gateway fails`,
    remedy: `kontikictl cert check ${shellWord(certFile)} --cacert CA_FILE_OF_THE_CLIENTS`,
  });
  return undefined;
}
