import { kontiki, rpc } from '@kontiki/proto';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { namespaceOf } from './namespace.js';

const { range, txn, put } = rpc.KVDefinition.methods;
const namespace = namespaceOf('a/');
const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);
const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString('latin1');

function changedRange(key: string, rangeEnd: string): readonly string[] {
  const request = rpc.RangeRequest.create({ key: Buffer.from(key), rangeEnd: Buffer.from(rangeEnd) });
  const changed = rpc.RangeRequest.decode(
    namespace.requests.get(range.path)!(rpc.RangeRequest.encode(request).finish()),
  );
  return [text(changed.key), text(changed.rangeEnd)];
}

it('a range stays inside of the namespace', () => {
  expect(changedRange('k', '')).toEqual(['a/k', '']);
  expect(changedRange('k', 'l')).toEqual(['a/k', 'a/l']);
  expect(changedRange('k', '\0')).toEqual(['a/k', 'a0']);
  expect(changedRange('\0', '\0')).toEqual(['a/\0', 'a0']);
  // Invalid requests stay so.
  expect(changedRange('', '')).toEqual(['', '']);
  expect(changedRange('', 'z')[0]).toBe('');
});

it.each(['', '\0', 'z'])('so does a watcher without a key, up to %j', (end) => {
  const request = rpc.WatchRequest.fromPartial({
    requestUnion: { $case: 'createRequest', value: { rangeEnd: utf8(end) } },
  });
  const change = namespace.requests.get(rpc.WatchDefinition.methods.watch.path)!;
  const { value } = rpc.WatchRequest.decode(change(rpc.WatchRequest.encode(request).finish())).requestUnion!;
  expect(text((value as rpc.WatchCreateRequest).key)).toBe('a/\0');
});

it('what was added to the keys of a request is removed from the same keys of a response', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ minLength: 1, maxLength: 9 }), (key) => {
      const request = rpc.PutRequest.encode(rpc.PutRequest.create({ key, prevKv: true })).finish();
      const stored = rpc.PutRequest.decode(namespace.requests.get(put.path)!(request)).key;
      const response = rpc.PutResponse.encode(rpc.PutResponse.create({ prevKv: { key: stored } })).finish();
      const seen = rpc.PutResponse.decode(namespace.responses.get(put.path)!(response)).prevKv!.key;
      expect(text(seen)).toBe(text(key));
    }),
  );
});

it('usage is measured inside of the namespace, and names only what is behind it', () => {
  const { path, requestType, responseType } = kontiki.UsageDefinition.methods.measure;
  const request = requestType.encode(requestType.create({ from: utf8('k') })).finish();
  const { prefix, from } = requestType.decode(namespace.requests.get(path)!(request));
  expect([text(prefix), text(from)]).toEqual(['a/', 'a/k']);
  const response = responseType.encode(responseType.create({ entries: [{ key: utf8('a/k/') }] })).finish();
  expect(text(responseType.decode(namespace.responses.get(path)!(response)).entries[0]!.key)).toBe('k/');
});

it('transactions are changed at any depth', () => {
  const inner = rpc.TxnRequest.create({
    compare: [{ key: Buffer.from('c') }],
    success: [{ request: { $case: 'requestPut', value: { key: Buffer.from('p') } } }],
  });
  const outer = rpc.TxnRequest.create({ failure: [{ request: { $case: 'requestTxn', value: inner } }] });
  const changed = rpc.TxnRequest.decode(namespace.requests.get(txn.path)!(rpc.TxnRequest.encode(outer).finish()));
  expect(changed).toMatchObject({
    failure: [
      {
        request: {
          value: {
            compare: [{ key: utf8('a/c') }],
            success: [{ request: { value: { key: utf8('a/p') } } }],
          },
        },
      },
    ],
  });
});
