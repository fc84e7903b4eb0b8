import type { Parsed } from '@kontiki/daemon/flags';
import type { FlagValues } from '@kontiki/daemon/settings';
import type { DiscoveryOptions, RegistryOptions } from './options.js';

/** The options of `--discovery-…`; `undefined` if discovery is not used. Messages are those of etcd where it has one. */
export function discoveryOptions(flags: FlagValues): Parsed<DiscoveryOptions | undefined> {
  const domain = flags['discovery-srv'];
  const endpoints = flags['discovery-endpoints'];
  const token = flags['discovery-token'];
  if ([flags['initial-cluster'] !== '', domain !== '', endpoints.length > 0].filter(Boolean).length > 1) {
    return {
      problem:
        'multiple discovery or bootstrap flags are set. Choose one of "initial-cluster", "discovery-endpoints" or "discovery-srv"',
    };
  }
  if ((token !== '') !== endpoints.length > 0) {
    return { problem: 'both --discovery-token and --discovery-endpoints must be set' };
  }
  if (domain === '' && endpoints.length === 0) return { value: undefined };
  if (flags['discovery-fallback'] === 'proxy') {
    return { problem: 'v2 proxy is deprecated, and --discovery-fallback can\'t be configured as "proxy"' };
  }
  return domain === ''
    ? registryOptions(flags)
    : { value: { kind: 'srv', domain, serviceName: flags['discovery-srv-name'] } };
}

function registryOptions(flags: FlagValues): Parsed<RegistryOptions> {
  if (flags['initial-cluster-state'] === 'existing') {
    return {
      problem:
        '--discovery-endpoints finds the members of a new cluster: set --initial-cluster to join an existing one',
    };
  }
  const pathOf = (name: 'discovery-cert' | 'discovery-key' | 'discovery-cacert'): string | undefined =>
    flags[name] === '' ? undefined : flags[name];
  const tls = {
    certFile: pathOf('discovery-cert'),
    keyFile: pathOf('discovery-key'),
    caFile: pathOf('discovery-cacert'),
    verify: !flags['discovery-insecure-skip-tls-verify'],
  };
  if ((tls.certFile === undefined) !== (tls.keyFile === undefined)) {
    return { problem: '--discovery-cert and --discovery-key must both be set, or neither' };
  }
  const isSecure =
    !flags['discovery-insecure-transport'] || !tls.verify || tls.certFile !== undefined || tls.caFile !== undefined;
  const endpoints: RegistryOptions['endpoints'][number][] = [];
  for (const text of flags['discovery-endpoints']) {
    const [, scheme, address = ''] = /^(?:(https?):\/\/)?([^/]+:\d+)\/?$/.exec(text) ?? [];
    if (address === '') return { problem: `--discovery-endpoints: expected host:port or a URL instead of ${text}` };
    endpoints.push({ address, secure: scheme === undefined ? isSecure : scheme === 'https' });
  }
  const [, user = '', password] = /^([^:]*)(?::(.*))?$/s.exec(flags['discovery-user']) ?? [];
  if (user !== '' && password === undefined && flags['discovery-password'] === '') {
    return { problem: '--discovery-user needs a password: set --discovery-password, or name:password' };
  }
  return {
    value: {
      kind: 'registry',
      token: flags['discovery-token'],
      endpoints,
      dialTimeoutMs: flags['discovery-dial-timeout'],
      requestTimeoutMs: flags['discovery-request-timeout'],
      keepaliveMs: flags['discovery-keepalive-time'],
      keepaliveTimeoutMs: flags['discovery-keepalive-timeout'],
      tls,
      user: user === '' ? undefined : { name: user, password: flags['discovery-password'] || (password ?? '') },
    },
  };
}
