import { type EndpointUrl, valueTypes as type } from '@kontiki/daemon/flags';
import { type LogLevel, logLevel } from '@kontiki/daemon/log';
import { type FlagTable, flag, flagOrDefault } from '../flag.js';

export interface ObservingFlags {
  readonly metrics: 'basic' | 'extensive';
  readonly 'listen-metrics-urls': readonly EndpointUrl[];
  readonly 'enable-pprof': boolean;
  readonly 'enable-distributed-tracing': boolean;
  readonly 'distributed-tracing-address': string;
  readonly 'distributed-tracing-service-name': string;
  readonly 'distributed-tracing-instance-id': string;
  readonly 'distributed-tracing-sampling-rate': number;
  readonly cors: readonly string[];
  readonly 'host-whitelist': readonly string[];
  readonly console: 'auto' | 'on' | 'read-only' | 'off';
  readonly logger: 'zap';
  readonly 'log-outputs': readonly string[];
  readonly 'log-level': LogLevel;
  readonly 'log-format': 'json' | 'console';
  readonly 'enable-log-rotation': boolean;
  readonly 'log-rotation-config-json': string;
  readonly 'warning-unary-request-duration': number;
}

export const observingFlags: FlagTable<ObservingFlags> = {
  metrics: flag(
    'Profiling and monitoring',
    type.choice('basic', 'extensive'),
    'basic',
    '3.4',
    'extensive adds the durations of gRPC streams, and of methods that have not been called yet',
  ),
  'listen-metrics-urls': flag(
    'Profiling and monitoring',
    type.urls,
    '',
    '3.4',
    'Additional listen addresses for /metrics and the health checks',
  ),
  'enable-pprof': flag(
    'Profiling and monitoring',
    type.boolean,
    'false',
    '3.4',
    'Serve profiles of CPU time and memory below /debug/pprof/, to programs on the same machine; also on with --log-level=debug',
  ),
  'enable-distributed-tracing': flag(
    'Profiling and monitoring',
    type.boolean,
    'false',
    '3.6',
    'Send traces of requests to an OpenTelemetry collector: the call, and for writes the disk and the application on each member',
  ),
  'distributed-tracing-address': flag(
    'Profiling and monitoring',
    type.text,
    'localhost:4317',
    '3.6',
    'host:port of the collector; it gets OTLP over gRPC without TLS',
  ),
  'distributed-tracing-service-name': flag(
    'Profiling and monitoring',
    type.text,
    'etcd',
    '3.6',
    'Name of the service in traces; should be the same on all members',
  ),
  'distributed-tracing-instance-id': flag(
    'Profiling and monitoring',
    type.text,
    '',
    '3.6',
    'Id of this member in traces; should differ between members',
  ),
  'distributed-tracing-sampling-rate': flag(
    'Profiling and monitoring',
    type.integer(0, 1_000_000),
    '0',
    '3.6',
    'Calls recorded per million; a caller that sends a traceparent header has decided itself',
  ),
  cors: flag(
    'Security',
    type.origins,
    '*',
    '3.4',
    'Allowed origins of web pages; * allows all. Unless it is set, a member without authentication only allows pages of this machine',
  ),
  'host-whitelist': flag(
    'Security',
    type.list,
    '*',
    '3.4',
    'Accepted host names in plaintext HTTP requests; * accepts all',
  ),
  console: flag(
    'Member',
    { ...type.choice('auto', 'on', 'read-only', 'off'), implicitValue: 'on' },
    'auto',
    'Kontiki',
    'Serve the web console below /console; auto does if only this machine reaches the client addresses; read-only offers no changes there, but permissions are those of the user',
  ),
  logger: flag('Logging', type.choice('zap'), 'zap', '3.4', 'Log format; only zap is supported'),
  'log-outputs': flag(
    'Logging',
    type.list,
    'default',
    '3.4',
    'Log outputs: stdout, stderr and files; default and systemd/journal mean stderr',
  ),
  'log-level': flag(
    'Logging',
    logLevel,
    'info',
    '3.4',
    'Minimum level of logged lines; debug includes one for each request',
  ),
  'log-format': flag(
    'Logging',
    type.choice('json', 'console'),
    'json',
    '3.6',
    'One JSON object per line, or readable columns; if neither this nor --log-outputs is set, a terminal gets readable lines',
  ),
  'enable-log-rotation': flag(
    'Logging',
    type.boolean,
    'false',
    '3.5',
    'Rotate the log file. --log-outputs must name one file, and may also name stdout and stderr',
  ),
  'log-rotation-config-json': flag(
    'Logging',
    type.text,
    '{"maxsize": 100, "maxage": 0, "maxbackups": 0, "localtime": false, "compress": false}',
    '3.5',
    'Size in MiB at which the log is rotated, days and number of backups to keep (0 keeps all), local time in names, gzip',
  ),
  'warning-unary-request-duration': flagOrDefault(
    'Logging',
    type.duration,
    '300ms',
    '3.6',
    'Unary calls that take longer are logged',
  ),
};
