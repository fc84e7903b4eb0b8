import { valueTypes as type } from '@kontiki/daemon/flags';
import { type ProxyFlag, proxyFlag } from './arguments.js';

export const GATEWAY_PURPOSE = 'Forwards TCP connections to the servers of a cluster.';

export type GatewayFlags = {
  readonly 'listen-addr': ProxyFlag<string>;
  readonly endpoints: ProxyFlag<readonly string[]>;
  readonly 'discovery-srv': ProxyFlag<string>;
  readonly 'discovery-srv-name': ProxyFlag<string>;
  readonly 'insecure-discovery': ProxyFlag<boolean>;
  readonly 'trusted-ca-file': ProxyFlag<string>;
  readonly 'retry-delay': ProxyFlag<number>;
};

export const gatewayFlags: GatewayFlags = {
  'listen-addr': proxyFlag(type.text, '127.0.0.1:23790', 'Listen address'),
  endpoints: proxyFlag(type.list, '127.0.0.1:2379', 'Client addresses of the cluster'),
  'discovery-srv': proxyFlag(type.text, '', 'DNS domain whose SRV records name the endpoints'),
  'discovery-srv-name': proxyFlag(type.text, '', 'Suffix of the service names: _etcd-client-NAME._tcp'),
  'insecure-discovery': proxyFlag(type.boolean, 'false', 'Accept discovered servers without a valid certificate'),
  'trusted-ca-file': proxyFlag(type.text, '', 'PEM file with the CAs that verify discovered servers'),
  'retry-delay': proxyFlag(type.duration, '1m', 'Delay before a failed endpoint is retried'),
};
