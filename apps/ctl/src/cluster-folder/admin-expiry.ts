import { dirname } from 'node:path';
import { readCertificates } from '@kontiki/daemon/tls';
import { endOf, timeText } from '../certificates/chain.js';
import { Exit, ExitCode } from '../process/exit.js';
import { ClusterFolder } from './cluster-folder.js';
import { ADMIN } from './names.js';

/** @throws Exit with the command that renews the administrator's certificate, if it has expired */
export async function checkAdminExpiry(folder: ClusterFolder): Promise<void> {
  const { certFile } = folder.holder(ADMIN, 'client');
  // The connection reports a file that cannot be read.
  const [leaf] = await readCertificates(certFile).catch(() => []);
  if (leaf === undefined || endOf(leaf) >= Date.now()) return;
  const remedy = `run \`${folder.command(`cert renew ${ADMIN}`)}\``;
  throw new Exit(ExitCode.Error, `the certificate ${certFile} expired at ${timeText(endOf(leaf))}: ${remedy}`);
}

/** {@link checkAdminExpiry} for the folder that contains this `admin/client.crt`. */
export async function checkAdminFile(certFile: string): Promise<void> {
  // The administrator's files may have been copied out of their folder.
  const folder = await ClusterFolder.open(dirname(dirname(certFile))).catch(() => undefined);
  if (folder !== undefined) await checkAdminExpiry(folder);
}
