import { valueTypes as type } from '@kontiki/daemon/flags';
import { type ProxyFlags, proxyFlag } from './arguments.js';

export const GATEWAY_PURPOSE = 'Forwards TCP connections to the servers of a cluster.';

export const gatewayFlags = {
  'listen-addr': proxyFlag(type.text, '127.0.0.1:23790', 'Listen address'),
  endpoints: proxyFlag(type.list, '127.0.0.1:2379', 'Client addresses of the cluster'),
  'discovery-srv': proxyFlag(type.text, '', 'DNS domain whose SRV records name the endpoints'),
  'discovery-srv-name': proxyFlag(type.text, '', 'Suffix of the service names: _etcd-client-NAME._tcp'),
  'insecure-discovery': proxyFlag(type.boolean, 'false', 'Accept discovered servers without a valid certificate'),
  'trusted-ca-file': proxyFlag(type.text, '', 'PEM file with the CAs of discovered servers'),
  'retry-delay': proxyFlag(type.duration, '1m', 'Time after which a failed endpoint is tried again'),
} as const satisfies ProxyFlags;
