import { rpc } from '@kontiki/proto';
import { findEtcd } from '@kontiki-tools/harness';
import { describe, expect, it } from 'vitest';
import { runDifftest, type Summary } from '../../src/difftest/difftest.js';
import { type Alteration, alteringProxy } from '../../src/difftest/testing/altering-proxy.js';

const etcd = findEtcd();

/** Compares etcd with an etcd behind a proxy that changes its responses. */
function compareWithAltered(alteration: Alteration, seed: number, shrinkMs = 0, auth = false): Promise<Summary> {
  return runDifftest({
    auth,
    runs: 1_000,
    seed,
    against: 'etcd',
    shrinkMs,
    wrap: (server) => alteringProxy(server, alteration),
  });
}

/** Changes one kind of decoded response. */
function altering<Message>(
  path: string,
  type: { decode(bytes: Uint8Array): Message; encode(message: Message): { finish(): Uint8Array } },
  alter: (message: Message) => readonly Message[] | undefined,
): Alteration {
  return {
    message: (called, bytes) => {
      if (called !== path) return [bytes];
      const altered = alter(type.decode(bytes));
      return altered === undefined ? [bytes] : altered.map((message) => type.encode(message).finish());
    },
  };
}

const range = '/etcdserverpb.KV/Range';
const watch = '/etcdserverpb.Watch/Watch';

/** Possible defects of a server, each with a minimal symptom. */
const defects: readonly { readonly name: string; readonly alteration: Alteration }[] = [
  {
    name: 'a count that obeys the limit',
    alteration: altering(range, rpc.RangeResponse, (answer) => [{ ...answer, count: answer.kvs.length }]),
  },
  {
    name: '`more` missing',
    alteration: altering(range, rpc.RangeResponse, (answer) => [{ ...answer, more: false }]),
  },
  {
    name: 'a header with the revision asked for',
    alteration: altering(range, rpc.RangeResponse, (answer) => {
      const [kv] = answer.kvs;
      return kv === undefined || answer.header === undefined
        ? undefined
        : [{ ...answer, header: { ...answer.header, revision: kv.modRevision } }];
    }),
  },
  {
    name: 'an event lost when a transaction made several',
    alteration: altering(watch, rpc.WatchResponse, (answer) =>
      answer.events.length > 1 ? [{ ...answer, events: answer.events.slice(1) }] : undefined,
    ),
  },
  {
    name: 'a delete announced twice',
    alteration: altering(watch, rpc.WatchResponse, (answer) =>
      answer.events.some((event) => event.type === 1) ? [answer, answer] : undefined,
    ),
  },
  {
    name: 'the previous value missing in events',
    alteration: altering(watch, rpc.WatchResponse, (answer) => [
      { ...answer, events: answer.events.map((event) => ({ ...event, prevKv: undefined })) },
    ]),
  },
  {
    name: 'one revision split over two responses without the fragment option',
    alteration: altering(watch, rpc.WatchResponse, (answer) =>
      answer.events.length > 1
        ? [
            { ...answer, events: answer.events.slice(0, 1) },
            { ...answer, events: answer.events.slice(1) },
          ]
        : undefined,
    ),
  },
  {
    name: 'progress announced one revision too early',
    alteration: altering(watch, rpc.WatchResponse, (answer) =>
      answer.watchId === -1n && answer.events.length === 0 && !answer.created && answer.header !== undefined
        ? [{ ...answer, header: { ...answer.header, revision: answer.header.revision + 1 } }]
        : undefined,
    ),
  },
  {
    name: 'a cancellation without the compacted revision',
    alteration: altering(watch, rpc.WatchResponse, (answer) => [{ ...answer, compactRevision: 0 }]),
  },
  {
    name: 'a wrong hash of history',
    alteration: altering('/etcdserverpb.Maintenance/HashKV', rpc.HashKVResponse, (answer) => [
      { ...answer, hash: (answer.hash ^ 1) >>> 0 },
    ]),
  },
  {
    name: 'the time a lease was granted for off by one',
    alteration: altering('/etcdserverpb.Lease/LeaseTimeToLive', rpc.LeaseTimeToLiveResponse, (answer) => [
      { ...answer, grantedTTL: answer.grantedTTL + 1 },
    ]),
  },
  {
    name: 'another error text',
    alteration: {
      trailers: (_, trailers) =>
        trailers['grpc-message']?.includes('lease already exists') === true
          ? { ...trailers, 'grpc-message': 'lease already exists' }
          : trailers,
    },
  },
  {
    name: 'another error code for the same text',
    alteration: {
      trailers: (_, trailers) =>
        trailers['grpc-message']?.includes('required revision has been compacted') === true
          ? { ...trailers, 'grpc-status': '3' }
          : trailers,
    },
  },
];

