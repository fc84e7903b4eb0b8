import { systemClock as clock } from '@kontiki/std/node';
import { findEtcd, ServerProcess } from '@kontiki-tools/harness';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MvccError } from '../../src/errors.js';
import { from } from '../../src/range.js';
import { MvccStore } from '../../src/store.js';
import { openMemoryBackend } from '../../src/testing/memory-backend.js';
import type { Op, Txn, TxnResult } from '../../src/txn/txn.js';
import { NO_LEASE, txns } from '../property/arbitraries.js';
import { comparisons, operations, txnRequest } from './requests.js';

const binary = findEtcd();
if (binary === undefined) {
  console.log('hash.slow.test.ts is skipped: there is no etcd at KONTIKI_ETCD, beside the checkout or on the PATH');
}

/** A response of the JSON gateway, or the message of an error. */
type Reply = Readonly<Record<string, unknown>> & { readonly message?: string };

async function call({ clientUrl }: ServerProcess, method: string, request: object): Promise<Reply> {
  const response = await fetch(`${clientUrl}/v3/${method}`, { method: 'POST', body: JSON.stringify(request) });
  return (await response.json()) as Reply;
}

/** Removes what etcd's API cannot express, and what breaks etcd. */
function isSpeakable(txn: Txn): boolean {
  const ops = operations(txn);
  const ranges = [
    ...ops.flatMap((op) => ('range' in op ? [op.range] : [])),
    ...comparisons(txn).map(({ range }) => range),
  ];
  // No range end that means "no end", and no values that the gateway does not know.
  if (ranges.some(({ end, single }) => !single && end === '\0')) return false;
  if (comparisons(txn).some(({ target, result }) => target === 'unknown' || result === 'unknown')) return false;
  // A key that is deleted and put again in one request: etcd loses it when that revision is compacted, and crashes when it is read.
  const deletesUpwards = ops.some((op) => op.kind === 'delete' && op.range.end === null);
  return !(deletesUpwards && ops.some((op) => op.kind === 'put'));
}

type Step = { kind: 'txn'; txn: Txn } | { kind: 'compact'; back: number };

const steps: fc.Arbitrary<Step> = fc.oneof(
  { weight: 5, arbitrary: txns.filter(isSpeakable).map((txn): Step => ({ kind: 'txn', txn })) },
  { weight: 1, arbitrary: fc.integer({ min: 0, max: 5 }).map((back): Step => ({ kind: 'compact', back })) },
);

const OURS = new Map([
  ['etcdserver: mvcc: required revision has been compacted', 'COMPACTED'],
  ['etcdserver: mvcc: required revision is a future revision', 'FUTURE_REVISION'],
  ['etcdserver: requested lease not found', 'LEASE_NOT_FOUND'],
  ['etcdserver: key not found', 'KEY_NOT_FOUND'],
]);

function attempt(run: () => TxnResult | undefined): string {
  try {
    const result = run();
    return result === undefined ? 'done' : `${result.succeeded} at ${result.revision}`;
  } catch (error) {
    if (error instanceof MvccError) return error.code;
    throw error;
  }
}

/** If a transaction has several errors, etcd 3.5 reports that of a put; etcd 3.6 and this store report the first one. */
function withoutReason(outcome: string): string {
  return [...OURS.values()].includes(outcome) ? 'rejected' : outcome;
}

/** Converts a response of etcd; undefined if its API rejects the request before it reaches the store. */
function translated(reply: Reply): string | undefined {
  if (reply.message !== undefined) return OURS.get(reply.message);
  const { revision } = reply['header'] as { revision: string };
  return `${reply['succeeded'] === true} at ${revision}`;
}

/** Hashes of the last revisions: compacted revision and checksum. */
async function compareHashes(etcd: ServerProcess, store: MvccStore): Promise<void> {
  const oldest = Math.max(store.compactedRevision - 1, store.revision - 6, 1);
  for (const revision of [0, ...Array.from({ length: store.revision + 2 - oldest }, (_, i) => oldest + i)]) {
    const reply = await call(etcd, 'maintenance/hashkv', { revision });
    const theirs =
      reply.message === undefined ? `${reply['compact_revision'] ?? 0} ${reply['hash']}` : OURS.get(reply.message);
    const ours = await store.hash(revision).then(
      ({ compactRevision, hash }) => `${compactRevision} ${hash}`,
      (error: MvccError) => error.code,
    );
    expect(ours, `at ${revision}`).toBe(theirs);
  }
}

async function play(history: readonly Step[], etcd: ServerProcess, store: MvccStore): Promise<void> {
  for (const step of history) {
    if (step.kind === 'compact') {
      const revision = store.revision - step.back;
      await compareHashes(etcd, store);
      const reply = await call(etcd, 'kv/compaction', { revision, physical: true });
      const theirs = reply.message === undefined ? 'done' : OURS.get(reply.message);
      expect(attempt(() => void store.compact(revision))).toBe(theirs);
      // The first time during the compaction.
      await compareHashes(etcd, store);
      await store.compacted();
      await compareHashes(etcd, store);
    } else {
      const theirs = translated(await call(etcd, 'kv/txn', txnRequest(step.txn)));
      if (theirs === undefined) continue;
      const ours = attempt(() => store.txn(step.txn, { leaseExists: (id) => id !== NO_LEASE }));
      expect(withoutReason(ours)).toBe(withoutReason(theirs));
    }
  }
  await compareHashes(etcd, store);
}

const put = (key: string): Op => ({ kind: 'put', key, value: Uint8Array.of(1) });

/** Applies the history to a new etcd and a new store. */
async function playBeside(history: readonly Step[]): Promise<void> {
  const etcd = await ServerProcess.start({ kind: 'etcd', flags: ['--unsafe-no-fsync'] });
  const backend = await openMemoryBackend({ clock });
  const store = await MvccStore.open({ backend, clock, compactionBatchLimit: 2, compactionHashes: 10 });
  try {
    for (const ID of ['1', '2', '-5']) await call(etcd, 'lease/grant', { ID, TTL: '10000' });
    await play(history, etcd, store);
  } finally {
    await etcd.dispose();
    await store.close();
    await backend.close();
  }
}

describe.skipIf(binary === undefined)('compared with a real etcd', () => {
  // Rare in random histories, in which compactions at such a revision would break etcd.
  it('a hash is the same if the last transaction has deleted and put all keys again', async () => {
    const write = (...success: Op[]): Step => ({ kind: 'txn', txn: { compares: [], success, failure: [] } });
    const deleteAll: Op = {
      kind: 'txn',
      txn: { compares: [], success: [{ kind: 'delete', range: from('a') }], failure: [] },
    };
    await playBeside([
      ...['a', 'b', 'c', 'b'].map((key) => write(put(key))),
      { kind: 'compact', back: 2 },
      write(deleteAll, put('a')),
      write(put('b')),
      write(deleteAll, put('b'), put('c')),
    ]);
  });

  it('a store has the same revisions, outcomes and hashes, before, during and after compactions', async () => {
    await fc.assert(fc.property(fc.array(steps, { minLength: 30, maxLength: 60, size: 'max' }), playBeside), {
      numRuns: Number(process.env['MVCC_RUNS'] ?? 6),
      endOnFailure: process.env['MVCC_SHRINK'] === undefined,
    });
  });
});
