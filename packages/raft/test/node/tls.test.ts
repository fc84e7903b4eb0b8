import type { Logger } from '@kontiki/std';
import { Authority } from '@kontiki-tools/harness';
import { afterEach, expect, it } from 'vitest';
import type { TransportTls } from '../../src/node/index.js';
import { encode, TestCluster } from './test-cluster.js';

let cluster: TestCluster;
afterEach(() => cluster.close());

async function tlsOf(authority: Authority): Promise<TransportTls> {
  const { cert, key } = await authority.issue({ addresses: ['127.0.0.1'] });
  return { ca: authority.certificate, cert, key };
}

it('connects members with certificates of one authority, and names one that has another', async () => {
  const authority = await Authority.create('members');
  cluster = await TestCluster.create(3);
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
  expect(refused).toContainEqual(
    expect.objectContaining({
      address: expect.stringContaining('127.0.0.1'),
      problem: expect.stringMatching(/certificate|unknown ca/i),
    }),
  );
});
