import { etcdserver, internal, rpc } from '@kontiki/proto';
import { type EncodedOperation, maxEntryBytes, type Proposer, writeOperation } from '@kontiki/proto/internal';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodeRequest, encodeRequest } from './request.js';
import { isV2Request } from './v2-request.js';

/** etcd writes every field, including zeros. */
const v2 = (fields: Partial<etcdserver.Request>): Uint8Array =>
  Uint8Array.from([
    ...etcdserver.Request.encode(etcdserver.Request.fromPartial(fields)).finish(),
    ...[0x50, 0, 0x58, 0, 0x60, 0, 0x68, 0, 0x70, 0, 0x78, 0],
  ]);

describe('requests of the v2 API', () => {
  it('can publish the attributes of a member', () => {
    const data = v2({
      ID: 0xfeedfacecafebeefn,
      Method: 'PUT',
      Path: '/0/members/8e9e05c52164694d/attributes',
      Val: '{"name":"m1","clientURLs":["http://10.0.0.1:2379"]}',
    });
    const decoded = decodeRequest(data);
    expect(decoded.ID).toBe(0xfeedfacecafebeefn);
    expect(decoded.clusterMemberAttrSet).toEqual({
      memberID: 0x8e9e05c52164694dn,
      memberAttributes: { name: 'm1', clientUrls: ['http://10.0.0.1:2379'] },
    });
    expect(decoded.clusterVersionSet).toBeUndefined();
  });

  it('can set the cluster version', () => {
    const decoded = decodeRequest(v2({ ID: 1n, Method: 'PUT', Path: '/0/version', Val: '3.5.0' }));
    expect(decoded.clusterVersionSet).toEqual({ ver: '3.5.0' });
    expect(decoded.clusterMemberAttrSet).toBeUndefined();
  });

  it('can be inside a v3 request', () => {
    const inner = etcdserver.Request.fromPartial({ Method: 'PUT', Path: '/0/version', Val: '3.5.0' });
    const decoded = decodeRequest(encodeRequest({ v2: inner }));
    expect(decoded.clusterVersionSet).toEqual({ ver: '3.5.0' });
    expect(decoded.v2).toBeUndefined();
  });

  it('that change the v2 store are returned untranslated', () => {
    const data = v2({ ID: 1n, Method: 'DELETE', Path: '/1/a' });
    expect(decodeRequest(data).v2).toMatchObject({ Method: 'DELETE', Path: '/1/a' });
  });

  it('are never confused with v3 requests', () =>
    fc.assert(
      fc.property(
        fc.bigInt({ min: 0n, max: 2n ** 64n - 1n }),
        fc.uint8Array(),
        fc.constantFrom('key', 'v2', 'version'),
        (id, bytes, kind) => {
          const operation = {
            key: {
              put: { key: bytes, value: bytes, lease: 0n, prevKv: false, ignoreValue: false, ignoreLease: false },
            },
            v2: {
              v2: etcdserver.Request.fromPartial({ ID: id | 1n, Method: 'PUT', Path: '/0/version', Val: '3.5.0' }),
            },
            version: { clusterVersionSet: { ver: '3.5.0' } },
          }[kind];
          const data = encodeRequest({ ...operation, ID: id });
          expect(isV2Request(data)).toBe(false);
        },
      ),
    ));
});

describe('encoded operations', () => {
  const id = fc.bigInt({ min: 1n, max: 2n ** 64n - 1n });
  const bytes = fc.uint8Array({ maxLength: 300 });
  const user = fc.oneof(
    fc.constantFrom('ann', 'anne', 'bob', 'zoë', 'Ã©', 'é'),
    fc.string({ maxLength: 200, size: 'max' }),
    fc.string({ unit: 'binary', maxLength: 60, size: 'max' }),
  );
  const proposer = fc.option(fc.record({ user, revision: fc.oneof(fc.nat(200), fc.maxSafeNat()) }), { nil: undefined });
  const put = fc
    .record({ key: bytes, value: bytes, lease: fc.bigInt({ min: 0n, max: 2n ** 63n - 1n }), prevKv: fc.boolean() })
    .map((fields) => rpc.PutRequest.fromPartial(fields));
  const operation = fc.oneof(
    put.map((one) => ({ name: 'put' as const, body: rpc.PutRequest.encode(one).finish(), request: { put: one } })),
    fc.record({ key: bytes, rangeEnd: bytes, prevKv: fc.boolean() }).map((fields) => {
      const one = rpc.DeleteRangeRequest.fromPartial(fields);
      const body = rpc.DeleteRangeRequest.encode(one).finish();
      return { name: 'deleteRange' as const, body, request: { deleteRange: one } };
    }),
    fc.array(put, { maxLength: 3 }).map((puts) => {
      const one = rpc.TxnRequest.fromPartial({
        success: puts.map((value) => ({ request: { $case: 'requestPut' as const, value } })),
      });
      return { name: 'txn' as const, body: rpc.TxnRequest.encode(one).finish(), request: { txn: one } };
    }),
  );

  it('have the same log entry as decoded ones, and are decoded to the same request', () =>
    fc.assert(
      fc.property(id, operation, proposer, (ID, { name, body, request }, by) => {
        const header = { ID, username: by?.user ?? '', authRevision: by?.revision ?? 0 };
        const data = encodeOperation(ID, name, body, by);
        expect([...data]).toEqual([...encodeRequest({ ...request, header })]);
        const decoded = decodeRequest(data);
        expect(decoded.header).toEqual(header);
        expect(decoded[name]).toEqual(internal.InternalRaftRequest.decode(data)[name]);
      }),
    ));

  it('are decoded by the general decoder if anything is different', () =>
    fc.assert(
      fc.property(id, operation, proposer, fc.nat(), fc.nat(255), (ID, { name, body }, by, place, byte) => {
        const data = encodeOperation(ID, name, body, by);
        data[place % data.length] = byte;
        const general = attempt(() => internal.InternalRaftRequest.decode(data));
        const decoded = attempt(() => decodeRequest(data));
        if (general === undefined || decoded === undefined) return;
        expect(decoded[name]).toEqual(general[name]);
        expect(decoded.header?.ID ?? 0n).toBe(general.header?.ID ?? 0n);
        expect(decoded.header?.username).toBe(general.header?.username);
        expect(decoded.header?.authRevision).toBe(general.header?.authRevision);
      }),
      { numRuns: 1000 },
    ));

  it('tell a user that is not UTF-8 from the one with the same code points', () => {
    const entry = (name: string) => encodeOperation(1n, 'put', new Uint8Array(0), { user: name, revision: 0 });
    expect(decodeRequest(entry('é')).header?.username).toBe('é');
    expect(decodeRequest(entry('e').fill(0xe9, -1)).header?.username).toBe('\udce9');
  });
});

function encodeOperation(id: bigint, operation: EncodedOperation, body: Uint8Array, by?: Proposer): Uint8Array {
  const data = new Uint8Array(3 + maxEntryBytes(body.length, by)).fill(0xff);
  const end = writeOperation(data, 3, operation, body, Number(id & 0xffff_ffffn), Number(id >> 32n), by);
  expect(end).toBeLessThanOrEqual(data.length);
  return data.slice(3, end);
}

function attempt<T>(run: () => T): T | undefined {
  try {
    return run();
  } catch {
    return undefined;
  }
}
