import { type AddressInfo, createServer } from 'node:net';
import * as grpc from '@grpc/grpc-js';
import { AuthState } from '@kontiki/auth';
import { rpc } from '@kontiki/proto';
import { Deferred, noopCounter, noopHistogram, noopLogger } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { afterEach, expect, it } from 'vitest';
import { type Authorizer, type AuthorizerDependencies, createAuthorizer } from '../admission/authorization.js';
import { ServerError } from '../errors.js';
import type { Check } from './calls/check-call.js';
import type { RpcMetrics } from './diagnostics/metrics.js';
import { SlowRequestLog } from './diagnostics/slow-request-log.js';
import { createRpcServer } from './server.js';
import { type FastPath, type Service, service, type UnaryCall } from './service.js';

const cleanups: (() => void)[] = [];
afterEach(() => {
  for (const step of cleanups.splice(0).reverse()) step();
});

/** Authentication is disabled. */
const OPEN: Authorizer = {
  isOpen: true,
  create: () => {
    throw new Error('must not be called');
  },
};

interface Running {
  readonly client: grpc.Client;
  readonly clock: ManualClock;
  /** The recorded metrics, in order. */
  readonly counted: string[];
  readonly logged: Readonly<Record<string, unknown>>[];
}

async function serve(
  services: readonly Service[],
  maxReceiveBytes = 1000,
  identity?: string,
  authorizer = OPEN,
  check: Check = () => undefined,
): Promise<Running> {
  const counted: string[] = [];
  const logged: Readonly<Record<string, unknown>>[] = [];
  const clock = new ManualClock();
  const metrics: RpcMetrics = {
    of: ({ name }) => ({
      started: noopCounter,
      messagesReceived: noopCounter,
      messagesSent: noopCounter,
      handled: (code) => ({ add: () => counted.push(`${name} ended with ${code}`) }),
      handlingSeconds: noopHistogram,
    }),
    clientRequests: () => noopCounter,
    streamFailures: (kind, { name }) => ({ add: () => counted.push(`${kind} failed: ${name}`) }),
    receivedBytes: { add: (amount) => counted.push(`received ${amount}`) },
    sentBytes: { add: (amount) => counted.push(`sent ${amount}`) },
  };
  const server = createRpcServer({
    services,
    authorizer,
    audit: undefined,
    checkOf: () => check,
    metrics,
    slowRequests: new SlowRequestLog({
      thresholdMs: 300,
      clock,
      logger: { ...noopLogger, warn: (_, fields = {}) => logged.push(fields) },
    }),
    maxReceiveBytes,
    maxConcurrentStreams: 100,
    keepalive: undefined,
    minPingIntervalMs: 5000,
    clock,
    logger: noopLogger,
  });
  const listener = createServer((socket) => server.accept(socket, { identity }));
  await new Promise<void>((resolve) => listener.listen(0, '127.0.0.1', resolve));
  const { port } = listener.address() as AddressInfo;
  const client = new grpc.Client(`127.0.0.1:${port}`, grpc.credentials.createInsecure());
  cleanups.push(
    () => listener.close(),
    () => void server.drain(0),
    () => client.close(),
  );
  return { client, clock, counted, logged };
}

const same = (bytes: Buffer): Buffer => bytes;

function unary(client: grpc.Client, path: string, message: Uint8Array): Promise<{ code: number; body?: Buffer }> {
  return new Promise((resolve) => {
    client.makeUnaryRequest(path, same, same, Buffer.from(message), (error, body) => {
      resolve(error === null ? { code: 0, body: body! } : { code: error.code });
    });
  });
}

/** Sends the messages, then half-closes. */
function stream(client: grpc.Client, path: string, messages: readonly Uint8Array[]): Promise<number> {
  return new Promise((resolve) => {
    const call = client.makeBidiStreamRequest(path, same, same);
    call.on('error', () => {});
    call.on('status', ({ code }: grpc.StatusObject) => resolve(code));
    call.resume();
    for (const message of messages) call.write(Buffer.from(message));
    call.end();
  });
}

