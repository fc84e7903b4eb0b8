import { valueTypes as type } from '../../flags/index.js';
import { type FlagTable, flag, flagOrDefault } from '../flag.js';

export interface DiscoveryFlags {
  readonly 'discovery-srv': string;
  readonly 'discovery-srv-name': string;
  readonly 'discovery-token': string;
  readonly 'discovery-endpoints': readonly string[];
  readonly 'discovery-dial-timeout': number;
  readonly 'discovery-request-timeout': number;
  readonly 'discovery-keepalive-time': number;
  readonly 'discovery-keepalive-timeout': number;
  readonly 'discovery-insecure-transport': boolean;
  readonly 'discovery-insecure-skip-tls-verify': boolean;
  readonly 'discovery-cert': string;
  readonly 'discovery-key': string;
  readonly 'discovery-cacert': string;
  readonly 'discovery-user': string;
  readonly 'discovery-password': string;
  readonly 'discovery-fallback': 'exit' | 'proxy';
}

export const discoveryFlags: FlagTable<DiscoveryFlags> = {
  'discovery-srv': flag(
    'Discovery',
    type.text,
    '',
    '3.4',
    'DNS domain whose SRV records name the initial members: _etcd-server-ssl._tcp for https, _etcd-server._tcp for http',
  ),
  'discovery-srv-name': flag(
    'Discovery',
    type.text,
    '',
    '3.4',
    'Suffix of the service names of --discovery-srv: _etcd-server-NAME._tcp',
  ),
  'discovery-token': flag(
    'Discovery',
    type.text,
    '',
    '3.6',
    'Name of the new cluster in the discovery service; also replaces --initial-cluster-token. Never reuse a token',
  ),
  'discovery-endpoints': flag(
    'Discovery',
    type.list,
    '',
    '3.6',
    'Client URLs of the discovery service: a running etcd or Kontiki cluster in which the initial members register and find each other',
  ),
  'discovery-dial-timeout': flagOrDefault(
    'Discovery',
    type.durationFromZero,
    '2s',
    '3.6',
    'Timeout for connecting to the discovery service',
  ),
  'discovery-request-timeout': flagOrDefault(
    'Discovery',
    type.durationFromZero,
    '5s',
    '3.6',
    'Timeout for a request to the discovery service',
  ),
  'discovery-keepalive-time': flagOrDefault(
    'Discovery',
    type.durationFromZero,
    '2s',
    '3.6',
    'Idle time after which the discovery service is pinged during a request',
  ),
  'discovery-keepalive-timeout': flagOrDefault(
    'Discovery',
    type.durationFromZero,
    '6s',
    '3.6',
    'Timeout for a ping to the discovery service, after which the connection is closed',
  ),
  'discovery-insecure-transport': flag(
    'Discovery',
    type.boolean,
    'true',
    '3.6',
    'Connect without TLS to discovery endpoints that have no URL scheme, unless a certificate or CA is given',
  ),
  'discovery-insecure-skip-tls-verify': flag(
    'Discovery',
    type.boolean,
    'false',
    '3.6',
    'Do not verify the certificate of the discovery service. For tests only',
  ),
  'discovery-cert': flag(
    'Discovery',
    type.text,
    '',
    '3.6',
    'PEM file with the client certificate for the discovery service',
  ),
  'discovery-key': flag('Discovery', type.text, '', '3.6', 'Private key file for --discovery-cert'),
  'discovery-cacert': flag(
    'Discovery',
    type.text,
    '',
    '3.6',
    'PEM file with the CAs that verify the discovery service',
  ),
  'discovery-user': flag('Discovery', type.text, '', '3.6', 'User for the discovery service: name, or name:password'),
  'discovery-password': flag('Discovery', type.text, '', '3.6', 'Password of --discovery-user'),
  'discovery-fallback': flag(
    'Discovery',
    type.choice('exit', 'proxy'),
    'exit',
    '3.4',
    'What to do if discovery fails. Only exit is supported, because there is no v2 proxy',
  ),
};
