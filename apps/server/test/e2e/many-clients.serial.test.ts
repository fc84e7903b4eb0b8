/** Many clients of a member in a container of 128 MiB. */
import { once } from 'node:events';
import { connect } from 'node:http2';
import { request } from 'node:https';
import { rpc } from '@kontiki/proto';
import { Authority, Client, Container, ok, ServerProcess } from '@kontiki-tools/harness';
import { describe, expect, it, onTestFinished } from 'vitest';

const PATIENCE = { timeoutMs: 60_000 };
const POLLING = { timeout: 60_000, interval: 200 };
const bytes = (text: string): Uint8Array => Buffer.from(text);

async function startSmallMember() {
  const authority = await Authority.create('ca');
  const tls = { ...(await authority.issue({ addresses: ['127.0.0.1'] })), ca: authority.certificate };
  const container = new Container(128);
  const server = await ServerProcess.start({ kind: 'kontiki', container, tls });
  onTestFinished(() => server.dispose());
  const client = new Client(server.endpoint, server.clientTls);
  onTestFinished(() => client.close());
  const options = { ca: tls.ca };

  /** Watches a key on a connection of its own. */
  const watch = async (key: string) => {
    const session = connect(server.clientUrl, options).on('error', () => {});
    onTestFinished(() => session.destroy());
    const headers = { ':method': 'POST', ':path': rpc.WatchDefinition.methods.watch.path, te: 'trailers' };
    const call = session.request({ ...headers, 'content-type': 'application/grpc' }).on('error', () => {});
    const requestUnion = { $case: 'createRequest', value: { key: bytes(key), prevKv: true } } as const;
    const message = rpc.WatchRequest.encode(rpc.WatchRequest.fromPartial({ requestUnion })).finish();
    call.write(Buffer.concat([Uint8Array.of(0, 0, 0, 0, message.length), message]));
    await once(call, 'data');
    const watcher = { call, received: 0 };
    call.on('data', ({ length }) => (watcher.received += length));
    return watcher;
  };

  /** Resolves with the response of the gateway, on a connection that stays open. */
  const post = async (path: string, body: object) => {
    const call = request(`${server.clientUrl}${path}`, { ...options, method: 'POST' }).on('error', () => {});
    onTestFinished(() => void call.destroy());
    const [response] = await once(call.end(JSON.stringify(body)), 'response');
    return response.on('error', () => {});
  };

  const postOverHttp2 = (path: string, body: object) => {
    const session = connect(server.clientUrl, options).on('error', () => {});
    onTestFinished(() => session.destroy());
    const call = session.request({ ':method': 'POST', ':path': path });
    call.on('error', () => {}).end(JSON.stringify(body));
  };

  /** Resolves when so many candidates of the election `e` have their keys. */
  const expectCandidates = async (count: number) => {
    const all = { key: bytes('e/'), rangeEnd: bytes('e0'), countOnly: true };
    const haveKeys = async () => container.hasKilled || (await ok(client.kv.range(all))).count === count;
    await expect.poll(haveKeys, POLLING).toBe(true);
    expect(container.hasKilled).toBe(false);
  };
  return { container, client, watch, post, postOverHttp2, expectCandidates };
}

describe.runIf(Container.isPossible())('with TLS', () => {
  it('150 watchers that stop reading keep their connections, and another watcher gets its events', async () => {
    const { container, client, watch } = await startSmallMember();
    const stopped = [];
    for (let i = 0; i < 150; i++) stopped.push((await watch(`k/${i}`)).call.pause());
    const reading = await watch('k/149');
    for (let i = 0; i < 150; i++)
      await ok(client.kv.put({ key: bytes(`k/${i}`), value: new Uint8Array(600_000) }, PATIENCE));
    await expect.poll(() => container.hasKilled || reading.received > 600_000, POLLING).toBe(true);
    expect([container.hasKilled, stopped.filter(({ destroyed }) => destroyed).length]).toEqual([false, 0]);
  });

  it('150 JSON watchers get a value of 1 MB', async () => {
    const { container, client, post } = await startSmallMember();
    const received = Array.from({ length: 150 }, () => 0);
    for (const at of received.keys()) {
      const response = await post('/v3/watch', { create_request: { key: 'YQ==' } });
      response.on('data', ({ length }: Buffer) => (received[at]! += length));
    }
    await ok(client.kv.put({ key: bytes('a'), value: new Uint8Array(1_000_000) }, PATIENCE));
    await expect.poll(() => container.hasKilled || Math.min(...received) > 1_333_000, POLLING).toBe(true);
    expect(container.hasKilled).toBe(false);
  });

  it.each(['gRPC', 'HTTP/1.1', 'HTTP/2'])('120 candidates with values of 1 MB wait over %s', async (protocol) => {
    const { client, post, postOverHttp2, expectCandidates } = await startSmallMember();
    const value = Buffer.alloc(1_000_000);
    const json = ['/v3/election/campaign', { name: btoa('e'), value: value.toString('base64') }] as const;
    for (let i = 0; i < 120; i++) {
      if (protocol === 'gRPC') void client.election.campaign({ name: bytes('e'), value }, { timeoutMs: 120_000 });
      else if (protocol === 'HTTP/2') postOverHttp2(...json);
      else post(...json).catch(() => {});
    }
    await expectCandidates(120);
  });
});
