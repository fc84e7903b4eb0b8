import { findFlag } from './flags.js';

/** The settings of `--discovery-endpoints`. etcd has them in blocks inside of this one: `client`, and in it `secure` and `auth`. */
export const DISCOVERY_BLOCK = 'discovery-config';

/** Blocks of the configuration file, with the flag of each key. */
export const BLOCKS: ReadonlyMap<string, ReadonlyMap<string, string>> = new Map([
  [
    'client-transport-security',
    new Map([
      ['ca-file', 'ca-file'],
      ['cert-file', 'cert-file'],
      ['key-file', 'key-file'],
      ['client-cert-file', 'client-cert-file'],
      ['client-key-file', 'client-key-file'],
      ['client-cert-auth', 'client-cert-auth'],
      ['trusted-ca-file', 'trusted-ca-file'],
      ['crl-file', 'client-crl-file'],
      ['auto-tls', 'auto-tls'],
      ['allowed-cn', 'client-cert-allowed-cn'],
      ['allowed-hostname', 'client-cert-allowed-hostname'],
      ['skip-client-san-verification', 'skip-client-san-verification'],
    ]),
  ],
  [
    'peer-transport-security',
    new Map([
      ['ca-file', 'peer-ca-file'],
      ['cert-file', 'peer-cert-file'],
      ['key-file', 'peer-key-file'],
      ['client-cert-file', 'peer-client-cert-file'],
      ['client-key-file', 'peer-client-key-file'],
      ['client-cert-auth', 'peer-client-cert-auth'],
      ['trusted-ca-file', 'peer-trusted-ca-file'],
      ['crl-file', 'peer-crl-file'],
      ['auto-tls', 'peer-auto-tls'],
      ['allowed-cn', 'peer-cert-allowed-cn'],
      ['allowed-hostname', 'peer-cert-allowed-hostname'],
      ['skip-client-san-verification', 'peer-skip-client-san-verification'],
    ]),
  ],
  [
    DISCOVERY_BLOCK,
    new Map([
      ['token', 'discovery-token'],
      ['endpoints', 'discovery-endpoints'],
      ['dial-timeout', 'discovery-dial-timeout'],
      ['request-timeout', 'discovery-request-timeout'],
      ['keepalive-time', 'discovery-keepalive-time'],
      ['keepalive-timeout', 'discovery-keepalive-timeout'],
      ['insecure-transport', 'discovery-insecure-transport'],
      ['insecure-skip-tls-verify', 'discovery-insecure-skip-tls-verify'],
      ['cert', 'discovery-cert'],
      ['key', 'discovery-key'],
      ['cacert', 'discovery-cacert'],
      ['username', 'discovery-user'],
      ['password', 'discovery-password'],
    ]),
  ],
  [
    'socket-options',
    new Map([
      ['reuse-port', 'socket-reuse-port'],
      ['reuse-address', 'socket-reuse-address'],
    ]),
  ],
]);

/**
 * The flag of a key.
 *
 * @param block  keys of the surrounding block. Flags of other blocks are accepted there, too
 */
export function flagOfKey(key: string, block?: ReadonlyMap<string, string>): string | undefined {
  return block?.get(key) ?? (findFlag(key) === undefined ? undefined : key);
}

/** Converts `dataDir`, `data_dir`, `DATA-DIR`, `--data-dir` and `ETCD_DATA_DIR` to `data-dir`. */
export function kebabCase(name: string): string {
  return name
    .replace(/^-+/, '')
    .replace(/^(?:ETCD|KONTIKI)_/, '')
    .replace(/([a-z\d])([A-Z])/g, '$1-$2')
    .replace(/[_\s]+/g, '-')
    .toLowerCase();
}
