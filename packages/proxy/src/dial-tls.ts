import { X509Certificate } from 'node:crypto';
import { type ConnectionOptions, DEFAULT_CIPHERS } from 'node:tls';
import { CredentialReloader, type CredentialReloaderOptions, PeerCertificate, trustOnly } from '@kontiki/daemon/tls';

export interface DialFlags {
  readonly cert: string;
  readonly key: string;
  readonly cacert: string;
  readonly 'insecure-skip-tls-verify': boolean;
}

/** How a gRPC proxy connects to servers with TLS. */
export interface DialTls {
  /** Whether any flag is set: endpoints without a scheme then use TLS. */
  readonly isConfigured: boolean;
  /** Changed in place when the files change, so that each new connection has the present certificates. */
  readonly options: ConnectionOptions;
  close(): void;
}

/** @throws Error if a file is invalid, or the certificate has a Common Name */
export async function openDialTls(flags: DialFlags, dependencies: CredentialReloaderOptions): Promise<DialTls> {
  const { cert: certFile, key: keyFile, cacert, 'insecure-skip-tls-verify': skipsVerification } = flags;
  const { logger } = dependencies;
  if ((certFile === '') !== (keyFile === '')) throw new Error('--cert and --key must both be present');
  const reloader = await CredentialReloader.start(
    {
      certificate: undefined,
      dialCertificate: certFile === '' ? undefined : { certFile, keyFile },
      trustedCaFile: cacert === '' ? undefined : cacert,
      crlFile: undefined,
      readableKeys: undefined,
      versions: { min: 'TLSv1.2', max: 'TLSv1.3', ciphers: DEFAULT_CIPHERS },
    },
    dependencies,
  );
  const options: ConnectionOptions = { rejectUnauthorized: !skipsVerification };
  /** @returns why the files cannot be used; the options are unchanged then */
  const takeFiles = (): string | undefined => {
    const { dial, ca } = reloader.current;
    const name = dial && new PeerCertificate(new X509Certificate(dial.cert)).commonName;
    if (name !== undefined) {
      return (
        `cert has non empty Common Name (${name}): ${certFile}. Servers would take every client of the proxy for ` +
        'the user of that name: use a certificate without one'
      );
    }
    Object.assign(options, dial && { cert: dial.cert, key: dial.key }, ca && trustOnly(ca));
    return undefined;
  };
  const problem = takeFiles();
  if (problem !== undefined) {
    reloader.stop();
    throw new Error(problem);
  }
  reloader.onChange(() => {
    const error = takeFiles();
    if (error !== undefined) logger.warn('the new certificate is refused; keeping the previous one', { error });
  });
  if (skipsVerification) {
    logger.warn(
      '--insecure-skip-tls-verify was given: anybody on the way to the servers can read and change all calls',
    );
  }
  return { isConfigured: certFile !== '' || cacert !== '' || skipsVerification, options, close: () => reloader.stop() };
}