it('counts the bytes of all messages, including invalid ones, but not those above the limit', async () => {
  const compact = service(rpc.KVDefinition, {
    compact: ({ revision }) => ({ header: { clusterId: 0n, memberId: 0n, revision, raftTerm: 0 } }),
  });
  const { client, counted } = await serve([compact]);
  const path = rpc.KVDefinition.methods.compact.path;
  expect((await unary(client, path, Uint8Array.of(0x08, 7))).code).toBe(0);
  expect((await unary(client, path, Uint8Array.of(0x0a, 0xff))).code).toBe(grpc.status.INTERNAL);
  expect((await unary(client, path, new Uint8Array(1001))).code).toBe(grpc.status.RESOURCE_EXHAUSTED);
  expect(counted).toEqual([
    'received 2',
    'sent 4',
    'Compact ended with 0',
    'received 2',
    `Compact ended with ${grpc.status.INTERNAL}`,
  ]);
});

it('counts streams that fail because of a request or a response', async () => {
  const renew = rpc.LeaseDefinition.methods.leaseKeepAlive;
  const lease = service(rpc.LeaseDefinition, {
    leaseKeepAlive(call) {
      return call.receive(({ ID }) => {
        // 9 requests a response that cannot be encoded.
        call.write({ header: undefined, ID, TTL: ID === 9n ? ('nonsense' as never) : 5 });
      });
    },
  });
  const { client, counted } = await serve([lease]);
  const failures = (): string[] => counted.filter((line) => line.includes('failed'));
  expect(await stream(client, renew.path, [Uint8Array.of(0x08, 1)])).toBe(grpc.status.OK);
  expect(failures()).toEqual([]);
  expect(await stream(client, renew.path, [Uint8Array.of(0x08, 1), Uint8Array.of(0x0a, 0xff)])).toBe(
    grpc.status.INTERNAL,
  );
  expect(failures()).toEqual(['receive failed: LeaseKeepAlive']);
  expect(await stream(client, renew.path, [Uint8Array.of(0x08, 9)])).toBe(grpc.status.INTERNAL);
  expect(failures()).toEqual(['receive failed: LeaseKeepAlive', 'send failed: LeaseKeepAlive']);
});

it('logs only unary calls that took longer than the threshold', async () => {
  const waits: (() => void)[] = [];
  const kv = service(rpc.KVDefinition, {
    async range(request, call) {
      const { key } = request;
      call.releaseRequest(request);
      await new Promise<void>((resolve) => waits.push(resolve));
      if (key.length > 1) throw new Error('no');
      return { header: undefined, kvs: [], more: false, count: 3 };
    },
  });
  const { client, clock, logged } = await serve([kv]);
  const call = async (key: string, tookMs: number): Promise<number> => {
    const message = rpc.RangeRequest.encode(rpc.RangeRequest.fromPartial({ key: Buffer.from(key) })).finish();
    const answer = unary(client, rpc.KVDefinition.methods.range.path, message);
    await expect.poll(() => waits.length, { interval: 1 }).toBe(1);
    await clock.advance(tookMs);
    waits.pop()!();
    return (await answer).code;
  };
  expect(await call('a', 300)).toBe(0);
  expect(logged).toEqual([]);
  expect(await call('a', 301)).toBe(0);
  expect(await call('bb', 5000)).toBe(grpc.status.UNKNOWN);
  const remote = expect.stringMatching(/^127\.0\.0\.1:\d+$/);
  expect(logged).toMatchObject([
    { remote, 'time spent': '301ms', 'response count': 3, 'request content': 'key:"a" ' },
    { remote, 'time spent': '5s', 'response count': 0, 'request content': 'key:"bb" ' },
  ]);
  expect(logged.map((fields) => fields['request size'])).toEqual([3, 4]);
});

it('passes the identity of the client certificate to handlers', async () => {
  const seen: (string | undefined)[] = [];
  const services = [
    service(rpc.KVDefinition, {
      compact: (_, call) => {
        seen.push(call.identity);
        return { header: undefined };
      },
    }),
    service(rpc.LeaseDefinition, {
      async leaseKeepAlive(call) {
        seen.push(call.identity);
      },
    }),
  ];
  for (const identity of ['alice', undefined]) {
    const { client } = await serve(services, undefined, identity);
    await unary(client, rpc.KVDefinition.methods.compact.path, new Uint8Array(0));
    await stream(client, rpc.LeaseDefinition.methods.leaseKeepAlive.path, []);
  }
  expect(seen).toEqual(['alice', 'alice', undefined, undefined]);
});

