import { once } from 'node:events';
import { type IncomingMessage, request as requestPlain } from 'node:http';
import { connect as connectHttp2 } from 'node:http2';
import { request as requestSecure } from 'node:https';
import { connect as connectPlain } from 'node:net';
import { connect as connectSecure } from 'node:tls';
import { freePorts } from '@kontiki-tools/harness';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { InProcess } from './in-process.js';

/** Each port is named by two URLs, with TLS and without, and answers every protocol that it offers there. */
const PORTS = ['client', 'client-http', 'metrics', 'unix'] as const;
const hasUnixSockets = process.platform !== 'win32';
const servers: InProcess[] = [];
const addresses = new Map<(typeof PORTS)[number], { readonly port: number } | { readonly socketPath: string }>();

beforeAll(async () => {
  const [client, http, metrics] = (await freePorts(3)) as [number, number, number];
  const both = (port: number): string => `http://127.0.0.1:${port},https://127.0.0.1:${port}`;
  const shared = await InProcess.start(['--auto-tls', `--listen-client-urls=${both(client)}`]);
  servers.push(shared);
  const socketPath = `${shared.directory}/socket`;
  const apart = await InProcess.start([
    '--auto-tls',
    `--listen-client-http-urls=${both(http)}${hasUnixSockets ? `,unix://${socketPath},unixs://${socketPath}` : ''}`,
    `--listen-metrics-urls=${both(metrics)}`,
  ]);
  servers.push(apart);
  addresses.set('client', { port: client });
  addresses.set('client-http', { port: http });
  addresses.set('metrics', { port: metrics });
  addresses.set('unix', { socketPath });
});

afterAll(async () => {
  for (const server of servers) await server.dispose();
});

async function overHttp1(port: (typeof PORTS)[number], secure: boolean): Promise<unknown> {
  const options = { ...addresses.get(port)!, host: '127.0.0.1', path: '/health', agent: false } as const;
  const asked = secure ? requestSecure({ ...options, rejectUnauthorized: false }) : requestPlain(options);
  const [response] = (await once(asked.end(), 'response')) as [IncomingMessage];
  response.resume();
  return response.statusCode;
}

async function overHttp2(port: (typeof PORTS)[number], secure: boolean): Promise<unknown> {
  const address = addresses.get(port)!;
  const to = 'port' in address ? { ...address, host: '127.0.0.1' } : { path: address.socketPath };
  const session = connectHttp2(`${secure ? 'https' : 'http'}://localhost`, {
    createConnection: () =>
      secure ? connectSecure({ ...to, ALPNProtocols: ['h2'], rejectUnauthorized: false }) : connectPlain(to),
  });
  try {
    const stream = session.request({ ':path': '/health' }).end();
    const [headers] = (await once(stream, 'response')) as [Record<string, unknown>];
    stream.resume();
    return headers[':status'];
  } finally {
    session.destroy();
  }
}

it.for(PORTS)('%s answers HTTP/1.1 and HTTP/2, with TLS and without', async (port, { skip }) => {
  skip(port === 'unix' && !hasUnixSockets);
  expect(await overHttp1(port, false)).toBe(200);
  expect(await overHttp1(port, true)).toBe(200);
  expect(await overHttp2(port, true)).toBe(200);
  // Without TLS a client port takes HTTP/2 for gRPC, as etcd does.
  expect(await overHttp2(port, false)).toBe(port === 'client' ? 415 : 200);
});
