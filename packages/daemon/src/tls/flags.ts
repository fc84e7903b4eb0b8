import type { Parsed } from '../flags/parsed.js';
import { type EndpointUrl, isSecure } from '../flags/urls.js';
import type { TlsSide, TlsVersion, TlsVersions } from './options.js';

/** Go's names to OpenSSL's. The suites of TLS 1.3 have the same names and are always enabled. */
const CIPHER_SUITES: ReadonlyMap<string, string> = new Map([
  ['TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256', 'ECDHE-ECDSA-AES128-GCM-SHA256'],
  ['TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256', 'ECDHE-RSA-AES128-GCM-SHA256'],
  ['TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384', 'ECDHE-ECDSA-AES256-GCM-SHA384'],
  ['TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384', 'ECDHE-RSA-AES256-GCM-SHA384'],
  ['TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256', 'ECDHE-ECDSA-CHACHA20-POLY1305'],
  ['TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305', 'ECDHE-ECDSA-CHACHA20-POLY1305'],
  ['TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256', 'ECDHE-RSA-CHACHA20-POLY1305'],
  ['TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305', 'ECDHE-RSA-CHACHA20-POLY1305'],
  ['TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256', 'ECDHE-ECDSA-AES128-SHA256'],
  ['TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256', 'ECDHE-RSA-AES128-SHA256'],
  ['TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA', 'ECDHE-ECDSA-AES128-SHA'],
  ['TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA', 'ECDHE-RSA-AES128-SHA'],
  ['TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA', 'ECDHE-ECDSA-AES256-SHA'],
  ['TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA', 'ECDHE-RSA-AES256-SHA'],
  ['TLS_RSA_WITH_AES_128_GCM_SHA256', 'AES128-GCM-SHA256'],
  ['TLS_RSA_WITH_AES_256_GCM_SHA384', 'AES256-GCM-SHA384'],
  ['TLS_RSA_WITH_AES_128_CBC_SHA256', 'AES128-SHA256'],
  ['TLS_RSA_WITH_AES_128_CBC_SHA', 'AES128-SHA'],
  ['TLS_RSA_WITH_AES_256_CBC_SHA', 'AES256-SHA'],
]);

/** In Go's order of preference: AES-128 costs less than AES-256 and is as secure in practice. */
const TLS13_SUITES: readonly string[] = [
  'TLS_AES_128_GCM_SHA256',
  'TLS_AES_256_GCM_SHA384',
  'TLS_CHACHA20_POLY1305_SHA256',
];

const INSECURE: RegExp = /_(?:RC4|3DES)_/;

const FORWARD_SECRET: RegExp = /^TLS_ECDHE_.*_(?:GCM_SHA\d+|POLY1305_SHA256)$/;

export interface VersionFlags {
  readonly 'tls-min-version': string;
  readonly 'tls-max-version': string;
  readonly 'cipher-suites': readonly string[];
}

/** Parses `--cipher-suites`, `--tls-min-version` and `--tls-max-version`. */
export function tlsVersions(values: VersionFlags): Parsed<TlsVersions> {
  const min = version(values['tls-min-version'] || 'TLS1.2');
  const max = version(values['tls-max-version'] || 'TLS1.3');
  if ('problem' in min) return min;
  if ('problem' in max) return max;
  if (min.value > max.value) {
    return {
      problem: `min version (${values['tls-min-version']}) is greater than max version (${values['tls-max-version']})`,
    };
  }
  const chosen = values['cipher-suites'];
  if (chosen.length > 0 && min.value === 'TLSv1.3') {
    return { problem: 'cipher suites cannot be configured when only TLS1.3 is enabled' };
  }
  const ciphers = [...TLS13_SUITES];
  for (const name of chosen.length > 0
    ? chosen
    : [...CIPHER_SUITES.keys()].filter((each) => FORWARD_SECRET.test(each))) {
    if (TLS13_SUITES.includes(name)) continue;
    const suite = CIPHER_SUITES.get(name);
    if (suite !== undefined) ciphers.push(suite);
    else if (INSECURE.test(name))
      return { problem: `TLS cipher suite "${name}" is broken and not supported by Kontiki` };
    else return { problem: `unexpected TLS cipher suite "${name}"` };
  }
  return { value: { min: min.value, max: max.value, ciphers: ciphers.join(':') } };
}

