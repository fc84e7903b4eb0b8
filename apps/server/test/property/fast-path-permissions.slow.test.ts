import { AuthError, AuthState, type Identity, type Permission } from '@kontiki/auth';
import { JwtTokens, SimpleTokens } from '@kontiki/auth/node';
import { PlainPasswords } from '@kontiki/auth/testing';
import type { UnaryCall } from '@kontiki/grpc';
import { LeaseTable } from '@kontiki/lease';
import { MvccStore } from '@kontiki/mvcc';
import { openMemoryBackend } from '@kontiki/mvcc/testing';
import { rpc } from '@kontiki/proto';
import { noopCounter, noopHistogram, noopLogger } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { createAuthorizer } from '../../src/admission/authorization.js';
import { NO_FIELDS, type Waiter } from '../../src/apply/waiter.js';
import { Auditor } from '../../src/audit/auditor.js';
import type { Reader } from '../../src/consensus/read-barrier.js';
import { UserAuthentication } from '../../src/consensus/user-authentication.js';
import type { MemberParts } from '../../src/member-parts.js';
import { InProcessUnaryCall } from '../../src/rpc/calls/in-process-call.js';
import { unary } from '../../src/rpc/calls/unary.js';
import { SlowRequestLog } from '../../src/rpc/diagnostics/slow-request-log.js';
import type { FastPath, UnaryHandler } from '../../src/rpc/service.js';
import { kvService } from '../../src/rpc/services/kv/kv.js';
import { immediatePlans, immediateScheduler } from '../../src/testing/immediate-scheduler.js';

const KEYS = ['a', 'b', 'c'];
const USERS = ['ann', 'bob'];
const TTL_SECONDS = 10;

let store: MvccStore;
beforeAll(async () => {
  const clock = new ManualClock();
  store = await MvccStore.open({ backend: await openMemoryBackend({ clock }), clock });
  for (const name of KEYS) store.put(name, Buffer.from(name));
});
afterAll(() => store.close());

const user = fc.constantFrom(...USERS);
const key = fc.constantFrom(...KEYS);
const bytes = key.map((text) => Buffer.from(text));
const permission: fc.Arbitrary<Permission> = fc.record({
  type: fc.constantFrom('read', 'write', 'readwrite'),
  key,
  rangeEnd: fc.constantFrom('', 'c', '\0'),
});
const put = fc.record({ key: bytes, lease: fc.constantFrom(0n, 1n, 2n) });
const request = fc.oneof(
  fc.record({ key: bytes, serializable: fc.nat(3).map((n) => n === 0) }).map((get) => ({
    method: 'range' as const,
    message: rpc.RangeRequest.encode(rpc.RangeRequest.create(get)).finish(),
  })),
  put.map((one) => ({ method: 'put' as const, message: rpc.PutRequest.encode(rpc.PutRequest.create(one)).finish() })),
  fc.tuple(bytes, put, fc.array(bytes, { maxLength: 1 })).map(([compared, value, read]) => ({
    method: 'txn' as const,
    message: rpc.TxnRequest.encode(
      rpc.TxnRequest.create({
        compare: [{ key: compared, target: 2, targetUnion: { $case: 'modRevision', value: 2 } }],
        success: [{ request: { $case: 'requestPut', value } }],
        failure: read.map((one) => ({ request: { $case: 'requestRange', value: { key: one } } })),
      }),
    ).finish(),
  })),
);
const is = <const Kind>(kind: Kind) => fc.constant(kind);
const step = fc.oneof(
  {
    weight: 14,
    arbitrary: fc.record({
      kind: is('call'),
      request,
      user: fc.oneof({ weight: 8, arbitrary: user }, fc.constantFrom('root', 'unknown')),
      shows: fc.constantFrom('token', 'token', 'token', 'certificate', 'certificate', 'nothing'),
    }),
  },
  { weight: 3, arbitrary: fc.record({ kind: is('pass the read barrier') }) },
  { weight: 2, arbitrary: fc.record({ kind: is('log in'), user }) },
  { weight: 3, arbitrary: fc.record({ kind: fc.constantFrom('grant', 'revoke'), user, permission }) },
  fc.record({ kind: fc.constantFrom('change password', 'delete', 'enable', 'enable', 'disable'), user }),
  fc.record({ kind: is('attach'), key }),
  fc.record({ kind: is('wait'), ms: fc.constantFrom(TTL_SECONDS * 600, TTL_SECONDS * 1000) }),
);
const scenarios = fc.record({
  granted: fc.array(fc.tuple(user, permission), { minLength: 2, maxLength: 6 }),
  isEnabled: fc.nat(4).map((n) => n > 0),
  signsTokens: fc.boolean(),
  isAudited: fc.boolean(),
  steps: fc.array(step, { minLength: 10, maxLength: 30 }),
});
type Scenario = typeof scenarios extends fc.Arbitrary<infer T> ? T : never;

