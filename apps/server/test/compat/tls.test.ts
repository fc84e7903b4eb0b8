import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { connect as connectHttp2 } from 'node:http2';
import { request } from 'node:https';
import { join } from 'node:path';
import { connect } from 'node:tls';
import {
  Authority,
  Certificates,
  Client,
  findEtcd,
  findEtcdctl,
  type Identity,
  type ServerKind,
  ServerProcess,
} from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { TestCluster } from './test-cluster.js';

/** What clients see of TLS, of both servers alike. */
describe.each<ServerKind>(['kontiki', 'etcd'])('%s behind TLS', (kind) => {
  const present = kind === 'kontiki' || findEtcd() !== undefined;
  let authority: Authority;
  let client: Identity;
  let server: ServerProcess;

  beforeAll(async () => {
    if (!present) return;
    authority = await Authority.create('test root');
    const own = await authority.issue({ commonName: 'server', addresses: ['127.0.0.1'], names: ['localhost'] });
    client = await authority.issue({ commonName: 'alice', usages: ['client'] });
    const ca = authority.certificate;
    const tls = { ...own, ca, clients: { ...client, ca } };
    server = await ServerProcess.start({ kind, tls, flags: ['--host-whitelist=nobody'] });
  });
  afterAll(() => server?.dispose());

  const readWith = async (identity?: Identity): Promise<number> => {
    const connection = new Client(server.endpoint, { ca: authority.certificate, ...identity });
    const reply = await connection.kv.range({ key: Buffer.from('a') }, { timeoutMs: 5000 });
    connection.close();
    return reply.ok ? 0 : reply.code;
  };

  it.runIf(present)('serves whoever has a certificate of the trusted CA, and nobody else', async () => {
    const stranger = await Authority.create('test root');
    expect(await readWith(client)).toBe(0);
    // What it says of addresses and names is not looked at.
    expect(await readWith(await authority.issue({ commonName: 'bob', addresses: ['10.9.9.9'] }))).toBe(0);
    expect(await readWith(await (await authority.subordinate('below')).issue())).toBe(0);
    for (const refused of [
      undefined,
      await stranger.issue({ commonName: 'alice' }),
      await authority.issue({ usages: ['server'] }),
      await authority.issue({ untilMs: -1000 }),
      await authority.issue({ fromMs: 3_600_000 }),
    ]) {
      expect(await readWith(refused)).toBe(14);
    }
  });

  it.runIf(present)('answers plain HTTP over every version that TLS offers, whatever host it is called', async () => {
    const { clientPort: port } = server;
    const secure = { ca: authority.certificate, cert: client.cert, key: client.key, servername: 'localhost' };
    const session = connectHttp2(`https://127.0.0.1:${port}`, secure);
    const overHttp2 = async (method: string, path: string): Promise<unknown[]> => {
      const stream = session.request({ ':method': method, ':path': path, ':authority': 'elsewhere' });
      stream.end();
      const [headers] = (await once(stream, 'response')) as [Record<string, string>];
      let body = '';
      for await (const chunk of stream) body += chunk;
      return [headers[':status'], headers['content-type'], body];
    };
    const overHttp1 = async (method: string, path: string, options: object): Promise<unknown[]> => {
      const asked = request({ host: '127.0.0.1', port, method, path, agent: false, ...secure, ...options });
      asked.setHeader('host', 'elsewhere');
      const [response] = (await once(asked.end(), 'response')) as [IncomingMessage];
      let body = '';
      for await (const chunk of response) body += chunk;
      return [response.statusCode, response.headers['content-type'], body];
    };
    for (const [method, path, status, type, body] of [
      ['GET', '/health', 200, 'text/plain; charset=utf-8', '{"health":"true","reason":""}'],
      ['GET', '/nothing', 404, 'text/plain; charset=utf-8', '404 page not found\n'],
      ['POST', '/version', 405, 'text/plain; charset=utf-8', 'Method Not Allowed\n'],
    ] as const) {
      expect(await overHttp2(method, path)).toEqual([status, type, body]);
      expect(await overHttp1(method, path, {})).toEqual([status, type, body]);
      expect(await overHttp1(method, path, { ALPNProtocols: [] })).toEqual([status, type, body]);
    }
    session.destroy();
  });

  it.runIf(present && findEtcdctl() !== undefined)('serves etcdctl', () => {
    const files = { ca: authority.certificate, cert: client.cert, key: client.key };
    const flags = Object.entries(files).map(([name, content]) => {
      const path = join(server.directory, `ctl-${name}`);
      writeFileSync(path, content);
      return `--${name === 'ca' ? 'cacert' : name}=${path}`;
    });
    const ctl = (...args: readonly string[]): string =>
      spawnSync(findEtcdctl()!, [`--endpoints=${server.clientUrl}`, ...flags, ...args], { encoding: 'utf8' }).stdout;
    expect(ctl('put', 'a', 'b')).toBe('OK\n');
    expect(ctl('get', 'a')).toBe('a\nb\n');
  });

  const write = (name: string, content: string): void => writeFileSync(join(server.directory, name), content);
  const servedName = async (): Promise<unknown> => {
    const socket = connect({ host: '127.0.0.1', port: server.clientPort, ca: authority.certificate, ...client });
    await once(socket, 'secureConnect');
    const { CN } = socket.getPeerCertificate().subject;
    socket.destroy();
    return CN;
  };

  it.runIf(present)('uses a replaced certificate at the next handshake', async () => {
    for (const commonName of ['second', 'third', 'fourth']) {
      const { cert, key } = await authority.issue({ commonName, addresses: ['127.0.0.1'], names: ['localhost'] });
      write('server.crt', cert);
      write('server.key', key);
      expect(await servedName()).toBe(commonName);
    }
  });

  it.runIf(kind === 'kontiki')('serves with the previous certificate until the new pair is whole', async () => {
    const before = await servedName();
    const { cert, key } = await authority.issue({ commonName: 'whole', addresses: ['127.0.0.1'] });
    for (const part of ['', cert.slice(0, 200), cert]) {
      write('server.crt', part);
      expect(await servedName()).toBe(before);
    }
    write('server.key', key);
    expect(await servedName()).toBe('whole');
  });
});