const DENIED = 'etcdserver: permission denied';

/** Defects in authorization. */
const authDefects: readonly { readonly name: string; readonly alteration: Alteration }[] = [
  {
    name: 'a refusal that says something else',
    alteration: {
      trailers: (_, trailers) =>
        trailers['grpc-message'] === DENIED
          ? { ...trailers, 'grpc-message': 'etcdserver: user name not found' }
          : trailers,
    },
  },
  {
    name: 'a change of rights that is not counted',
    alteration: altering('/etcdserverpb.Auth/AuthStatus', rpc.AuthStatusResponse, (answer) =>
      answer.authRevision > 12 ? [{ ...answer, authRevision: answer.authRevision - 1 }] : undefined,
    ),
  },
  {
    name: 'a watch that is granted to who may not',
    alteration: altering(watch, rpc.WatchResponse, (answer) =>
      answer.cancelReason.endsWith(DENIED) ? [{ ...answer, canceled: false, cancelReason: '' }] : undefined,
    ),
  },
];

/** Concurrent, because they mostly wait for events. */
describe.skipIf(etcd === undefined).concurrent('the differential test', () => {
  it('finds nothing without a planted difference', async () => {
    const summary = await runDifftest({
      runs: 60,
      seed: 1,
      against: 'etcd',
      wrap: (server) => alteringProxy(server, {}),
    });
    expect(summary.found.map(({ text }) => text)).toEqual([]);
    expect(summary.runs).toBe(60);
  });

  it.each(defects.map((defect, i) => ({ ...defect, seed: 1_000 + i })))(
    'catches $name',
    async ({ alteration, seed }) => {
      const summary = await compareWithAltered(alteration, seed);
      expect(summary.found).toHaveLength(1);
      expect(summary.found[0]!.text).toContain('reproduce: npm run tool -- difftest');
    },
  );

  it.each(authDefects.map((defect, i) => ({ ...defect, seed: 2_000 + i })))(
    'catches $name',
    async ({ alteration, seed }) => {
      const summary = await compareWithAltered(alteration, seed, 0, true);
      expect(summary.found).toHaveLength(1);
      expect(summary.found[0]!.text).toContain('--auth');
    },
  );

  it('reduces a difference to the necessary operations, and prints the command that repeats it', async () => {
    const refused = defects.find(({ name }) => name === 'another error text')!;
    const { found } = await compareWithAltered(refused.alteration, 7, 60_000);
    expect(found[0]!.history.operations.slice(0, found[0]!.difference.step! + 1).map(({ kind }) => kind)).toEqual([
      'grant',
      'grant',
    ]);
    expect(found[0]!.text).toMatch(
      /details: etcd "etcdserver: lease already exists", under test "lease already exists"/,
    );
    const again = await runDifftest({
      runs: 1,
      seed: found[0]!.seed,
      path: found[0]!.path,
      against: 'etcd',
      shrinkMs: 0,
      wrap: (server) => alteringProxy(server, refused.alteration),
    });
    expect(again.found[0]!.history).toEqual(found[0]!.history);
  });
});
