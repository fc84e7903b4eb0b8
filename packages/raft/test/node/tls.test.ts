import { once } from 'node:events';
import { connect } from 'node:net';
import { type ConnectionOptions, connect as connectTls } from 'node:tls';
import type { Logger } from '@kontiki/std';
import { Authority } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';
import { TcpTransport, type TransportTls } from '../../src/node/index.js';
import { encode, TestCluster } from './test-cluster.js';

async function tlsOf(authority: Authority): Promise<TransportTls> {
  const { cert, key } = await authority.issue({ addresses: ['127.0.0.1'] });
  return { ca: authority.certificate, cert, key };
}

it('connects members with certificates of one authority, and names one that has another', async () => {
  const authority = await Authority.create('members');
  const cluster = await TestCluster.create(3);
  onTestFinished(() => cluster.close());
  const refused: unknown[] = [];
  const logger: Logger = {
    debug() {},
    info() {},
    warn: (message, fields) => refused.push({ message, ...fields }),
    error() {},
  };
  const first = await cluster.start(1n, { tls: await tlsOf(authority), logger });
  await cluster.start(2n, { tls: await tlsOf(authority) });
  const third = await cluster.start(3n, { tls: await tlsOf(await Authority.create('strangers')), timeoutMs: 50 });
  expect(await first.node.propose(encode('with TLS'))).toBe(1);
  await expect(third.node.propose(encode('without'))).rejects.toMatchObject({ code: 'NO_LEADER' });
  const about = (message: string, address: unknown) =>
    expect.objectContaining({ message, address, problem: expect.stringMatching(/certificate/) });
  // Each side finds out at its next attempt to connect.
  await expect
    .poll(() => refused)
    .toContainEqual(about('no connection to a peer', expect.stringContaining('127.0.0.1')));
  await expect.poll(() => refused).toContainEqual(about('refused a peer', expect.any(String)));
});

it('a connection that was accepted before the end gets no TLS handshake after it', async () => {
  const tls = await tlsOf(await Authority.create('members'));
  const transport = await TcpTransport.listen({ id: 1n, listen: '127.0.0.1:0', tls });
  const options = { ...(tls as ConnectionOptions), host: '127.0.0.1', port: Number(transport.address.split(':')[1]) };
  const socket = connect(options.port, options.host).on('error', () => {});
  await once(socket, 'connect');
  // Connections are accepted in order, so the first one has been when the second has its handshake.
  const second = connectTls(options).on('error', () => {});
  await once(second, 'secureConnect');
  const closed = transport.close();
  const late = connectTls({ ...options, socket });
  onTestFinished(async () => {
    for (const each of [late, second]) each.destroy();
    await closed;
  });
  await expect(once(late, 'secureConnect')).rejects.toThrow();
});
