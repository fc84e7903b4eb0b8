import type { ConnectionOptions } from 'node:tls';
import { distinctListeners, type EndpointUrl, isSecure, parseUrls } from '@kontiki/daemon/flags';
import { type GrpcEngineOptions, needsBuiltinEngine, unknownPath } from '@kontiki/daemon/grpc';
import { loadGrpcJs } from '@kontiki/daemon/grpc-js';
import { createHttp2Handler, createPageGuard, Http2Server, HttpServer } from '@kontiki/daemon/http';
import type { ServerLogger } from '@kontiki/daemon/log';
import { ConnectionLimit, IdleConnections, listen } from '@kontiki/daemon/net';
import { CleanupStack } from '@kontiki/daemon/process';
import { openProfiles } from '@kontiki/daemon/profiling';
import { createTlsHandshaker, type TlsOptions, tlsSide, tlsVersions } from '@kontiki/daemon/tls';
import { GrpcServer } from '@kontiki/grpc';
import { GrpcChannel } from '@kontiki/grpc/client';
import type { Logger } from '@kontiki/std';
import { systemClock, systemRandom } from '@kontiki/std/node';
import type { ValuesOf } from './arguments.js';
import { openDialTls } from './dial-tls.js';
import { resolveEndpoints } from './endpoints.js';
import {
  DEFAULT_MAX_SEND_BYTES,
  DEFAULT_PING_TIMEOUT_MS,
  type grpcProxyFlags,
  MAX_RECV_BYTES,
} from './grpc-proxy-flags.js';
import { OwnAddress } from './own-address.js';
import { openProxyMethods } from './proxy-methods.js';
import { proxyRoutes } from './proxy-routes.js';
import { syncEndpoints } from './sync-endpoints.js';

type Values = ValuesOf<typeof grpcProxyFlags>;

/** Members list the connections with this name and number as one client. */
const USER_AGENT = `kontiki-grpc-proxy/${systemRandom.int(2 ** 30)}`;

const clock = systemClock;
const GRACE_MS = 1000;
/** What servers accept beyond their limit for requests, in order to answer with their own error. */
const OVERHEAD_BYTES = 512 * 1024;
/** Output that is copied for one slow client. Further events wait where clients share them. */
const STREAM_BUFFER_BYTES = 32 * 1024;
const MAX_STREAMS = 2 ** 31 - 1;

/**
 * @param given  the flags on the command line
 * @returns the function that stops it
 * @throws Error that names the flag that cannot be used
 */
export async function startGrpcProxy(
  values: Values,
  logger: ServerLogger,
  given: ReadonlySet<string> = new Set(),
): Promise<() => Promise<void>> {
  checkFlags(values, given);
  const stopSteps = new CleanupStack();
  try {
    await start(values, logger.named('grpc-proxy'), stopSteps);
    return () => stopSteps.run();
  } catch (error) {
    return stopSteps.abort(error);
  }
}