/**
 * Serves the calls of a scenario.
 * @param isFast  with fast paths, and over one connection, whose tokens are remembered
 * @returns all proposals, results and audit records, and the number of authenticated calls that took a fast path
 */
async function run({ granted, isEnabled, signsTokens, isAudited, steps }: Scenario, isFast: boolean) {
  const effects: unknown[] = [];
  const clock = new ManualClock();
  const auth = new AuthState();
  const leases = new LeaseTable();
  const tokens = new SimpleTokens({ clock, ttlSeconds: TTL_SECONDS });
  const jwt = signsTokens
    ? new JwtTokens({ clock, algorithm: 'HS256', privateKey: 'secret', ttlSeconds: TTL_SECONDS })
    : undefined;
  const waiting: Reader[] = [];
  const readBarrier = (): Promise<void> => new Promise((read, failed) => waiting.push({ read, failed }));
  const users = new UserAuthentication({
    auth,
    passwords: new PlainPasswords(),
    tokens,
    jwt,
    clock,
    applied: { value: 1 },
    readBarrier,
    propose: () => expect.fail(),
  });
  const identify = vi.spyOn(users, 'identify');
  /** Signatures are verified in another thread, which must not decide the order of results. */
  const settle = async (): Promise<void> => {
    await clock.advance(0);
    await Promise.allSettled(identify.mock.results.splice(0).map(({ value }) => value));
    await clock.advance(0);
  };
  const consensus = {
    clusterId: 5n,
    memberId: 7n,
    term: () => 3,
    revision: () => store.revision,
    nowMs: () => 0,
    servesClients: true,
    readBarrier,
    admit: (reader: Reader) => waiting.push(reader),
    submit(operation: string, body: Uint8Array, waiter: Waiter, by: Identity | undefined) {
      effects.push([operation, [...body], by?.user, by?.revision]);
      waiter.applied(1, NO_FIELDS);
    },
  };
  const quota = { isDiskFull: () => false, admits: () => true };
  const membership = { clusterVersion: '3.7.0' };
  const member = { auth, leases, users, store, consensus, quota, membership } as unknown as MemberParts;
  const { handlers, fastPaths } = kvService(member, {
    maxTxnOps: 128,
    plans: immediatePlans(),
    scheduler: immediateScheduler(),
    rangeSeconds: () => noopHistogram,
  });
  const counts = { started: noopCounter, messagesReceived: noopCounter, messagesSent: noopCounter };
  const options = {
    audit: isAudited ? new Auditor({ record: (call) => void effects.push(call) }, true) : undefined,
    authorizer: createAuthorizer(member),
    checkOf: () => () => undefined,
    metrics: {
      of: () => ({ ...counts, handled: () => noopCounter, handlingSeconds: noopHistogram }),
      clientRequests: () => noopCounter,
      streamFailures: () => noopCounter,
      receivedBytes: noopCounter,
      sentBytes: noopCounter,
    },
    slowRequests: new SlowRequestLog({ thresholdMs: Number.POSITIVE_INFINITY, clock, logger: noopLogger }),
    clock,
  };
  let fastCalls = 0;
  const counting = (fastPath: FastPath): FastPath => ({
    ...fastPath,
    handle(call) {
      if (call.by !== undefined) fastCalls++;
      fastPath.handle(call);
    },
  });
  const serve = (name: string, call: UnaryCall): void => {
    const handler = handlers[name] as UnaryHandler<unknown, unknown>;
    const method = unary(rpc.KVDefinition, name, handler, isFast ? counting(fastPaths[name]!) : undefined, options);
    if (method.kind === 'unary') method.handle(call);
  };

  const tokenOf = new Map<string, string>();
  const logIn = async (name: string): Promise<void> => {
    const { secret, digest } = tokens.createPending();
    tokens.issue(name, digest, 1);
    const token = (await jwt?.issue({ user: name, revision: auth.revision })) ?? `${secret}.1`;
    tokenOf.set(name, token);
  };
  const change = (apply: () => void): void => {
    try {
      apply();
    } catch (error) {
      // Random changes are often impossible.
      if (!(error instanceof AuthError)) throw error;
    }
  };
  for (const name of ['root', ...USERS]) {
    auth.addUser(name, { passwordHash: '$plain$0$:old' });
    auth.addRole(name);
    auth.grantRole(name, name);
  }
  for (const [role, one] of granted) change(() => auth.grantPermission(role, one));
  for (const name of ['root', ...USERS]) await logIn(name);
  if (isEnabled) auth.enable();
  leases.grant(1n, 60, 0);
  const client = isFast ? {} : undefined;

  for (const [i, one] of [...steps, { kind: 'pass the read barrier' } as const].entries()) {
    if (one.kind === 'call') {
      const token = one.shows === 'token' ? tokenOf.get(one.user) : undefined;
      const metadata = new Map(token === undefined ? [] : [['token', token]]);
      const identity = one.shows === 'certificate' ? one.user : undefined;
      const about = { path: '', peer: 'peer', client, identity, metadata, deadlineMs: Number.POSITIVE_INFINITY };
      serve(
        one.request.method,
        new InProcessUnaryCall(about, one.request.message, (outcome) => {
          effects.push([i, outcome instanceof Uint8Array ? [...outcome] : outcome]);
        }),
      );
      await settle();
    } else if (one.kind === 'pass the read barrier') {
      for (const reader of waiting.splice(0)) {
        reader.read();
        await settle();
      }
    } else if (one.kind === 'log in') await logIn(one.user);
    else if (one.kind === 'grant') change(() => auth.grantPermission(one.user, one.permission));
    else if (one.kind === 'revoke') {
      const [first = one.permission] = auth.role(one.user).permissions;
      change(() => auth.revokePermission(one.user, first));
    } else if (one.kind === 'attach') leases.attach(1n, one.key);
    else if (one.kind === 'wait') await clock.advance(one.ms);
    else if (one.kind === 'enable') auth.enable();
    else if (one.kind === 'disable') auth.disable();
    else {
      change(() =>
        one.kind === 'delete' ? auth.deleteUser(one.user) : auth.changePassword(one.user, '$plain$0$:new'),
      );
      tokens.withdraw(one.user);
    }
  }
  return { effects, fastCalls };
}

it('fast paths admit the same calls as the general path, while users, roles, tokens and leases change', async () => {
  let fastCalls = 0;
  await fc.assert(
    fc.property(scenarios, async (scenario) => {
      const fast = await run(scenario, true);
      expect(fast.effects).toEqual((await run(scenario, false)).effects);
      fastCalls += fast.fastCalls;
    }),
    { numRuns: 400 },
  );
  expect(fastCalls).toBeGreaterThan(400);
});
