import type { Flag } from '../command-line/flag.js';

/** Flags of every command. Each has an environment variable: `ETCDCTL_WRITE_OUT` for `--write-out`. */
export const GLOBAL_FLAGS: readonly Flag[] = [
  {
    name: 'endpoints',
    type: 'strings',
    initial: ['127.0.0.1:2379'],
    usage: 'addresses of members, separated by commas',
  },
  { name: 'debug', type: 'bool', usage: 'print the values of all global flags, except passwords and tokens' },
  {
    name: 'write-out',
    short: 'w',
    type: 'string',
    initial: 'simple',
    choices: ['fields', 'json', 'protobuf', 'simple', 'table'],
    usage: 'format of the output: fields, json, protobuf, simple or table',
  },
  { name: 'hex', type: 'bool', usage: 'print keys, values and ids in hexadecimal' },
  { name: 'dial-timeout', type: 'duration', initial: 2_000, usage: 'timeout for connecting and authenticating' },
  {
    name: 'command-timeout',
    type: 'duration',
    initial: 5_000,
    usage: 'timeout for short commands',
  },
  {
    name: 'keepalive-time',
    type: 'duration',
    initial: 2_000,
    usage: 'idle time before a keepalive ping; less than 10s counts as 10s, 0 turns pings off',
  },
  {
    name: 'keepalive-timeout',
    type: 'duration',
    initial: 6_000,
    usage: 'timeout for the response to a keepalive ping',
  },
  { name: 'max-request-bytes', type: 'int', usage: 'maximum size of a request (0: 2 MiB)' },
  { name: 'max-recv-bytes', type: 'int', usage: 'maximum size of a response (0: 2 GiB)' },
  {
    name: 'insecure-transport',
    type: 'bool',
    initial: true,
    usage: 'connect without TLS unless an endpoint or a certificate asks for it',
  },
  {
    name: 'insecure-discovery',
    type: 'bool',
    initial: true,
    usage: 'accept non-TLS endpoints from SRV records; with TLS flags or credentials, only if set explicitly',
  },
  {
    name: 'insecure-skip-tls-verify',
    type: 'bool',
    usage: 'skip verification of server certificates (insecure; for tests only)',
  },
  { name: 'cert', type: 'string', usage: 'TLS client certificate file' },
  { name: 'key', type: 'string', usage: 'private key file for --cert' },
  { name: 'cacert', type: 'string', usage: 'CA certificate file for verifying servers' },
  { name: 'auth-jwt-token', type: 'string', usage: 'JWT for authentication, in place of --user and --password' },
  { name: 'user', type: 'string', usage: 'name[:password] for authentication; prompts for a missing password' },
  { name: 'password', type: 'string', usage: 'password for --user; if set, --user is only the user name' },
  { name: 'discovery-srv', short: 'd', type: 'string', usage: 'domain whose SRV records name the endpoints' },
  { name: 'discovery-srv-name', type: 'string', usage: 'suffix of the SRV service name for --discovery-srv' },
];
