import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { OperationView } from '@kontiki/proto/internal';
import { type ProposalBatch, RaftError } from '@kontiki/raft';
import { allocateWithMargins } from '@kontiki/std';
import { describe, expect, it } from 'vitest';
import { NO_FIELDS, type Waiter } from '../apply/waiter.js';
import { Operations } from './operations.js';
import { RequestIds } from './request-ids.js';

/** Operations with a raft that the test controls. */
function start(maxRequestBytes = 100_000) {
  const ids = new RequestIds(7n, 1000);
  const batches: ProposalBatch[] = [];
  const outcomes: string[] = [];
  const operations = new Operations({
    ids,
    maxRequestBytes,
    propose: (batch) => batches.push(batch),
    nowMs: () => 5,
    toServerError: ({ code }, sinceMs) => `${code} since ${sinceMs}`,
  });
  const waiter = (name: string): Waiter => ({
    applied: (revision) => outcomes.push(`${name} ${revision}`),
    failed: (error) => outcomes.push(`${name} ${error}`),
  });
  const submit = (name: string, body = Buffer.from(name)): void => operations.submit('put', body, waiter(name));
  /** Applies entries and calls their waiters. */
  const apply = (entries: readonly Uint8Array[]): void => {
    const entry = new OperationView();
    for (const [i, data] of entries.entries()) {
      expect(entry.read(data)).toBe(true);
      operations.claim(entry.idLow, entry.idHigh)?.applied(i, NO_FIELDS);
    }
  };
  return { ids, operations, batches, outcomes, submit, apply };
}

describe('operations', () => {
  it('of one event-loop iteration are one batch, and each waiter is called once with its own outcome', () => {
    const { operations, batches, outcomes, submit, apply } = start();
    for (const name of ['a', 'b', 'c']) submit(name);
    expect(batches).toHaveLength(1);
    const entries = batches[0]!.take();
    expect(entries.map((data) => Buffer.from(data.subarray(2, 3)).toString())).toEqual(['a', 'b', 'c']);
    submit('later');
    expect(batches).toHaveLength(2);
    expect(operations.pending).toBe(4);
    apply(entries);
    apply(entries);
    expect(outcomes).toEqual(['a 0', 'b 1', 'c 2']);
    expect([operations.pending, ...batches.map(({ settled }) => settled)]).toEqual([1, true, false]);
  });

  it.each(['ann', 'x'.repeat(300)])('of a long request give the same entry with and without margins', (user) => {
    const content = new Uint8Array(20_000).map((_, i) => i % 251);
    const body = allocateWithMargins(content.length);
    body.set(content);
    const [built, copied] = [body, content].map((each) => {
      const { operations, batches } = start();
      operations.submit('put', each, { applied() {}, failed() {} }, { user, revision: 3 });
      return batches[0]!.take()[0]!;
    });
    expect(Buffer.compare(built!, copied!)).toBe(0);
    expect(Buffer.compare(body, content)).toBe(0);
    expect(built!.buffer === body.buffer).toBe(user === 'ann');
  });

  it('are abandoned when all of their clients have cancelled', () => {
    const { operations, batches } = start();
    for (const isCancelled of [false, true, true])
      operations.submit('put', Buffer.from('a'), { applied() {}, failed() {}, isCancelled });
    expect([batches[0]!.isAbandoned!(0, 3), batches[0]!.isAbandoned!(1, 3)]).toEqual([false, true]);
  });

  it('are offered for a retry only if they are neither applied nor cancelled', () => {
    const { operations, batches, apply } = start();
    for (const isCancelled of [false, true, false])
      operations.submit('put', Buffer.from('a'), { applied() {}, failed() {}, isCancelled });
    const entries = batches[0]!.take();
    apply(entries.slice(0, 1));
    expect([0, 1, 2].map((at) => batches[0]!.dataToRetry!(at))).toEqual([undefined, undefined, entries[2]]);
  });

  it('that have failed are released, although nothing is applied', async () => {
    const { operations, batches, submit } = start();
    submit('a');
    const batch = new WeakRef(batches[0]!);
    batches.pop()!.fail(new RaftError('NO_LEADER', ''), 0, 1);
    await setImmediate();
    setFlagsFromString('--expose-gc');
    runInNewContext('gc')();
    expect([batch.deref() === undefined, operations.pending]).toEqual([true, 0]);
  });

  it('are found in any order, among ids that were assigned to other requests', () => {
    const { ids, batches, outcomes, submit, apply } = start();
    submit('a');
    ids.next();
    submit('b');
    const [first, second] = batches.map((batch) => batch.take());
    submit('c');
    apply([...batches[2]!.take(), ...second!, ...first!]);
    expect(outcomes).toEqual(['c 0', 'b 1', 'a 2']);
  });

  it('fail if there will be no outcome, unless they have one', () => {
    const { operations, batches, outcomes, submit, apply } = start();
    for (const name of ['a', 'b', 'c']) submit(name);
    const [batch] = batches;
    apply(batch!.take().slice(0, 1));
    batch!.fail(new RaftError('LEADER_CHANGED', ''), 0, 2);
    batch!.fail(new RaftError('STOPPED', ''), 0, Number.MAX_SAFE_INTEGER);
    expect(outcomes).toEqual(['a 0', 'b LEADER_CHANGED since 5', 'c STOPPED since 5']);
    expect(operations.pending).toBe(0);
    submit('d');
    expect(batches).toHaveLength(2);
  });

  it('keep their bytes at any size', () => {
    const { batches, submit } = start();
    const bodies = [0, 1, 300, 8000, 8300, 70_000, 5, ...Array.from({ length: 500 }, (_, i) => i)].map((size, i) =>
      Buffer.alloc(size, i),
    );
    for (const [i, body] of bodies.entries()) submit(`${i}`, body);
    const entry = new OperationView();
    const entries = batches.flatMap((batch) => batch.take());
    for (const [i, data] of entries.entries()) {
      expect(entry.read(data)).toBe(true);
      expect(Buffer.from(data.subarray(entry.start, entry.end)).equals(bodies[i]!)).toBe(true);
    }
    expect(entries).toHaveLength(bodies.length);
  });

  it('that are too large are rejected by the size of their log entry', () => {
    const { batches, outcomes, submit } = start(100);
    submit('fits', Buffer.alloc(86));
    submit('large', Buffer.alloc(87));
    expect(outcomes).toEqual(['large ServerError: RequestTooLarge']);
    expect(batches.flatMap((batch) => batch.take()).map(({ length }) => length)).toEqual([100]);
  });
});
