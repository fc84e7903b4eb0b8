import { envName, flagNames } from '@kontiki/daemon/settings';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { options } from '../testing/parse-options.js';
import type { Environment } from './parse.js';

/** It throws unless a member with data would start. */
function problem(flags: readonly string[], env: Environment = {}, file?: string): string | undefined {
  const all = file === undefined ? flags : ['--config-file=c.yml', ...flags];
  return options(all, env, { 'c.yml': file ?? '' }).clustering.newMemberProblem;
}

const UNIT = { STATE_DIRECTORY: '/var/lib/kontiki', ETCD_DATA_DIR: '/var/lib/kontiki' };
const HTTPS = ['--listen-client-urls=https://127.0.0.1:1', '--advertise-client-urls=https://127.0.0.1:1', '--auto-tls'];

it.each([
  ['ETCD_DATADIR', 'ETCD_DATA_DIR', '/volume', []],
  ['etcd_data-dir', 'ETCD_DATA_DIR', '/volume', []],
  ['KONTIKI_DATA_DIRECTORY', 'KONTIKI_DATA_DIR', '/volume', []],
  ['ETCD_WALDIR', 'ETCD_WAL_DIR', '/volume', []],
  ['ETCD_CONFIGFILE', 'ETCD_CONFIG_FILE', 'c.yml', []],
  ['ETCD_TRUSTED_CAFILE', 'ETCD_TRUSTED_CA_FILE', 'ca', HTTPS],
  ['ETCD_INITIAL_ROOT_PASSWORDFILE', 'ETCD_INITIAL_ROOT_PASSWORD_FILE', 'secret', []],
  ['ETCD_INITIAL_CLUSTER_STAT', 'ETCD_INITIAL_CLUSTER_STATE', 'existing', []],
])('%s prevents a new member until it is renamed to %s', (typed, meant, value, flags) => {
  expect(problem(flags, { [typed]: value })).toMatch(new RegExp(`${typed} is set.* Rename it to ${meant}`));
  expect(problem(flags, { [meant]: value }, meant.endsWith('CONFIG_FILE') ? 'name: a' : undefined)).toBeUndefined();
});

it('any one slip in the variable of the data directory prevents a new member', async () => {
  const slips = fc.tuple(fc.integer({ min: 5, max: 12 }), fc.nat(1), fc.constantFrom('', 'X', '_'));
  await fc.assert(
    fc.property(slips, ([at, removed, added]) => {
      const typed = [...'ETCD_DATA_DIR'].toSpliced(at, removed, added).join('');
      expect(problem([], { [typed]: '/volume' }) === undefined).toBe(typed === 'ETCD_DATA_DIR');
    }),
  );
});

it("a misspelt variable counts beside the systemd unit's default, but not beside a directory that is given", () => {
  expect(problem([], { ...UNIT, ETCD_DATADIR: '/volume' })).toContain('ETCD_DATADIR');
  expect(problem(['--data-dir=/volume/m1'], { ETCD_DATADIR: '/volume' })).toBeUndefined();
  expect(problem([], { ETCD_DATADIR: '' })).toBeUndefined();
});

it('variables of other programs, and those of other flags, are not taken for misspelt ones', () => {
  const others = ['ETCD_HOME', 'ETCD_SSL_DIR', 'ETCD_DATA_PORT', 'ETCDCTL_DATA_DIR', 'ETCD_CONF_FILE', 'ETCD_CERTFILE'];
  expect(problem([], Object.fromEntries(others.map((name) => [name, '/other'])))).toBeUndefined();
  const all = Object.fromEntries(flagNames().map((name) => [envName('ETCD', name), '']));
  expect(problem([], { ...all, ETCD_PEER_CERT_FILE: 'c', ETCD_PEER_KEY_FILE: 'k' })).toBeUndefined();
});

it.each(['data-dir', 'wal-dir'] as const)('a hidden %s prevents a new member until the file has one', (name) => {
  const env = { [envName('ETCD', name)]: '/volume' };
  expect(problem([], env, 'name: a')).toContain(`Set "${name}" in that file`);
  expect(problem([`--${name}=/volume`], {}, 'name: a')).toContain(`or remove --${name}`);
  expect(problem([], env, `${name}: /other`)).toBeUndefined();
  expect(problem([], UNIT, 'name: a')).toBeUndefined();
});

const PEER_HTTPS = 'listen-peer-urls: https://127.0.0.1:1\npeer-cert-file: c\npeer-key-file: k\n';
const PEER_CA = `${PEER_HTTPS}peer-trusted-ca-file: ca\n`;

it.each([
  ['listen-peer-urls', 'https://127.0.0.1:1', 'name: a', PEER_HTTPS],
  ['peer-cert-file', 'c', 'name: a', PEER_HTTPS],
  ['peer-auto-tls', 'true', 'name: a', PEER_HTTPS],
  ['peer-client-cert-auth', 'true', PEER_HTTPS, PEER_CA],
  ['peer-trusted-ca-file', 'ca', PEER_HTTPS, PEER_CA],
  ['peer-crl-file', 'crl', PEER_CA, `${PEER_CA}peer-crl-file: crl`],
  ['peer-cert-allowed-cn', 'a', PEER_CA, `${PEER_CA}peer-cert-allowed-cn: a`],
])('a hidden %s=%s prevents a new member until the file turns that protection on', (name, value, off, on) => {
  expect(problem([`--${name}=${value}`], {}, off)).toContain(`or remove --${name}`);
  expect(problem([`--${name}=${value}`], {}, on)).toBeUndefined();
});

it.each(['--trusted-ca-file=ca', '--client-crl-file=crl', '--client-cert-allowed-cn=a'])(
  '%s prevents a new member until a client URL has TLS',
  (flag) => {
    expect(problem([flag])).toContain('use https in --listen-client-urls');
    expect(problem([...HTTPS, flag, '--trusted-ca-file=ca'])).toBeUndefined();
  },
);

it('a CA for peers without TLS prevents a new cluster, but not joining one that is moving to TLS', () => {
  const flags = ['--peer-trusted-ca-file=ca', '--listen-peer-urls=http://127.0.0.1:1'];
  expect(problem(flags)).toContain('use https in --listen-peer-urls');
  expect(problem([...flags, '--initial-cluster-state=existing'])).toBeUndefined();
  expect(problem(['--peer-trusted-ca-file=ca'])).toBeUndefined();
});