function version(name: string): Parsed<TlsVersion> {
  if (name === 'TLS1.2') return { value: 'TLSv1.2' };
  if (name === 'TLS1.3') return { value: 'TLSv1.3' };
  return { problem: `unexpected TLS version "${name}" (must be one of: TLS1.2, TLS1.3)` };
}

export interface SideFlags {
  readonly name: 'client' | 'peer';
  readonly listens: readonly EndpointUrl[];
  /** The addresses in `listens` that serve only metrics. */
  readonly metrics?: readonly EndpointUrl[];
  readonly own: readonly [cert: string, key: string];
  readonly dial: readonly [cert: string, key: string];
  readonly auto: boolean;
  readonly auth: boolean;
  readonly ca: string;
  readonly crl: string;
  readonly commonNames: readonly string[];
  readonly hostnames: readonly string[];
  readonly checkAddress: boolean;
}

/** Checks the certificate flags of one side against each other and against its addresses. */
export function tlsSide(given: SideFlags): Parsed<TlsSide> {
  const { name, own, dial, auto, ca, crl, commonNames, hostnames, checkAddress } = given;
  const prefix = name === 'client' ? '' : 'peer-';
  const [certFile, keyFile] = own;
  const secure = given.listens.find(isSecure);
  const isIncomplete = (certFile === '') !== (keyFile === '');
  // For peers it is also the certificate of dialled connections.
  if (isIncomplete && (secure !== undefined || name === 'peer')) {
    return { problem: `KeyFile and CertFile must both be present[key: ${keyFile}, cert: ${certFile}]` };
  }
  if (secure !== undefined && certFile === '' && !auto) {
    const flags = `--${prefix}cert-file, --${prefix}key-file`;
    if (given.metrics?.includes(secure)) {
      return { problem: `client TLS key/cert (${flags}) must be provided for metrics secure url ${secure.text}` };
    }
    return { problem: `TLS key/cert (${flags}) must be provided for ${name} url ${secure.text} with HTTPS scheme` };
  }
  const [dialCert, dialKey] = dial;
  if ((dialCert === '') !== (dialKey === '')) {
    const files = `key: ${dialKey}, cert: ${dialCert}`;
    return { problem: `ClientKeyFile and ClientCertFile must both be present or both absent: ${files}]` };
  }
  if (commonNames.length > 0 && hostnames.length > 0) {
    const both = `cns=${JSON.stringify(commonNames)}, hostnames=${JSON.stringify(hostnames)}`;
    return { problem: `AllowedCNs and AllowedHostnames are mutually exclusive (${both})` };
  }
  if (secure !== undefined && asksForCertificates(given) && ca === '') {
    const remedy = 'set it, or remove the flags that demand, restrict or revoke these certificates';
    return {
      problem: `--${prefix}trusted-ca-file must name the CAs of the required certificates of ${name}s: ${remedy}`,
    };
  }
  const certificate = certFile !== '' && !isIncomplete ? { certFile, keyFile } : auto ? 'self-signed' : undefined;
  return {
    value: {
      certificate,
      dialCertificate: dialCert === '' ? undefined : { certFile: dialCert, keyFile: dialKey },
      trustedCaFile: ca || undefined,
      crlFile: crl || undefined,
      allowedNames:
        commonNames.length > 0
          ? { kind: 'common name', names: commonNames }
          : hostnames.length > 0
            ? { kind: 'hostname', names: hostnames }
            : undefined,
      checkAddress,
      // etcd ignores `--client-cert-auth` beside a self-signed certificate, and demands a password.
      identifiesUsers: name === 'client' && given.auth && certificate !== 'self-signed',
    },
  };
}

export function asksForCertificates({ auth, crl, commonNames, hostnames }: SideFlags): boolean {
  return auth || crl !== '' || commonNames.length > 0 || hostnames.length > 0;
}