async function start(values: Values, log: Logger, stopSteps: CleanupStack): Promise<void> {
  const createEngine = values['grpc-engine'] === 'grpc-js' ? loadGrpcJs({ logger: log }) : undefined;
  const { urls: clientUrls, tls } = listenerOptions(values);
  const metricsUrls = metricsUrlsOf(values);
  const dial = await openDialTls(values, { clock, logger: log });
  stopSteps.push(() => dial.close());
  const endpoints = await resolveEndpoints(values, dial.options, log, dial.isConfigured);
  const own = await OwnAddress.of(values['listen-addr']);
  await own.checkEndpoints(endpoints, log);
  const { methods, upstream, watches, cache, close } = openProxyMethods(values, {
    endpoints,
    createChannel: ({ address, secure }) => createChannel(values, address, secure, dial.options),
    clock,
    random: systemRandom,
    logger: log,
  });
  stopSteps.push(close);
  const syncMs = values['endpoints-auto-sync-interval'];
  if (syncMs > 0) {
    const needsTls = endpoints.every(({ secure }) => secure);
    const timer = clock.every(syncMs, () => void syncEndpoints({ upstream, own, needsTls, logger: log }));
    stopSteps.push(() => timer.cancel());
  }

  const maxSendBytes = values['max-send-bytes'] || DEFAULT_MAX_SEND_BYTES;
  const intervalMs = values['grpc-keepalive-interval'];
  const engine: GrpcEngineOptions = {
    methods,
    clock,
    logger: log,
    limits: {
      maxReceiveBytes: maxSendBytes + (maxSendBytes === DEFAULT_MAX_SEND_BYTES ? OVERHEAD_BYTES : 0),
      maxConcurrentStreams: Math.min(values['max-concurrent-streams'] || MAX_STREAMS, MAX_STREAMS),
      streamHighWaterBytes: STREAM_BUFFER_BYTES,
      keepaliveIntervalMs: intervalMs > 0 ? intervalMs : Number.POSITIVE_INFINITY,
      ...(values['grpc-keepalive-timeout'] > 0 && { keepaliveTimeoutMs: values['grpc-keepalive-timeout'] }),
    },
  };
  const grpc =
    createEngine?.(engine) ??
    new GrpcServer({
      ...engine,
      unknownPath: (path) => unknownPath(path, methods),
      limits: { ...engine.limits, minPingIntervalMs: values['grpc-keepalive-min-time'] },
    });
  const profiles = values['enable-pprof'] ? await openProfiles() : undefined;
  stopSteps.push(() => profiles?.close());
  const routes = proxyRoutes({ upstream, tls: dial.options, watches, cache });
  const guard = createPageGuard({ urls: [`http://${values['advertise-client-url'].replace(/^\w+:\/\//, '')}`] });
  const idle = new IdleConnections(clock);
  const httpOptions = { access: undefined, guard, idle, clock, logger: log };
  const http = new HttpServer({ ...httpOptions, routes: new Map([...routes, ...(profiles?.routes ?? [])]) });
  // Others than clients may reach that address, so it has no profiles.
  const metrics = new HttpServer({ ...httpOptions, routes });
  // Over TLS, curl and Prometheus negotiate HTTP/2, unless the engine makes the listeners prefer HTTP/1.1.
  const web = createHttp2Handler(http, true);
  const metricsOverHttp2 = new Http2Server(metrics, { clock, logger: log });
  const handlers = {
    grpc: (socket, { secure, onFirstRequest }) =>
      grpc.accept(socket, { onGreeted: onFirstRequest, ...(secure && { web }) }),
    http: (socket, connection) => http.accept(socket, connection),
  } satisfies Parameters<typeof listen>[1];

  const handshaker = await createTlsHandshaker({
    name: 'client',
    side: tls.client,
    tls,
    urls: clientUrls,
    prefersHttp1: createEngine !== undefined,
    dataDirectory: values['data-dir'],
    clock,
    logger: log,
  });
  stopSteps.push(() => handshaker?.close());
  const options = { clock, logger: log, tls: handshaker?.handshaker, connectionLimit: ConnectionLimit.ofProcess(idle) };
  const listeners = [await listen(clientUrls, handlers, options)];
  stopSteps.push(async () => {
    // Watch streams stay open for the grace period, in which the notifications arrive.
    watches.notifyProgress();
    await Promise.all([
      grpc.drain(GRACE_MS),
      ...[http, metrics, metricsOverHttp2, ...listeners].map((each) => each.close(GRACE_MS)),
    ]);
  });
  log.info('listening for gRPC proxy client requests', { address: values['listen-addr'] });
  listeners.push(
    await listen(
      metricsUrls,
      {
        http: (socket, info) => metrics.accept(socket, info),
        ...(createEngine === undefined && { grpc: (socket, info) => metricsOverHttp2.accept(socket, info) }),
      },
      { ...options, checkAddress: true },
    ),
  );
  log.info('started gRPC proxy', {
    address: listeners[0]!.urls.join(),
    endpoints: endpoints.map(({ address }) => address),
  });
}

