import type { Event } from '@kontiki/mvcc';
import { kv, rpc } from '@kontiki/proto';
import { expect, it } from 'vitest';
import { BatchSplitter } from './batch-splitter.js';

const PREFIX_BYTES = 5;

it('a watcher that gets shared events after an election has the new term in its headers', () => {
  let term = 1;
  const splitter = new BatchSplitter({ clusterId: 1n, memberId: 1n, revision: () => 3, term: () => term });
  const events = [2, 3].map((modRevision) => {
    const version = kv.KeyValue.create({ key: Buffer.from('a'), modRevision });
    return { type: 'put', encodedKv: kv.KeyValue.encode(version).finish() } as Event;
  });
  const firstTerm = (): number | undefined => {
    const responses = splitter.split(events, 1)!.framed(new Uint8Array());
    const bytes = Buffer.alloc(responses.byteLength);
    responses.writeTo(bytes, 0);
    return rpc.WatchResponse.decode(bytes.subarray(PREFIX_BYTES, PREFIX_BYTES + bytes.readUint32BE(1))).header
      ?.raftTerm;
  };
  expect(firstTerm()).toBe(1);
  term = 2;
  expect(firstTerm()).toBe(2);
});
