import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { check } from './check.js';
import type { Attempt, Commit, Evidence, Read } from './evidence.js';
import { apply, effects, type State, type Write } from './store.js';
import { rightHistories, watcherOf } from './testing/right-history.js';

function put(key: string, value: string, lease = 0n): Write {
  return { kind: 'put', key, value, lease };
}

/** Three puts, a delete, a transaction; each is answered before the next is called. */
const writes: readonly Write[] = [
  put('a', 'v1'),
  put('b', 'v2', 5n),
  put('a', 'v3'),
  { kind: 'delete', prefix: 'b', single: true },
  {
    kind: 'txn',
    puts: [
      { key: 'a', value: 'v4' },
      { key: 'c', value: 'v5' },
    ],
    deletes: [],
  },
];

function acked(write: Write, revision: number, changed = true): Attempt {
  const calledAt = revision * 10;
  return { write, calledAt, returnedAt: calledAt + 5, outcome: { kind: 'acked', revision, changed } };
}

function unknown(write: Write, calledAt: number): Attempt {
  return { write, calledAt, returnedAt: Number.POSITIVE_INFINITY, outcome: { kind: 'unknown' } };
}

function logOf(list: readonly Write[]): Commit[] {
  const state: State = new Map();
  return list.map((write, i) => {
    const changes = effects(write, state, i + 2);
    apply(state, changes);
    return { revision: i + 2, changes };
  });
}

function stateAt(log: readonly Commit[], revision: number): State {
  const state: State = new Map();
  for (const commit of log) if (commit.revision <= revision) apply(state, commit.changes);
  return state;
}

function readOf(log: readonly Commit[], revision: number, calledAt: number): Read {
  return { calledAt, returnedAt: calledAt + 1, revision, prefix: '', single: false, entries: stateAt(log, revision) };
}

function evidence(changed: Partial<Evidence> = {}): Evidence {
  const log = logOf(writes);
  return {
    attempts: writes.map((write, i) => acked(write, i + 2)),
    log,
    reads: [readOf(log, 4, 46)],
    snapshots: [{ revision: 3, entries: stateAt(log, 3) }],
    watchers: [watcherOf('all', '', false, 1, log)],
    hashes: [{ revision: 4, compactRevision: -1, hash: 1 }],
    leases: [{ id: 5n, ttl: 50, grantedTtl: 60, expectedTtl: 60, keys: ['b'], revision: 3, status: 'acked' }],
    restarts: [{ revision: 6, highestSeen: 6 }],
    ...changed,
  };
}

/** The violated rules, each once. */
function rules(changed: Partial<Evidence>): string[] {
  return [...new Set(check(evidence(changed)).map(({ rule }) => rule))].sort();
}

describe('check', () => {
  it('accepts a correct history', () => {
    expect(check(evidence())).toEqual([]);
  });

  it('accepts any correct history', () =>
    fc.assert(
      fc.property(rightHistories, (history) => {
        expect(check(history)).toEqual([]);
      }),
      { numRuns: 500 },
    ));

  it('accepts a write of unknown outcome that happened once or never', () => {
    const log = logOf(writes);
    const attempts = writes.map((write, i) => (i === 2 ? unknown(write, 40) : acked(write, i + 2)));
    expect(rules({ attempts })).toEqual([]);
    expect(rules({ attempts: [...evidence().attempts, unknown(put('z', 'never'), 50)] })).toEqual([]);
    const twice = logOf([...writes, writes[2]!]);
    expect(rules({ attempts, log: twice, watchers: [] })).toEqual(['no owner']);
    expect(log).toHaveLength(5);
  });

  it('finds a delete of unknown outcome by its effect', () => {
    const attempts = writes.map((write, i) => (i === 3 ? unknown(write, 1) : acked(write, i + 2)));
    expect(rules({ attempts })).toEqual([]);
    const other: Write = { kind: 'delete', prefix: 'a', single: true };
    expect(rules({ attempts: attempts.map((attempt, i) => (i === 3 ? unknown(other, 1) : attempt)) })).toEqual([
      'no owner',
    ]);
  });

  it('finds a revocation by its effect, at the revision in its response', () => {
    const list = [put('a', 'v1', 9n), { kind: 'revoke', lease: 9n } as const, put('b', 'v2')];
    const log = logOf(list);
    const revoked = (revision: number): Attempt => ({
      ...acked(list[1]!, revision),
      outcome: { kind: 'acked', revision },
    });
    const base = { log, watchers: [], reads: [], snapshots: [], leases: [] };
    expect(rules({ ...base, attempts: [acked(list[0]!, 2), revoked(3), acked(list[2]!, 4)] })).toEqual([]);
    expect(rules({ ...base, attempts: [acked(list[0]!, 2), revoked(2), acked(list[2]!, 4)] })).toContain('no owner');
  });

  it('matches the end of a lease with the revocation that was called first, in any order of the evidence', () => {
    const revoke: Write = { kind: 'revoke', lease: 9n };
    const list = [put('a', 'v1', 9n), revoke, put('b', 'v2')];
    // It expired at 25; a revoke without a response was called much later, at 100.
    const attempts = [acked(list[0]!, 2), unknown(revoke, 100), unknown(revoke, 25), acked(list[2]!, 4)];
    const base = { log: logOf(list), watchers: [], reads: [], snapshots: [], leases: [] };
    expect(rules({ ...base, attempts })).toEqual([]);
  });
});

