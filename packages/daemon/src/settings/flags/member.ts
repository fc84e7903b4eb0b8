import { type EndpointUrl, valueTypes as type } from '../../flags/index.js';
import { GRPC_ENGINES, type GrpcEngineName } from '../../grpc/index.js';
import { type FlagTable, flag, flagOrDefault, requiredUrls } from '../flag.js';

export interface MemberFlags {
  readonly name: string;
  readonly 'data-dir': string;
  readonly 'wal-dir': string;
  readonly 'snapshot-count': number;
  readonly 'heartbeat-interval': number;
  readonly 'election-timeout': number;
  readonly 'initial-election-tick-advance': boolean;
  readonly 'listen-peer-urls': readonly EndpointUrl[];
  readonly 'listen-client-urls': readonly EndpointUrl[];
  readonly 'listen-client-http-urls': readonly EndpointUrl[];
  readonly 'max-snapshots': number;
  readonly 'max-wals': number;
  readonly 'quota-backend-bytes': number;
  readonly 'backend-batch-interval': number;
  readonly 'backend-batch-limit': number;
  readonly 'max-txn-ops': number;
  readonly 'max-request-bytes': number;
  readonly 'max-concurrent-streams': number;
  readonly 'request-order': 'fair' | 'arrival';
  readonly 'flood-pause': number;
  readonly 'memory-budget': number;
  readonly 'grpc-engine': GrpcEngineName;
  readonly 'grpc-keepalive-min-time': number;
  readonly 'grpc-keepalive-interval': number;
  readonly 'grpc-keepalive-timeout': number;
  readonly 'raft-read-timeout': number;
  readonly 'raft-write-timeout': number;
}

const MAX_UINT32 = 2 ** 32 - 1;
const count = type.integer(0);

export const memberFlags: FlagTable<MemberFlags> = {
  name: flag('Member', type.text, 'default', '3.4', 'Human-readable name of this member, as in --initial-cluster'),
  'data-dir': flag(
    'Member',
    type.text,
    '',
    '3.4',
    'Data directory; empty means NAME.etcd, where NAME is the value of --name',
  ),
  'wal-dir': flag(
    'Member',
    type.text,
    '',
    '3.4',
    'Separate directory for the write-ahead log (WAL), for example on a dedicated disk',
  ),
  'snapshot-count': flagOrDefault(
    'Member',
    type.integer(0),
    '10000',
    '3.4',
    'Number of applied entries between two Raft snapshots',
  ),
  'heartbeat-interval': flag('Member', count, '100', '3.4', 'Heartbeat interval in milliseconds'),
  'election-timeout': flag(
    'Member',
    count,
    '1000',
    '3.4',
    'Election timeout in milliseconds; at least five heartbeat intervals and at most 50000. It also determines the request timeout and the minimum lease TTL',
  ),
  'initial-election-tick-advance': flag(
    'Member',
    type.boolean,
    'true',
    '3.4',
    'Start the first election without waiting for a whole election timeout',
  ),
  'listen-peer-urls': requiredUrls('Member', 'http://localhost:2380', 'Listen addresses for other members'),
  'listen-client-urls': requiredUrls(
    'Member',
    'http://localhost:2379',
    'Listen addresses for clients. They serve gRPC, and also HTTP unless --listen-client-http-urls is set. Use IP addresses, localhost or Unix sockets',
  ),
  'listen-client-http-urls': flag(
    'Member',
    type.urls,
    '',
    '3.5',
    'Listen addresses for HTTP only; --listen-client-urls then serve only gRPC',
  ),
  'max-snapshots': {
    ...flag(
      'Member',
      count,
      '5',
      '3.4',
      'Deprecated and without effect: snapshots are part of the database, not separate files',
    ),
    deprecated: '--max-snapshots is deprecated in 3.6 and will be decommissioned in 3.8.',
  },
  'max-wals': flag('Member', count, '5', '3.4', 'Number of write-ahead log files to keep; 0 keeps all'),
  'quota-backend-bytes': flag(
    'Member',
    type.integer(),
    '0',
    '3.4',
    'Database size in bytes at which the NOSPACE alarm is raised and writes are rejected; 0 means 2 GiB, and a negative value means no limit',
  ),
  'backend-batch-interval': flag(
    'Member',
    type.durationFromZero,
    '0s',
    '3.4',
    'Maximum time before a backend commit; 0 means 100ms',
  ),
  'backend-batch-limit': flag(
    'Member',
    type.negativeAsZero(type.integer()),
    '0',
    '3.4',
    'Maximum number of changes in a backend commit; 0 means 10000',
  ),
  'max-txn-ops': flag(
    'Member',
    count,
    '128',
    '3.4',
    'Maximum number of comparisons in a transaction, and of operations in each of its branches',
  ),
  'max-request-bytes': flag('Member', type.integer(1), '1572864', '3.4', 'Maximum size of a request in bytes'),
  'max-concurrent-streams': flagOrDefault(
    'Member',
    type.integer(0, MAX_UINT32),
    String(MAX_UINT32),
    '3.5',
    'Maximum number of open calls per connection',
  ),
  'request-order': flag(
    'Member',
    type.choice('fair', 'arrival'),
    'fair',
    'Kontiki',
    'Order in which an overloaded member serves requests: fair prefers the connections that have caused the least work; arrival is first come, first served, as in etcd',
  ),
  'memory-budget': flag(
    'Member',
    type.size,
    '0',
    'Kontiki',
    'Memory that the member may use, such as 512MiB. To avoid an OOM kill, it sizes its caches from this budget and refuses writes that do not fit; 0 means the hard limit of the container, or else the memory of the machine',
  ),
  'flood-pause': flag(
    'Member',
    type.duration,
    '0s',
    'Kontiki',
    'Throttle request floods: pause this long between rounds of requests while dozens of connections overload the member. Light clients get lower latency, and the flood gets less throughput. At most 100ms; 0 disables throttling',
  ),
  'grpc-engine': flag(
    'Member',
    type.choice(...GRPC_ENGINES),
    'builtin',
    'Kontiki',
    'HTTP/2 and gRPC implementation for client connections: builtin, or grpc-js, which is slower and has less overload protection',
  ),
  'grpc-keepalive-min-time': flag(
    'Member',
    type.durationFromZero,
    '5s',
    '3.4',
    'Minimum interval between pings from a client. A client that pings more often, or without an open call, is disconnected (GOAWAY)',
  ),
  'grpc-keepalive-interval': flag(
    'Member',
    type.durationFromZero,
    '2h',
    '3.4',
    'Idle time after which a client is pinged; 0 disables pings',
  ),
  'grpc-keepalive-timeout': flag(
    'Member',
    type.durationFromZero,
    '20s',
    '3.4',
    'Timeout for a ping to a client, after which the connection is closed',
  ),
  'raft-read-timeout': flag(
    'Member',
    type.duration,
    '5s',
    '3.5',
    'Idle time after which a connection from another member is closed; at least 5s',
  ),
  'raft-write-timeout': flag(
    'Member',
    type.duration,
    '5s',
    '3.5',
    'How long a write to another member may stall before the connection is closed; at least 5s',
  ),
};
