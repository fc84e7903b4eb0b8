import { type EndpointUrl, isReachable, isSecure, type Parsed } from '@kontiki/daemon/flags';
import type { FlagValues, Warning } from '@kontiki/daemon/settings';
import { asksForCertificates, type SideFlags, type TlsOptions, type TlsSide, tlsSide } from '@kontiki/daemon/tls';
import type { ServerOptions } from './options.js';

/** Validates the certificate flags of both sides. Those for peers have the prefix `peer-`. */
export function tlsSides(values: FlagValues): Parsed<Pick<TlsOptions, 'client' | 'peer'>> {
  const [client, peer] = [tlsSide(clientFlags(values)), tlsSide(peerFlags(values))];
  if ('problem' in client) return client;
  if ('problem' in peer) return peer;
  if (
    values['client-cert-auth'] &&
    ![...values['listen-client-urls'], ...values['listen-client-http-urls']].some(isSecure)
  ) {
    return {
      problem:
        '--client-cert-auth is set, but no client URL uses TLS, so clients without a certificate would be admitted: ' +
        'use https in --listen-client-urls, or remove --client-cert-auth',
    };
  }
  const selfSigned = [client.value, peer.value].some(({ certificate }) => certificate === 'self-signed');
  if (selfSigned && values['self-signed-cert-validity'] === 0) {
    return { problem: 'selfSignedCertValidity is invalid,it should be greater than 0' };
  }
  return { value: { client: client.value, peer: peer.value } };
}

function clientFlags(values: FlagValues): SideFlags {
  return {
    name: 'client',
    listens: [...values['listen-client-urls'], ...values['listen-client-http-urls'], ...values['listen-metrics-urls']],
    metrics: values['listen-metrics-urls'],
    own: [values['cert-file'], values['key-file']],
    dial: [values['client-cert-file'], values['client-key-file']],
    auto: values['auto-tls'],
    auth: values['client-cert-auth'],
    ca: values['trusted-ca-file'],
    crl: values['client-crl-file'],
    commonNames: values['client-cert-allowed-cn'],
    hostnames: values['client-cert-allowed-hostname'],
    checkAddress: false,
  };
}

function peerFlags(values: FlagValues): SideFlags {
  return {
    name: 'peer',
    listens: values['listen-peer-urls'],
    own: [values['peer-cert-file'], values['peer-key-file']],
    dial: [values['peer-client-cert-file'], values['peer-client-key-file']],
    auto: values['peer-auto-tls'],
    auth: values['peer-client-cert-auth'],
    ca: values['peer-trusted-ca-file'],
    crl: values['peer-crl-file'],
    commonNames: values['peer-cert-allowed-cn'],
    hostnames: values['peer-cert-allowed-hostname'],
    checkAddress: !values['peer-skip-client-san-verification'],
  };
}

/** Warns of flags about certificates that do not have the effect which their user may expect. */
export function certificateFlagWarnings(values: FlagValues): readonly Warning[] {
  const [client, peer] = [clientFlags(values), peerFlags(values)];
  const isSelfSigned = ({ auto, own, listens }: SideFlags): boolean => auto && own[0] === '' && listens.some(isSecure);
  const messages: string[] = [];
  if (isSelfSigned(client) && client.auth) {
    messages.push('client certificates are no logins with --auto-tls, as in etcd: set --cert-file and --key-file');
  }
  for (const side of [client, peer].filter((each) => isSelfSigned(each) && each.ca !== '')) {
    const prefix = side === client ? '--' : '--peer-';
    messages.push(
      `${side.name}s need a certificate of ${prefix}trusted-ca-file, which etcd ignores beside ${prefix}auto-tls: ` +
        'to admit all as etcd does, remove the flags about their certificates',
    );
  }
  return [...plaintextWarnings(values), ...messages.map((message) => ({ message, fields: {} }))];
}

/** Why no new member is created: it is to check certificates, but has no address at which anybody would present one. */
export function plaintextProblem(values: FlagValues, given: ReadonlySet<string>): string | undefined {
  // Members that move to TLS have a CA before they have https. By default, only this machine reaches the peer address.
  const foundsPlainCluster =
    given.has('listen-peer-urls') &&
    values['initial-cluster-state'] === 'new' &&
    !/=\s*(https|unixs):/.test(values['initial-cluster']);
  const side = [clientFlags(values), ...(foundsPlainCluster ? [peerFlags(values)] : [])].find(
    (each) => (each.ca !== '' || asksForCertificates(each)) && !each.listens.some(isSecure),
  );
  if (side === undefined) return undefined;
  const { name } = side;
  return (
    `certificates of ${name}s are to be checked, but no ${name} URL uses TLS, so all would be admitted: use https in ` +
    `--listen-${name}-urls, or remove --${name === 'peer' ? 'peer-' : ''}trusted-ca-file and the other flags that ` +
    'demand, restrict or revoke these certificates'
  );
}

/** Warns if client certificates are required but no address uses TLS, so that none is ever checked. */
function plaintextWarnings(values: FlagValues): readonly Warning[] {
  return [clientFlags(values), peerFlags(values)]
    .filter((given) => given.ca === '' && !given.listens.some(isSecure) && asksForCertificates(given))
    .map(({ name }) => ({
      message: `no certificates are required of ${name}s: none of their addresses is https`,
      fields: { side: name },
    }));
}

/** Warns of unencrypted addresses that other machines can reach, and of ignored certificates. */
export function tlsWarnings({ listening, tls }: ServerOptions): readonly Warning[] {
  const { clientUrls, clientHttpUrls, peerUrls } = listening;
  const open = (urls: readonly EndpointUrl[]): readonly string[] =>
    urls.filter((url) => isReachable(url) && !isSecure(url)).map((url) => url.text);
  const toClients = open([...clientUrls, ...clientHttpUrls]);
  const toPeers = open(peerUrls);
  const warnings: Warning[] = [];
  if (toClients.length > 0) {
    warnings.push({
      message:
        'serving clients of other machines without TLS; every process that reaches the address can read and write',
      fields: { 'listen-client-urls': toClients },
    });
  }
  if (toPeers.length > 0) {
    warnings.push({
      message:
        'serving members of other machines without TLS; every process that reaches the address can pose as a member',
      fields: { 'listen-peer-urls': toPeers },
    });
  }
  return [
    ...warnings,
    // Metrics are often served in plain text beside encrypted client addresses, on purpose.
    ...unused(tls.client, 'client', [...clientUrls, ...clientHttpUrls]),
    ...unused(tls.peer, 'peer', peerUrls),
  ];
}

function unused(
  { certificate, trustedCaFile }: TlsSide,
  name: 'client' | 'peer',
  urls: readonly EndpointUrl[],
): readonly Warning[] {
  // etcd's texts.
  const [scheme, flag] =
    name === 'client' ? ['http or unix', '--client-cert-auth'] : ['HTTP', '--peer-client-cert-auth'];
  return urls
    .filter((url) => !isSecure(url))
    .flatMap(({ text }) =>
      [
        ...(certificate === undefined
          ? []
          : [`scheme is ${scheme} while key and cert files are present; ignoring key and cert files`]),
        ...(trustedCaFile === undefined
          ? []
          : [`scheme is ${scheme} while ${flag} is enabled; ignoring client cert auth for this URL`]),
      ].map((message) => ({ message, fields: { [`${name}-url`]: text } })),
    );
}