describe('check finds', () => {
  const log = logOf(writes);

  it('an acknowledged write that is lost at the end', () => {
    expect(rules({ log: log.slice(0, 4), watchers: [], restarts: [] })).toEqual(['lost']);
  });

  it('an acknowledged revision with another change', () => {
    const other = log.map((commit) =>
      commit.revision === 4 ? { ...commit, changes: effects(put('a', 'other'), stateAt(log, 3), 4) } : commit,
    );
    const found = rules({ log: other, watchers: [], reads: [], snapshots: [] });
    expect(found).toContain('acknowledged');
  });

  it('a revision that was acknowledged to two writes', () => {
    expect(rules({ attempts: [...evidence().attempts, acked(put('y', 'v9'), 4)] })).toEqual(['one owner']);
  });

  it('a revision that no write made', () => {
    expect(rules({ attempts: evidence().attempts.filter((_, i) => i !== 1) })).toEqual(['no owner']);
  });

  it('a refused write that happened', () => {
    const attempts = writes.map((write, i) =>
      i === 1 ? { ...acked(write, 3), outcome: { kind: 'refused' as const } } : acked(write, i + 2),
    );
    expect(rules({ attempts })).toEqual(['no owner']);
  });

  it('a revision that is skipped', () => {
    const skipped = log.filter(({ revision }) => revision !== 5);
    expect(rules({ log: skipped, watchers: [] })).toContain('gap');
  });

  it('a transaction that was applied in part', () => {
    const half = log.map((commit) =>
      commit.revision === 6 ? { ...commit, changes: commit.changes.slice(0, 1) } : commit,
    );
    expect(rules({ log: half, watchers: [] })).toEqual(['acknowledged']);
  });

  it('a wrong version', () => {
    const wrong = log.map((commit) =>
      commit.revision === 4
        ? {
            ...commit,
            changes: commit.changes.map((change) =>
              change.type === 'put' ? { ...change, entry: { ...change.entry, version: 1 } } : change,
            ),
          }
        : commit,
    );
    expect(rules({ log: wrong, watchers: [], reads: [], snapshots: [] })).toContain('acknowledged');
  });

  it('a delete that reports 0 keys although there was one', () => {
    const idle = acked({ kind: 'delete', prefix: 'a', single: true }, 4, false);
    expect(rules({ attempts: [...evidence().attempts, idle] })).toEqual(['no effect']);
  });

  it('a write with a lower revision than one that returned before it was called', () => {
    const attempts = evidence().attempts.map((attempt, i) =>
      i === 1 ? { ...attempt, calledAt: 90, returnedAt: 95 } : attempt,
    );
    expect(rules({ attempts, reads: [] })).toEqual(['real time']);
  });

  it('a stale read', () => {
    expect(rules({ reads: [readOf(log, 3, 46)] })).toEqual(['stale read']);
  });

  it('a read that is older than an earlier read', () => {
    expect(rules({ reads: [readOf(log, 6, 61.1), readOf(log, 5, 63)] })).toEqual(['stale read']);
  });

  it('a read that does not match the state at its revision', () => {
    const wrong = { ...readOf(log, 4, 46), entries: stateAt(log, 2) };
    expect(rules({ reads: [wrong] })).toEqual(['read']);
    expect(rules({ reads: [{ ...readOf(log, 4, 46), entries: stateAt(log, 6) }] })).toEqual(['read']);
  });

  it('a past revision that changed', () => {
    expect(rules({ snapshots: [{ revision: 3, entries: stateAt(log, 4) }] })).toEqual(['read']);
  });

  it('a watcher that has lost an event', () => {
    expect(rules({ watchers: [watcherOf('all', '', false, 1, log.toSpliced(2, 1))] })).toEqual(['complete']);
  });

  it('a revision that decreased over a restart', () => {
    expect(rules({ restarts: [{ revision: 5, highestSeen: 6 }] })).toEqual(['revision fell']);
  });

  it('a hash that changed', () => {
    const hash = { revision: 4, compactRevision: -1, hash: 1 };
    expect(rules({ hashes: [hash, { ...hash, hash: 2 }] })).toEqual(['hash']);
    expect(rules({ hashes: [hash, { ...hash, hash: 2, compactRevision: 3 }] })).toEqual([]);
  });

  it.each([
    ['that is gone', { ttl: -1 }],
    ['with another time', { grantedTtl: 61 }],
    ['without its key', { keys: [] }],
    ['with a key too many', { keys: ['a', 'b'] }],
    ['that was revoked', { status: 'revoked' as const }],
    ['that is gone while its key is not', { status: 'maybe' as const, ttl: -1 }],
  ])('a lease %s', (_, changed) => {
    expect(rules({ leases: evidence().leases.map((lease) => ({ ...lease, ...changed })) })).toEqual(['lease']);
  });
});

describe('a history that begins later', () => {
  const log = logOf(writes);
  /** The history up to revision 3 is the given state; everything after it is checked. */
  const later: Partial<Evidence> = {
    base: { revision: 3, entries: stateAt(log, 3) },
    log: log.filter(({ revision }) => revision > 3),
    attempts: writes.map((write, i) => acked(write, i + 2)).slice(2),
    watchers: [],
    snapshots: [],
    reads: [],
  };

  it('is checked from its initial state', () => {
    expect(rules(later)).toEqual([]);
    expect(rules({ ...later, base: { revision: 3, entries: stateAt(log, 2) } })).not.toEqual([]);
    expect(rules({ ...later, base: { revision: 2, entries: stateAt(log, 2) } })).toContain('gap');
  });

  it('accepts old serializable reads that match the state at their revision', () => {
    const old = readOf(log, 3, 1_000);
    expect(rules({ ...later, serializable: [old] })).toEqual([]);
    expect(rules({ ...later, reads: [old] })).toEqual(['stale read']);
    expect(rules({ ...later, serializable: [{ ...old, revision: 5 }] })).toContain('read');
    expect(rules({ ...later, serializable: [{ ...old, revision: 99 }] })).toContain('lost');
  });
});