it('a handler can respond later through its call, with the same metrics and logs', async () => {
  let waiting: UnaryCall | undefined;
  const kv = service(rpc.KVDefinition, {
    range(_request, call) {
      waiting = call;
      return undefined;
    },
  });
  const { client, clock, counted, logged } = await serve([kv]);
  const call = async (tookMs: number, answer: (call: UnaryCall) => void): ReturnType<typeof unary> => {
    const answered = unary(client, rpc.KVDefinition.methods.range.path, Uint8Array.of(0x0a, 1, 0x61));
    await expect.poll(() => waiting, { interval: 1 }).toBeDefined();
    await clock.advance(tookMs);
    answer(waiting!);
    waiting = undefined;
    return answered;
  };
  const response = rpc.RangeResponse.encode({ header: undefined, kvs: [], more: false, count: 3 }).finish();
  const message = { byteLength: response.length, writeTo: (into: Uint8Array, at: number) => into.set(response, at) };
  expect(await call(0, (each) => each.respond(message, 1))).toEqual({ code: 0, body: Buffer.from(response) });
  expect(await call(0, (each) => each.fail(new ServerError('EmptyKey')))).toEqual({
    code: grpc.status.INVALID_ARGUMENT,
  });
  expect(logged).toEqual([]);
  await call(400, (each) => each.respond(message, 1));
  expect(logged).toMatchObject([{ 'time spent': '400ms', 'response count': 3, 'request content': 'key:"a" ' }]);
  const range = ['received 3', 'sent 2', 'Range ended with 0'];
  expect(counted).toEqual([...range, 'received 3', `Range ended with ${grpc.status.INVALID_ARGUMENT}`, ...range]);
});

it('refuses a call on the fast path that still waits when authentication is enabled', async () => {
  const auth = new AuthState();
  auth.addUser('root', { noPassword: true });
  auth.addRole('root');
  auth.grantRole('root', 'root');
  const waiting: UnaryCall[] = [];
  const fastPath: FastPath = {
    matches: () => true,
    rule: (caller) => caller.mustBeKnown(),
    handle: (call) => void waiting.push(call),
  };
  const kv = service(rpc.KVDefinition, { range: () => undefined }, { range: fastPath });
  const { client } = await serve([kv], 1000, undefined, createAuthorizer({ auth } as AuthorizerDependencies));
  const answer = unary(client, rpc.KVDefinition.methods.range.path, Uint8Array.of(0x0a, 1, 0x61));
  await expect.poll(() => waiting.length, { interval: 1 }).toBe(1);
  const call = waiting[0]!;
  call.reauthorize();
  auth.enable();
  try {
    call.reauthorize();
    call.respond({ byteLength: 0, writeTo() {} }, 1);
  } catch (error) {
    call.fail(error);
  }
  // As for every call without a user.
  expect(await answer).toEqual({ code: grpc.status.INVALID_ARGUMENT });
});

it('lets a call wait for a check that cannot decide yet, and loses none of its messages', async () => {
  const decisions: Deferred<void>[] = [];
  const served: bigint[] = [];
  const leases = service(rpc.LeaseDefinition, {
    leaseRevoke({ ID }) {
      served.push(ID);
      return { header: undefined };
    },
    leaseKeepAlive: (call) => call.receive(({ ID }) => void served.push(ID)),
  });
  const waiting: Check = () => decisions[decisions.push(new Deferred()) - 1]!.promise;
  const { client } = await serve([leases], 1000, undefined, OPEN, waiting);
  const { leaseRevoke, leaseKeepAlive } = rpc.LeaseDefinition.methods;
  const lease = (id: number): Uint8Array => Uint8Array.of(0x08, id);
  const codes = Promise.all([
    unary(client, leaseRevoke.path, lease(1)).then(({ code }) => code),
    stream(client, leaseKeepAlive.path, [lease(2), lease(3)]),
    unary(client, leaseRevoke.path, lease(4)).then(({ code }) => code),
    stream(client, leaseKeepAlive.path, [lease(5)]),
  ]);
  await expect.poll(() => decisions.length, { timeout: 20_000 }).toBe(4);
  expect(served).toEqual([]);
  for (const decision of decisions) decision.resolve();
  expect([await codes, served.sort()]).toEqual([
    [0, 0, 0, 0],
    [1n, 2n, 3n, 4n, 5n],
  ]);

  const rejected = Promise.all([
    unary(client, leaseRevoke.path, lease(6)),
    stream(client, leaseKeepAlive.path, [lease(7)]),
  ]);
  await expect.poll(() => decisions.length, { timeout: 20_000 }).toBe(6);
  for (const decision of decisions.slice(4)) decision.reject(new ServerError('NoLeader'));
  expect(await rejected).toEqual([{ code: grpc.status.UNAVAILABLE }, grpc.status.UNAVAILABLE]);
  expect(served).toHaveLength(5);
});
