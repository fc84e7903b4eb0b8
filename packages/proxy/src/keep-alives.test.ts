import { StatusCode } from '@kontiki/grpc/client';
import { rpc } from '@kontiki/proto';
import { expect, it } from 'vitest';
import { serveKeepAlives } from './keep-alives.js';
import {
  callError,
  FakeClient,
  type FakeCluster,
  type FakeServer,
  fakeCluster,
  LOST,
  NO_LEADER,
  REFUSED,
  settled,
} from './testing/fake-servers.js';

function clientOf(cluster: FakeCluster) {
  const renewed: string[] = [];
  const client = new FakeClient((message) => {
    const { ID, TTL } = rpc.LeaseKeepAliveResponse.decode(message);
    renewed.push(`${ID}: ${TTL}`);
  });
  client.servedBy(serveKeepAlives(client.call, cluster));
  const renew = (...ids: readonly number[]): Promise<void> => {
    for (const id of ids) client.requests.push(rpc.LeaseKeepAliveRequest.encode({ ID: BigInt(id) }).finish());
    return settled();
  };
  return { client, renewed, renew };
}

/** One round trip. @returns the number of renewals that the server had */
async function answer(
  { streams }: Pick<FakeServer, 'streams'>,
  TTL: number,
  limit = Number.POSITIVE_INFINITY,
): Promise<number> {
  let count = 0;
  for (const { requests, responses } of streams) {
    for (const request of requests.splice(0, limit)) {
      const { ID } = rpc.LeaseKeepAliveRequest.decode(request);
      responses.push(rpc.LeaseKeepAliveResponse.encode(rpc.LeaseKeepAliveResponse.create({ ID, TTL })).finish());
      count++;
    }
  }
  await settled();
  return count;
}

it('100 renewals on one stream take one round trip, and are answered in order', async () => {
  const cluster = fakeCluster();
  const { renew, renewed } = clientOf(cluster);
  const ids = Array.from({ length: 100 }, (_, i) => (i * 7) % 60);
  await renew(...ids);
  await answer(cluster.servers[0], 60);
  expect(renewed).toEqual(ids.map((id) => `${id}: 60`));
});

it('a client gets no TTL from a renewal before its request', async () => {
  const cluster = fakeCluster();
  const [first, second] = [clientOf(cluster), clientOf(cluster)];
  await first.renew(7);
  const early = cluster.servers[0].streams[0]!;
  await second.renew(7);
  await answer({ streams: [early] }, 60);
  expect([first.renewed, second.renewed]).toEqual([['7: 60'], []]);
  await answer(cluster.servers[0], 0);
  expect(second.renewed).toEqual(['7: 0']);
});

it.each(['is lost', 'hangs'])('when a server %s, the next one gets the renewals without a response', async (how) => {
  const cluster = fakeCluster();
  const { servers, clock } = cluster;
  const [{ renew, renewed }, gone] = [clientOf(cluster), clientOf(cluster)];
  await renew(1, 2, 3);
  await answer(servers[0], 60, 1);
  await gone.renew(9);
  if (how === 'hangs') servers[0].state = 'hangs';
  else servers[0].fail(LOST, REFUSED);
  gone.client.cancel();
  await renew(4);
  await clock.advance(3000);
  // The lease of the client that has left is not among them.
  expect(await answer(servers[1], 59)).toBe(3);
  expect(renewed).toEqual(['1: 60', '2: 59', '3: 59', '4: 59']);
});

it('a refusal ends the stream of its client only', async () => {
  const cluster = fakeCluster();
  const [refused, other] = [clientOf(cluster), clientOf(cluster)];
  await Promise.all([refused.renew(1), other.renew(2)]);
  const denied = callError(StatusCode.PermissionDenied, 'etcdserver: permission denied');
  cluster.servers[0].streams[0]!.responses.end(denied);
  await answer(cluster.servers[0], 60);
  expect([refused.client.outcome, other.client.outcome, other.renewed]).toEqual([denied, undefined, ['2: 60']]);
});

it('the stream ends after some seconds without any server', async () => {
  const cluster = fakeCluster();
  const { client, renew } = clientOf(cluster);
  await renew(1);
  for (const server of cluster.servers) server.fail(LOST, REFUSED);
  await cluster.clock.advance(6000);
  expect(client.outcome).toBeUndefined();
  await cluster.clock.advance(3000);
  expect(client.outcome).toBe(REFUSED);
});

it('"no leader" reaches the client if every server says so, but not during the election after a lost one', async () => {
  const cluster = fakeCluster();
  const { servers, clock } = cluster;
  const { client, renew, renewed } = clientOf(cluster);
  await renew(1);
  servers[1].state = servers[2].state = NO_LEADER;
  servers[0].fail(LOST, REFUSED);
  await clock.advance(2000);
  servers[2].state = 'serves';
  await clock.advance(2000);
  await answer(servers[2], 60);
  expect([client.outcome, renewed]).toEqual([undefined, ['1: 60']]);
  servers[2].fail(NO_LEADER);
  await clock.advance(500);
  expect(client.outcome).toBe(NO_LEADER);
});

it('a client that has ended its requests gets all responses, and one that floods is read no further', async () => {
  const cluster = fakeCluster();
  const { client, renew, renewed } = clientOf(cluster);
  await renew(...Array.from({ length: 1500 }, (_, i) => i));
  client.requests.end();
  expect(await answer(cluster.servers[0], 60)).toBe(1000);
  expect(client.outcome).toBeUndefined();
  await answer(cluster.servers[0], 60);
  expect([client.outcome, renewed.length]).toEqual(['ok', 1500]);
});