/** @throws Error if flags contradict each other, or one would have no effect */
function checkFlags(values: Values, given: ReadonlySet<string>): void {
  const limitsPings = given.has('grpc-keepalive-min-time') && values['grpc-keepalive-min-time'] > 0;
  if (values['grpc-engine'] === 'grpc-js' && limitsPings) {
    throw new Error(needsBuiltinEngine('--grpc-keepalive-min-time', 'does not limit the pings of clients'));
  }
  if (values['experimental-leasing-prefix'] !== '') {
    throw new Error(
      '--experimental-leasing-prefix is not supported: every writer would have to use it; see --cache-max-age',
    );
  }
  const { 'resolver-prefix': prefix, 'resolver-ttl': ttlSeconds } = values;
  if (prefix !== '' && ttlSeconds === 0) throw new Error('invalid resolver-ttl 0: --resolver-prefix needs one');
  if (prefix === '' && ttlSeconds > 0) throw new Error('invalid resolver-prefix "": --resolver-ttl needs one');
  if (prefix !== '' && values['advertise-client-url'] === '') {
    throw new Error('invalid advertise-client-url "": --resolver-prefix needs an address to register');
  }
  if (values['auto-tls'] && values['self-signed-cert-validity'] === 0) {
    throw new Error('--self-signed-cert-validity must be at least 1 with --auto-tls');
  }
  for (const name of ['key-file', 'trusted-ca-file', 'client-crl-file'] as const) {
    if (values[name] === '' || servesTls(values)) continue;
    throw new Error(`--${name} needs --cert-file: without it the proxy would let in every client, without TLS`);
  }
}

function servesTls(values: Values): boolean {
  return values['cert-file'] !== '' || values['auto-tls'];
}

function metricsUrlsOf(values: Values): readonly EndpointUrl[] {
  if (values['metrics-addr'] === '') return [];
  const parsed = parseUrls(values['metrics-addr']);
  if ('problem' in parsed) throw new Error(`--metrics-addr: ${parsed.problem}`);
  if (parsed.value.some(isSecure) && !servesTls(values)) {
    throw new Error('--metrics-addr: an address with TLS needs --cert-file and --key-file, or --auto-tls');
  }
  return parsed.value;
}

/** The same checks of certificates, versions and cipher suites as for a server. @throws Error */
function listenerOptions(values: Values): {
  readonly urls: readonly EndpointUrl[];
  readonly tls: Omit<TlsOptions, 'peer'>;
} {
  const address = values['listen-addr'].replace(/^:/, '[::]:');
  const parsed = parseUrls(`${servesTls(values) ? 'https' : 'http'}://${address}`);
  if ('problem' in parsed) throw new Error(`--listen-addr: ${parsed.problem}`);
  const versions = tlsVersions({ ...values, 'cipher-suites': values['listen-cipher-suites'] });
  if ('problem' in versions) throw new Error(versions.problem);
  const client = tlsSide({
    name: 'client',
    listens: parsed.value,
    own: [values['cert-file'], values['key-file']],
    dial: ['', ''],
    auto: values['auto-tls'],
    auth: false,
    ca: values['trusted-ca-file'],
    crl: values['client-crl-file'],
    commonNames: [],
    hostnames: [],
    checkAddress: false,
  });
  if ('problem' in client) throw new Error(client.problem);
  const selfSignedYears = values['self-signed-cert-validity'];
  return {
    urls: distinctListeners(parsed.value),
    tls: { versions: versions.value, client: client.value, selfSignedYears, readableKeys: undefined },
  };
}

function createChannel(values: Values, address: string, secure: boolean, tls: ConnectionOptions): GrpcChannel {
  const { 'dial-keepalive-time': timeMs, 'dial-keepalive-timeout': timeoutMs } = values;
  return new GrpcChannel({
    address,
    clock,
    ...(secure && { tls }),
    userAgent: USER_AGENT,
    maxMessageBytes: Math.min(values['max-recv-bytes'] || MAX_RECV_BYTES, MAX_RECV_BYTES),
    keepalive: {
      timeMs: timeMs > 0 ? timeMs : Number.POSITIVE_INFINITY,
      timeoutMs: timeoutMs > 0 ? Math.max(1, timeoutMs) : DEFAULT_PING_TIMEOUT_MS,
      withoutCalls: values['permit-without-stream'],
    },
  });
}
