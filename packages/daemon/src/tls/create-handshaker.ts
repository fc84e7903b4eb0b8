import { join } from 'node:path';
import type { Clock, Logger } from '@kontiki/std';
import { systemResolver } from '@kontiki/std/node';
import { type EndpointUrl, isSecure } from '../flags/urls.js';
import type { NameService } from './check-peer-address.js';
import { CredentialReloader } from './credential-reloader.js';
import { TlsHandshaker } from './handshaker.js';
import type { TlsOptions, TlsSide } from './options.js';
import { selfSignedFiles } from './self-signed.js';

export interface CreateHandshakerOptions {
  readonly name: 'client' | 'peer';
  readonly side: TlsSide;
  readonly tls: Omit<TlsOptions, 'client' | 'peer'>;
  readonly urls: readonly EndpointUrl[];
  /** Whether clients that offer both HTTP/2 and HTTP/1.1, as browsers do, get HTTP/1.1. gRPC clients offer only HTTP/2. */
  readonly prefersHttp1?: boolean;
  /** Self-signed certificates are stored there. */
  readonly dataDirectory: string;
  readonly clock: Clock;
  readonly logger: Logger;
}

export interface OpenTlsHandshaker {
  readonly handshaker: TlsHandshaker;
  /** Stops reloading the certificate files. */
  close(): void;
}

/** Timeout of a DNS query for the address of a member. */
const DNS_TIMEOUT_MS = 2000;

/**
 * Creates the handshaker for clients or for peers.
 *
 * @returns `undefined` if that side does not use TLS
 * @throws Error that names the invalid file
 */
export async function createTlsHandshaker(options: CreateHandshakerOptions): Promise<OpenTlsHandshaker | undefined> {
  const { name, side, tls, urls, clock, logger } = options;
  const dials = name === 'peer' && (side.certificate !== undefined || side.trustedCaFile !== undefined);
  if (!dials && !urls.some(isSecure)) return undefined;
  const selfSigned = side.certificate === 'self-signed';
  const credentials = await CredentialReloader.start(
    {
      ...side,
      certificate: side.certificate === 'self-signed' ? await makeCertificate(options) : side.certificate,
      readableKeys: tls.readableKeys,
      keepsAuthorities: tls.keepsAuthorities,
      isPlaintext: !urls.some(isSecure),
      versions: tls.versions,
    },
    { clock, logger },
  );
  const http1 = ['http/1.1', 'http/1.0'];
  const handshaker = new TlsHandshaker({
    side,
    credentials,
    versions: tls.versions,
    // Members of etcd use HTTP/1.1 among each other.
    protocols: name === 'peer' ? http1 : options.prefersHttp1 === true ? [...http1, 'h2'] : ['h2', ...http1],
    verifyServers: !selfSigned,
    dns: nameService(clock),
    clock,
    logger,
  });
  return { handshaker, close: () => credentials.stop() };
}

async function makeCertificate({ name, tls, urls, dataDirectory, clock, logger }: CreateHandshakerOptions) {
  const hosts = urls.flatMap((url) => (url.kind === 'tcp' ? [url.host] : []));
  const directory = join(dataDirectory, 'fixtures', name);
  logger.warn('using a self-signed certificate: others can verify it only with a copy of its file', { directory });
  return selfSignedFiles(directory, { hosts: [...new Set(hosts)], years: tls.selfSignedYears, nowMs: clock.now() });
}

function nameService(clock: Clock): NameService {
  const withTimeout = (query: Promise<readonly string[]>): Promise<readonly string[]> =>
    new Promise((resolve, reject) => {
      const timer = clock.after(DNS_TIMEOUT_MS, () => resolve([]));
      query.then(resolve, reject).finally(() => timer.cancel());
    });
  return {
    reverse: (address) => withTimeout(systemResolver.reverse(address)),
    lookup: (host) => withTimeout(systemResolver.addresses(host).then((all) => all.map(({ address }) => address))),
  };
}
