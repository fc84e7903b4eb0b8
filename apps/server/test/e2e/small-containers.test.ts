import { spawn } from 'node:child_process';
import { request } from 'node:http';
import { connect } from 'node:http2';
import { election, rpc } from '@kontiki/proto';
import { Client, Cluster, Container, freePorts, ok, programOf, ServerProcess } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';

const PATIENCE = { timeoutMs: 60_000 };
const POLLING = { timeout: 60_000, interval: 200 };
/** No elections on a busy machine. */
const FLAGS = ['--memory-budget=256MiB', '--election-timeout=5000', '--heartbeat-interval=250'];
const bytes = (text: string): Uint8Array => Buffer.from(text);

async function startSmallMember() {
  const container = new Container(128);
  const server = await ServerProcess.start({ kind: 'kontiki', container });
  onTestFinished(() => server.dispose());
  const client = new Client(server.endpoint);
  onTestFinished(() => client.close());
  return { container, server, client };
}

it.runIf(Container.isPossible())('a member has the hard limit of its container, and 128 MiB hold 20 MB', async () => {
  const { container, server, client } = await startSmallMember();
  for (let txn = 0; txn < 200; txn++) {
    const success = Array.from({ length: 100 }, (_, i) => ({
      request: { $case: 'requestPut', value: { key: bytes(`k/${txn}/${i}`), value: new Uint8Array(1000) } } as const,
    }));
    await ok(client.kv.txn({ success }, PATIENCE));
  }
  const metrics = await (await fetch(`${server.clientUrl}/metrics`)).text();
  expect(Number(/^kontiki_server_memory_budget_bytes (.*)/m.exec(metrics)?.[1])).toBe(container.limitBytes);
  expect(container.hasKilled).toBe(false);
});

it.runIf(Container.isPossible())('128 MiB hold 400 JSON watchers of a value of 200 KB', async () => {
  const { container, server, client } = await startSmallMember();
  const received = Array.from({ length: 400 }, () => 0);
  for (const at of received.keys()) {
    await new Promise<void>((resolve) => {
      const call = request(`${server.clientUrl}/v3/watch`, { method: 'POST', agent: false }, (response) => {
        response.on('error', () => {}).on('data', ({ length }) => resolve(void (received[at] += length)));
      });
      call.on('error', () => {}).end('{"create_request":{"key":"YQ=="}}');
    });
  }
  await ok(client.kv.put({ key: bytes('a'), value: new Uint8Array(200_000) }, PATIENCE));
  await expect.poll(() => container.hasKilled || Math.min(...received) > 266_000, POLLING).toBe(true);
  expect(container.hasKilled).toBe(false);
});

it.runIf(Container.isPossible())('128 MiB hold 100 observers of an election with values of 1 MB', async () => {
  const { container, client } = await startSmallMember();
  const [name, value] = [bytes('e'), new Uint8Array(1_000_000)];
  const { leader } = await ok(client.election.campaign({ name, value }, PATIENCE));
  const { path, requestType } = election.ElectionDefinition.methods.observe;
  let told = 0;
  for (let i = 0; i < 100; i++) client.raw.duplex(path, () => void told++).send(requestType.encode({ name }).finish());
  await expect.poll(() => container.hasKilled || told === 100, POLLING).toBe(true);
  await ok(client.election.proclaim({ leader, value }, PATIENCE));
  await expect.poll(() => container.hasKilled || told === 200, POLLING).toBe(true);
  expect(container.hasKilled).toBe(false);
});

it.runIf(Container.isPossible())('128 MiB hold 1,000 JSON waiters for a lock', async () => {
  const { container, server, client } = await startSmallMember();
  for (let i = 0; i < 1000 && !container.hasKilled; i++) {
    const { ID } = await ok(client.lease.leaseGrant({ TTL: 600 }, PATIENCE));
    const call = request(`${server.clientUrl}/v3/lock/lock`, { method: 'POST', agent: false }).on('error', () => {});
    call.end(JSON.stringify({ name: btoa('e'), lease: String(ID) }));
  }
  const all = { key: bytes('e/'), rangeEnd: bytes('e0'), countOnly: true };
  await expect.poll(async () => (await ok(client.kv.range(all))).count, POLLING).toBe(1000);
});

