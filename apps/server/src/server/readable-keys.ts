import { isReadableByAll } from '@kontiki/daemon/tls';
import type { Logger } from '@kontiki/std';
import type { ServerOptions } from '../config/options.js';

/** Logs one warning with all private keys that every user of the machine can read, unless a flag decides about them. */
export async function warnOfReadableKeys(
  { tls, auth }: Pick<ServerOptions, 'tls' | 'auth'>,
  logger: Logger,
  platform: NodeJS.Platform = process.platform,
): Promise<void> {
  // On Windows every file has the same mode.
  if (tls.readableKeys !== undefined || platform === 'win32') return;
  const pairs = [tls.client, tls.peer].flatMap(({ certificate, dialCertificate }) => [certificate, dialCertificate]);
  const paths = [
    ...pairs.flatMap((pair) => (typeof pair === 'object' ? [pair.keyFile] : [])),
    ...(auth.jwt?.privateKeyFile === undefined ? [] : [auth.jwt.privateKeyFile]),
  ];
  const readable: string[] = [];
  for (const path of new Set(paths)) {
    // A missing file is reported by the code that needs it.
    if (await isReadableByAll(path).catch(() => false)) readable.push(path);
  }
  if (readable.length === 0) return;
  logger.warn('private keys can be read by every user of this machine: run `chmod o-r` on these files', {
    files: readable,
  });
}
