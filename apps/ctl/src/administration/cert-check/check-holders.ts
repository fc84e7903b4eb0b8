/*
 * Compares the files of a folder with cluster.json. They differ after a command was interrupted.
 */
import { readFile } from 'node:fs/promises';
import { readCertificates } from '@kontiki/daemon/tls';
import { type Chain, includes, isIssuedBy, isSameAuthority, titleOf } from '../../certificates/chain.js';
import { error, type Finding } from '../../certificates/diagnose.js';
import type { ClusterFolder, Holder } from '../../cluster-folder/cluster-folder.js';
import { isDelivered, lastDelivery, RECORD_FILE } from '../delivery.js';
import type { Report } from './report.js';

const ENDPOINTS = /^export ETCDCTL_ENDPOINTS=.*$/m;

/** @returns whether its .crt files are as cluster.json says, and so are worth copying */
export async function checkHolder(
  report: Report,
  folder: ClusterFolder,
  holder: Holder,
  chain: Chain | undefined,
): Promise<boolean> {
  const { name, kind, caFile, certFile } = holder;
  const ofCaFile = (await report.attempt(caFile, () => checkCaFile(folder, holder))) ?? [];
  const ofCertificate = (await report.attempt(certFile, () => checkSigner(folder, chain ?? []))) ?? [];
  report.add(caFile, ...ofCaFile);
  report.add(certFile, ...ofCertificate);
  const env = kind === 'client' ? await readFile(folder.at(name, 'env'), 'utf8').catch(() => '') : '';
  const [endpoints] = ENDPOINTS.exec(env) ?? [];
  if (endpoints !== undefined && endpoints !== ENDPOINTS.exec(folder.environment(name))![0]) {
    const cause = 'it has other endpoints than cluster.json';
    report.add(folder.at(name, 'env'), { severity: 'warning', cause, remedy: folder.command('cluster sync') });
  }
  return ofCaFile.length + ofCertificate.length === 0;
}

/** Reports clients to which `cert auto-renew` has not copied their files. Unlike members, they cannot be asked. */
export async function checkDeliveries(report: Report, folder: ClusterFolder): Promise<void> {
  for (const holder of await folder.holders()) {
    const { name, kind, certFile } = holder;
    const record = kind === 'client' ? await lastDelivery(folder, name) : undefined;
    // The check of the files reports one that cannot be read.
    if (record === undefined || (await isDelivered(folder, holder).catch(() => true))) continue;
    const remedy =
      `make sure that the copy program handles ${name}, and run \`${folder.command('cert auto-renew --copy PROGRAM')}\`. ` +
      `If you have copied the files yourself, delete ${folder.at(name, RECORD_FILE)}`;
    const risk = `so ${name} may have a certificate that expires earlier`;
    report.add(
      certFile,
      record.sha256 === undefined
        ? error(`the last copy of its files failed or is not finished, ${risk}`, remedy)
        : { severity: 'warning', cause: `its files have changed since they were last copied, ${risk}`, remedy },
    );
  }
}

/** Reports a replacement of the CA that is under way, with its next step. */
export function checkReplacement(report: Report, folder: ClusterFolder): void {
  const { signer, trusted } = folder.state;
  if (trusted.length === 1) return;
  const remedy = folder.command(`cert replace-ca ${signer === trusted[0] ? 'switch' : 'finish'}`);
  report.addReplacement(folder.path, { cause: 'the replacement of the CA is not finished', remedy });
}

async function checkCaFile(folder: ClusterFolder, { caFile, kind }: Holder): Promise<readonly Finding[]> {
  const { signer, trusted, retired } = folder.state;
  const [present, authorities] = [await readCertificates(caFile), await folder.authorities()];
  const has = (chain: Chain, ca: Chain[number]): boolean => chain.some((each) => isSameAuthority(each, ca));
  const wanted = await folder.trustedBy(kind);
  for (const [number, [ca]] of authorities) {
    if (number === trusted[1] && number !== signer && !has(present, ca!)) {
      const [start, abort] = ['start', 'abort'].map((step) => folder.command(`cert replace-ca ${step}`));
      return [error('it lacks the new CA', `repeat the step that was interrupted: \`${start}\` or \`${abort}\``)];
    }
    if (trusted.includes(number) || has(wanted, ca!) || !has(present, ca!)) continue;
    const remedy =
      number === retired && trusted.length === 1
        ? `repeat \`${folder.command('cert replace-ca finish')}\`, and copy each ca.crt`
        : `move the file away, and \`${folder.command('cert renew')}\` writes it again`;
    return [error(`it still has the CA ${titleOf(ca!)}, which is no longer trusted`, remedy)];
  }
  if (wanted.every((each) => includes(present, each))) return [];
  return [error('it lacks the present certificate of a CA', folder.command('cert renew'))];
}

async function checkSigner(folder: ClusterFolder, [leaf]: Chain): Promise<readonly Finding[]> {
  const { signer, trusted } = folder.state;
  if (leaf === undefined || signer === trusted[0]) return [];
  const [old] = await folder.authorityChain(trusted[0]!);
  if (!isIssuedBy(leaf, old!)) return [];
  const remedy = `repeat \`${folder.command('cert replace-ca switch')}\`, and copy the .crt files`;
  return [error('it is still of the old CA', remedy)];
}
