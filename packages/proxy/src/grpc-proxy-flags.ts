import { valueTypes as type } from '@kontiki/daemon/flags';
import { GRPC_ENGINES, type GrpcEngineName } from '@kontiki/daemon/grpc';
import { type ProxyFlag, proxyFlag } from './arguments.js';

export const GRPC_PROXY_PURPOSE =
  'Forwards gRPC calls to the servers of a cluster. Identical watches are coalesced into one.';

/** The default limit of servers. */
export const DEFAULT_MAX_SEND_BYTES = 1_572_864;
export const MAX_RECV_BYTES: number = 2 ** 31 - 1;
export const DEFAULT_PING_TIMEOUT_MS = 20_000;

export type GrpcProxyFlags = {
  readonly 'listen-addr': ProxyFlag<string>;
  readonly endpoints: ProxyFlag<readonly string[]>;
  readonly 'endpoints-auto-sync-interval': ProxyFlag<number>;
  readonly 'discovery-srv': ProxyFlag<string>;
  readonly 'discovery-srv-name': ProxyFlag<string>;
  readonly 'insecure-discovery': ProxyFlag<boolean>;
  readonly 'cache-max-age': ProxyFlag<number>;
  readonly 'cache-max-bytes': ProxyFlag<number>;
  readonly namespace: ProxyFlag<string>;
  readonly 'advertise-client-url': ProxyFlag<string>;
  readonly 'resolver-prefix': ProxyFlag<string>;
  readonly 'resolver-ttl': ProxyFlag<number>;
  readonly 'metrics-addr': ProxyFlag<string>;
  readonly 'max-send-bytes': ProxyFlag<number>;
  readonly 'max-recv-bytes': ProxyFlag<number>;
  readonly 'max-concurrent-streams': ProxyFlag<number>;
  readonly 'dial-keepalive-time': ProxyFlag<number>;
  readonly 'dial-keepalive-timeout': ProxyFlag<number>;
  readonly 'permit-without-stream': ProxyFlag<boolean>;
  readonly 'grpc-engine': ProxyFlag<GrpcEngineName>;
  readonly 'grpc-keepalive-min-time': ProxyFlag<number>;
  readonly 'grpc-keepalive-interval': ProxyFlag<number>;
  readonly 'grpc-keepalive-timeout': ProxyFlag<number>;
  readonly cert: ProxyFlag<string>;
  readonly key: ProxyFlag<string>;
  readonly cacert: ProxyFlag<string>;
  readonly 'insecure-skip-tls-verify': ProxyFlag<boolean>;
  readonly 'cert-file': ProxyFlag<string>;
  readonly 'key-file': ProxyFlag<string>;
  readonly 'trusted-ca-file': ProxyFlag<string>;
  readonly 'client-crl-file': ProxyFlag<string>;
  readonly 'auto-tls': ProxyFlag<boolean>;
  readonly 'self-signed-cert-validity': ProxyFlag<number>;
  readonly 'data-dir': ProxyFlag<string>;
  readonly 'listen-cipher-suites': ProxyFlag<readonly string[]>;
  readonly 'tls-min-version': ProxyFlag<string>;
  readonly 'tls-max-version': ProxyFlag<string>;
  readonly 'enable-pprof': ProxyFlag<boolean>;
  readonly 'experimental-serializable-ordering': ProxyFlag<boolean>;
  readonly 'experimental-leasing-prefix': ProxyFlag<string>;
  readonly 'experimental-enable-grpc-logging': ProxyFlag<boolean>;
  readonly debug: ProxyFlag<boolean>;
};

