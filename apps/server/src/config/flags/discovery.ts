import { valueTypes as type } from '@kontiki/daemon/flags';
import { type FlagTable, flag } from '../flag.js';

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
    'Name of the new cluster in the registry of --discovery-endpoints; also replaces --initial-cluster-token. Not to be used twice',
  ),
  'discovery-endpoints': flag(
    'Discovery',
    type.list,
    '',
    '3.6',
    'Client URLs of a running cluster, etcd or Kontiki, at which the initial members register and find each other',
  ),
  'discovery-dial-timeout': flag('Discovery', type.duration, '2s', '3.6', 'Timeout of connecting to the registry'),
  'discovery-request-timeout': flag('Discovery', type.duration, '5s', '3.6', 'Timeout of a request to the registry'),
  'discovery-keepalive-time': flag(
    'Discovery',
    type.duration,
    '2s',
    '3.6',
    'Silence after which the registry is pinged during a request',
  ),
  'discovery-keepalive-timeout': flag(
    'Discovery',
    type.duration,
    '6s',
    '3.6',
    'Time without a response to that ping after which the connection is closed',
  ),
  'discovery-insecure-transport': flag(
    'Discovery',
    type.boolean,
    'true',
    '3.6',
    'Connect without TLS to endpoints that name no scheme, unless a certificate or CA is given',
  ),
  'discovery-insecure-skip-tls-verify': flag(
    'Discovery',
    type.boolean,
    'false',
    '3.6',
    'Accept any certificate of the registry. For tests only',
  ),
  'discovery-cert': flag('Discovery', type.text, '', '3.6', 'PEM file with the client certificate for the registry'),
  'discovery-key': flag('Discovery', type.text, '', '3.6', 'The key of --discovery-cert'),
  'discovery-cacert': flag('Discovery', type.text, '', '3.6', 'PEM file with the CAs of the registry'),
  'discovery-user': flag('Discovery', type.text, '', '3.6', 'User of the registry: name, or name:password'),
  'discovery-password': flag('Discovery', type.text, '', '3.6', 'Password of --discovery-user'),
  'discovery-fallback': flag(
    'Discovery',
    type.choice('exit', 'proxy'),
    'exit',
    '3.4',
    'What to do if discovery fails. Only exit is possible, because there is no proxy of API v2',
  ),
};