it.runIf(Container.isPossible())('128 MiB hold bursts of short requests for large values', async () => {
  const { container, server, client } = await startSmallMember();
  const keys = Array.from({ length: 90 }, (_, i) => bytes(`k/${i}`));
  for (const key of keys) await ok(client.kv.put({ key, value: new Uint8Array(1_200_000) }, PATIENCE));
  const unequal = { target: 3, result: 3, targetUnion: { $case: 'value', value: bytes('other') } } as const;
  const jsonBytes = async (body: object): Promise<number> => {
    const response = await fetch(`${server.clientUrl}/v3/kv/range`, { method: 'POST', body: JSON.stringify(body) });
    return (await response.arrayBuffer()).byteLength;
  };
  await Promise.all(keys.map((key) => ok(client.kv.put({ key, ignoreValue: true }, PATIENCE))));
  await Promise.all(keys.map((key) => ok(client.kv.txn({ compare: [{ key, ...unequal }] }, PATIENCE))));
  const lengths = await Promise.all(keys.map((key) => jsonBytes({ key: Buffer.from(key).toString('base64') })));
  expect(Math.min(...lengths)).toBeGreaterThan(1_600_000);
  expect(container.hasKilled).toBe(false);
});

it.runIf(process.platform === 'linux')(
  'a write whose response has 1 GB kills no member, neither when it is applied nor in a replay',
  async () => {
    const cluster = await Cluster.start({ size: 3, kind: 'kontiki', flags: FLAGS });
    onTestFinished(() => cluster.dispose());
    const container = new Container(256);
    for (const { process } of cluster.members) container.supervise(process, process.exited);
    const [asked, , restarted] = cluster.members;
    for (let i = 0; i < 20; i++) {
      await ok(asked!.client.kv.put({ key: bytes(`k/${i}`), value: new Uint8Array(500_000) }, PATIENCE));
    }
    const range = { request: { $case: 'requestRange', value: { key: bytes('k/'), rangeEnd: bytes('k0') } } } as const;
    const put = { request: { $case: 'requestPut', value: { key: bytes('written') } } } as const;
    const message = rpc.TxnRequest.encode(rpc.TxnRequest.fromPartial({ success: [put, ...Array(100).fill(range)] }));
    const body = Buffer.concat([new Uint8Array(5), message.finish()]);
    body.writeUInt32BE(body.length - 5, 1);
    // This client reads nothing.
    const session = connect(asked!.process.clientUrl).on('error', () => {});
    onTestFinished(() => session.destroy());
    const headers = { ':method': 'POST', ':path': rpc.KVDefinition.methods.txn.path, te: 'trailers' };
    const call = session.request({ ...headers, 'content-type': 'application/grpc' }).on('error', () => {});
    call.pause().end(body);
    const allHaveApplied = async (): Promise<void> => {
      for (const { client } of cluster.members) {
        const hasApplied = async (): Promise<boolean> =>
          container.hasKilled || (await ok(client.kv.range({ key: bytes('written') }))).count === 1;
        await expect.poll(hasApplied, POLLING).toBe(true);
      }
      expect(container.hasKilled).toBe(false);
    };
    await allHaveApplied();
    await restarted!.kill();
    restarted!.process.launch();
    container.supervise(restarted!.process, restarted!.process.exited);
    await allHaveApplied();
  },
);

it('a member that refuses growth is not ready, and the proxy leaves it', async () => {
  const ballast = "process.on('SIGUSR2',()=>{globalThis.ballast=Buffer.alloc(2**28,1)})";
  const env = () => ({ NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(ballast)}` });
  const cluster = await Cluster.start({ size: 3, kind: 'kontiki', flags: FLAGS, env });
  onTestFinished(() => cluster.dispose());
  const address = `127.0.0.1:${(await freePorts(1))[0]}`;
  const { command, leading } = programOf('kontiki');
  const endpoints = `--endpoints=${cluster.members.map(({ endpoint }) => endpoint).join()}`;
  const flags = [endpoints, `--listen-addr=${address}`, `--advertise-client-url=${address}`];
  const proxy = spawn(command, [...leading, 'grpc-proxy', 'start', ...flags], {
    cwd: cluster.directory,
    stdio: 'ignore',
  });
  onTestFinished(() => void proxy.kill('SIGKILL'));
  const proxied = new Client(address);
  onTestFinished(() => proxied.close());
  let keys = 0;
  const create = (client: Client) => client.kv.put({ key: bytes(`k/${keys++}`) });
  /** The member that has answered the proxy. */
  const writer = async (): Promise<bigint> => (await ok(create(proxied))).header!.memberId;
  let used: bigint | undefined;
  await expect.poll(async () => (used = await writer()), POLLING).toBeDefined();

  const full = cluster.byId(used!)!;
  process.kill(full.process.pid!, 'SIGUSR2');
  const refusal = { details: expect.stringContaining('at its memory budget') };
  await expect.poll(() => create(full.client), POLLING).toMatchObject(refusal);
  const readiness = (): Promise<unknown> =>
    Promise.all(cluster.members.map(async ({ process }) => (await fetch(`${process.clientUrl}/readyz`)).text()));
  const expected = cluster.members.map((member) => expect.stringMatching(member === full ? /memory failed/ : /^ok/));
  await expect.poll(readiness, POLLING).toEqual(expected);
  await expect.poll(writer, POLLING).not.toBe(used);
});