/** The flags of `etcd grpc-proxy start`, and those of the cache. */
export const grpcProxyFlags: GrpcProxyFlags = {
  'listen-addr': proxyFlag(type.text, '127.0.0.1:23790', 'Listen address'),
  endpoints: proxyFlag(type.list, '127.0.0.1:2379', 'Client addresses of the cluster'),
  'endpoints-auto-sync-interval': proxyFlag(
    type.duration,
    '0s',
    'Interval at which the endpoints are updated from the member list of the cluster; 0 disables updates',
  ),
  'discovery-srv': proxyFlag(type.text, '', 'DNS domain whose SRV records name the endpoints'),
  'discovery-srv-name': proxyFlag(type.text, '', 'Suffix of the service names: _etcd-client-NAME._tcp'),
  'insecure-discovery': proxyFlag(type.boolean, 'false', 'Accept discovered servers without a valid certificate'),
  'cache-max-age': proxyFlag(
    type.duration,
    '1s',
    'Maximum age of a cached response. Only serializable reads without an authentication token are cached, and a change to their keys invalidates them; 0 disables the cache',
  ),
  'cache-max-bytes': proxyFlag(
    type.integer(0),
    '67108864',
    'Maximum size of the cache in bytes; the oldest responses are evicted first',
  ),
  namespace: proxyFlag(
    type.text,
    '',
    'Prefix that is added to all keys and hidden from clients. Unlike in etcd, it also applies to locks and elections, so these are not shared with the clients of an etcd proxy',
  ),
  'advertise-client-url': proxyFlag(
    type.text,
    '127.0.0.1:23790',
    'Address that clients see in the member list; if empty, they see the addresses of the members',
  ),
  'resolver-prefix': proxyFlag(type.text, '', 'Key prefix under which the proxies of a cluster register'),
  'resolver-ttl': proxyFlag(
    type.negativeAsZero(type.integer()),
    '0',
    'TTL in seconds of the registration under --resolver-prefix',
  ),
  'metrics-addr': proxyFlag(type.text, '', 'Additional listen address for /metrics and /health, as a URL'),
  'max-send-bytes': proxyFlag(
    type.negativeAsZero(type.integer()),
    String(DEFAULT_MAX_SEND_BYTES),
    'Maximum size of a request in bytes. With the default or 0, the proxy forwards requests of up to 2 MiB, and the servers apply their own limit',
  ),
  'max-recv-bytes': proxyFlag(
    type.negativeAsZero(type.integer()),
    String(MAX_RECV_BYTES),
    'Maximum size of a response in bytes; 0 means the default',
  ),
  'max-concurrent-streams': proxyFlag(
    type.integer(0, 2 ** 32 - 1),
    '4294967295',
    'Maximum number of open calls per connection',
  ),
  'dial-keepalive-time': proxyFlag(type.duration, '0s', 'Idle time after which a server is pinged; 0 disables pings'),
  'dial-keepalive-timeout': proxyFlag(type.duration, '20s', 'Timeout for a ping to a server; 0 means the default'),
  'permit-without-stream': proxyFlag(type.boolean, 'false', 'Ping servers even while no call is open'),
  'grpc-engine': proxyFlag(
    type.choice(...GRPC_ENGINES),
    'builtin',
    'HTTP/2 and gRPC implementation for client connections: builtin or grpc-js',
  ),
  'grpc-keepalive-min-time': proxyFlag(type.durationFromZero, '5s', 'Minimum interval between pings from a client'),
  'grpc-keepalive-interval': proxyFlag(
    type.duration,
    '2h',
    'Idle time after which a client is pinged; 0 disables pings',
  ),
  'grpc-keepalive-timeout': proxyFlag(type.duration, '20s', 'Timeout for a ping to a client'),
  cert: proxyFlag(type.text, '', 'PEM file with the client certificate for the servers. It must have no Common Name'),
  key: proxyFlag(type.text, '', 'Private key file for --cert'),
  cacert: proxyFlag(type.text, '', 'PEM file with the CAs that verify the servers'),
  'insecure-skip-tls-verify': proxyFlag(type.boolean, 'false', 'Do not verify server certificates. For tests only'),
  'cert-file': proxyFlag(type.text, '', 'PEM file with the server certificate that clients see'),
  'key-file': proxyFlag(type.text, '', 'Private key file for --cert-file'),
  'trusted-ca-file': proxyFlag(
    type.text,
    '',
    'PEM file with the CAs that verify clients. If set, every client needs a certificate',
  ),
  'client-crl-file': proxyFlag(type.text, '', 'Certificate revocation list for clients'),
  'auto-tls': proxyFlag(type.boolean, 'false', 'Without --cert-file, create a self-signed certificate'),
  'self-signed-cert-validity': proxyFlag(
    type.integer(0),
    '1',
    'Validity in years of the certificate that --auto-tls creates',
  ),
  'data-dir': proxyFlag(type.text, 'default.proxy', 'Directory for the certificate that --auto-tls creates'),
  'listen-cipher-suites': proxyFlag(type.list, '', 'TLS 1.2 cipher suites by their Go names'),
  'tls-min-version': proxyFlag(type.text, 'TLS1.2', 'Minimum TLS version: TLS1.2 or TLS1.3'),
  'tls-max-version': proxyFlag(type.text, '', 'Maximum TLS version: TLS1.2 or TLS1.3'),
  'enable-pprof': proxyFlag(
    type.boolean,
    'false',
    'Serve CPU and memory profiles at /debug/pprof/ to clients on the same machine',
  ),
  'experimental-serializable-ordering': proxyFlag(
    type.boolean,
    'false',
    'Make serializable reads linearizable, so that a client never reads older data than before. These reads are then not cached',
  ),
  'experimental-leasing-prefix': proxyFlag(
    type.text,
    '',
    'Not supported, because it is safe only if every writer of the cluster uses it. See --cache-max-age',
  ),
  'experimental-enable-grpc-logging': proxyFlag(type.boolean, 'false', 'Log each call'),
  debug: proxyFlag(type.boolean, 'false', 'Enable debug logging'),
};