/** Members prove themselves to each other, too; the last one of some clusters is etcd's. */
describe
  .skipIf(findEtcdctl() === undefined)
  .each([[['kontiki', 'kontiki', 'kontiki'] as const], [['kontiki', 'etcd', 'kontiki'] as const]])(
  'members of %j that trust certificates alone',
  (kinds) => {
    let cluster: TestCluster;
    const names = ['m1', 'm2', 'm3'];

    beforeAll(async () => {
      cluster = await TestCluster.found({ kinds, certificates: await Certificates.create() });
    });
    afterAll(() => cluster?.dispose());

    it('are one cluster, whoever leads', async () => {
      for (const leader of names) {
        await cluster.lead(leader);
        for (const name of names) {
          expect((await cluster.ctl(name, 'put', 'who', `${name} under ${leader}`)).stdout).toBe('OK\n');
          for (const other of names) {
            expect((await cluster.ctl(other, 'get', 'who')).stdout).toBe(`who\n${name} under ${leader}\n`);
          }
        }
      }
    });

    it('take one back that was away', async () => {
      await cluster.server('m2').kill();
      expect((await cluster.ctl('m1', 'put', 'away', 'm2')).stdout).toBe('OK\n');
      await cluster.server('m2').startAgain();
      expect((await cluster.ctl('m2', 'get', 'away')).stdout).toBe('away\nm2\n');
    });

    it('do not talk to whoever has no certificate', async () => {
      const { peerPort } = cluster.server('m1');
      const answer = await new Promise<string>((resolve) => {
        const socket = connect({ port: peerPort, host: '127.0.0.1', rejectUnauthorized: false });
        socket.write('GET /version HTTP/1.1\r\nHost: a\r\n\r\n');
        socket.once('data', (bytes) => resolve(bytes.toString()));
        socket.once('error', (error) => resolve(error.message));
        socket.once('close', () => resolve('closed'));
      });
      expect(answer).not.toContain('HTTP');
    });
  },
);
