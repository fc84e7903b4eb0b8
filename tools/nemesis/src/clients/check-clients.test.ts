import { describe, expect, it } from 'vitest';
import { type Attempt, type Change, type Entry, eventOf, type Write } from '../check/index.js';
import type { HoldInterval } from '../locks/check-holds.js';
import { checkClients } from './check-clients.js';
import type { ClientsEvidence } from './evidence.js';

const entry = (value: string, createRevision: number, modRevision = createRevision, version = 1): Entry => ({
  value,
  createRevision,
  modRevision,
  version,
  lease: 0n,
});
const put = (key: string, of: Entry): Change => ({ type: 'put', key, entry: of });
const gone = (key: string, modRevision: number): Change => ({ type: 'delete', key, modRevision });
const shown = (entries: Record<string, Entry>): ReadonlyMap<string, Entry> => new Map(Object.entries(entries));
const putOf = (key: string, value: string): Write => ({ kind: 'put', key, value, lease: 0n });
const attempt = (write: Write, outcome: Attempt['outcome']): Attempt => ({
  write,
  calledAt: 0,
  returnedAt: 1,
  outcome,
});
const acked = (write: Write, revision: number): Attempt => attempt(write, { kind: 'acked', revision, changed: true });

const first = entry('v1', 2);
const second = entry('v2', 2, 3, 2);
const lockA = entry('', 7);
const lockB = entry('', 8);
const changes: readonly Change[] = [
  put('w/a', first),
  put('w/a', second),
  gone('w/a', 4),
  put('total', entry('5', 5)),
  put('total', entry('12', 5, 6, 2)),
  put('lock/a', lockA),
  put('lock/b', lockB),
  put('record/lock', entry('7-1', 9)),
  gone('lock/a', 10),
  put('record/lock', entry('8-1', 9, 11, 2)),
];
const log = changes.map((change, at) => ({ revision: at + 2, changes: [change] }));
const lock = { name: 'lock', permits: 1 };
const held: readonly [HoldInterval, HoldInterval] = [
  { by: 'p1', key: 'lock/a', revision: 7, fromMs: 70, toMs: 99, queue: lock },
  { by: 'p2', key: 'lock/b', revision: 8, fromMs: 101, toMs: 120, queue: lock },
];
const watched = [3, 4].map((revision) => ({
  headerRevision: revision,
  events: log[revision - 2]!.changes.map(eventOf),
}));
const watch = { name: 'w', start: 'w/', end: 'w0', sessions: [{ from: 3, answers: watched }], completeTo: 11 };

const right: ClientsEvidence = {
  base: { revision: 1, entries: new Map() },
  log,
  receivedMs: new Map(log.map(({ revision }) => [revision, revision * 10])),
  end: {
    revision: 11,
    entries: new Map([
      ['total', entry('12', 5, 6, 2)],
      ['lock/b', lockB],
      ['record/lock', entry('8-1', 9, 11, 2)],
    ]),
  },
  attempts: [
    acked(putOf('w/a', 'v1'), 2),
    attempt(putOf('w/a', 'v2'), { kind: 'unknown' }),
    acked({ kind: 'delete', prefix: 'w/a', single: true }, 4),
    attempt(putOf('w/a', 'v3'), { kind: 'unknown' }),
    attempt(putOf('w/a', 'v4'), { kind: 'refused' }),
    acked(putOf('record/lock', '7-1'), 9),
    acked(putOf('record/lock', '8-1'), 11),
  ],
  proclamations: [{ key: 'lock/a', value: '' }],
  views: [{ by: 'list', prefix: 'w/', revision: 3, atLeast: 2, entries: shown({ 'w/a': second }) }],
  watches: [watch],
  gaps: [{ by: 'w', next: 2, compactRevision: 3, requestedCompaction: 3 }],
  additions: [
    { counter: 'total', by: 5, outcome: { kind: 'acked', sum: 5 } },
    { counter: 'total', by: 7, outcome: { kind: 'unknown' } },
    { counter: 'total', by: 8, outcome: { kind: 'unknown' } },
  ],
  holds: held,
  stalls: [],
};
const rules = (wrong: Partial<ClientsEvidence>): readonly string[] => [
  ...new Set(checkClients({ ...right, ...wrong }).map(({ rule }) => rule)),
];

describe('checkClients', () => {
  it('accepts correct evidence', () => {
    expect(checkClients(right)).toEqual([]);
  });

  const { attempts } = right;
  const torn: Write = { kind: 'txn', puts: ['v1', 'v2'].map((value) => ({ key: 'w/a', value })), deletes: [] };
  it.each<[string, Partial<ClientsEvidence>, string[]]>([
    [
      'an acknowledged write that is not there',
      { attempts: [...attempts, acked(putOf('w/a', 'v9'), 5)] },
      ['acknowledged'],
    ],
    [
      'an acknowledged write at another revision',
      { attempts: attempts.with(0, acked(putOf('w/a', 'v1'), 12)) },
      ['no owner', 'lost'],
    ],
    ['a write in two parts', { attempts: [acked(torn, 2), ...attempts.slice(2)] }, ['acknowledged', 'no owner']],
    [
      'a refused write that is there',
      { attempts: attempts.with(1, attempt(putOf('w/a', 'v2'), { kind: 'refused' })) },
      ['no owner'],
    ],
    ['a deletion that nobody made', { attempts: attempts.toSpliced(2, 1) }, ['no owner']],
    ['a guarded write that nobody made', { attempts: attempts.slice(0, -1) }, ['no owner']],
    ['a deletion that was acknowledged, and is not there', { attempts: [...attempts, attempts[2]!] }, ['one owner']],
    [
      'a write that was made twice',
      { log: [...log, { revision: 12, changes: [put('w/a', entry('v1', 12))] }] },
      ['no owner'],
    ],
    ['a proclamation that is not there', { proclamations: [{ key: 'lock/a', value: 'x' }] }, ['lost']],
    ['a view that shows too little', { views: [{ ...right.views[0]!, entries: new Map() }] }, ['read']],
    [
      'a view that shows what was before',
      { views: [{ ...right.views[0]!, entries: shown({ 'w/a': first }) }] },
      ['read'],
    ],
    ['a view that is older than it may be', { views: [{ ...right.views[0]!, atLeast: 4 }] }, ['old view']],
    ['a log that leaves something out', { log: log.slice(0, -1) }, ['lost']],
    [
      'a watch that misses something',
      { watches: [{ ...watch, sessions: [{ from: 3, answers: [watched[1]!] }] }] },
      ['complete'],
    ],
    [
      'a watch that hears something twice',
      { watches: [{ ...watch, sessions: [{ from: 3, answers: [...watched, watched[1]!] }] }] },
      ['atomic', 'unique'],
    ],
    [
      'a gap where nothing was compacted',
      { gaps: [{ by: 'w', next: 4, compactRevision: 5, requestedCompaction: 3 }] },
      ['compacted'],
    ],
    [
      'a gap that was none',
      { gaps: [{ by: 'w', next: 3, compactRevision: 2, requestedCompaction: 3 }] },
      ['compacted'],
    ],
    [
      'a sum that is not the right one',
      { additions: [{ ...right.additions[0]!, outcome: { kind: 'acked', sum: 6 } }, right.additions[1]!] },
      ['counter'],
    ],
    [
      'an addition that is not there',
      { additions: [...right.additions, { counter: 'total', by: 9, outcome: { kind: 'acked', sum: 21 } }] },
      ['counter'],
    ],
    ['an addition that nobody made', { additions: [right.additions[0]!] }, ['counter']],
    [
      'an addition that was refused and is there',
      {
        additions: [right.additions[0]!, { counter: 'total', by: 7, outcome: { kind: 'refused', code: 'NO_LEADER' } }],
      },
      ['counter'],
    ],
    [
      'a holder who does not notice that it is over',
      { holds: [{ ...held[0], toMs: 100.5 }, held[1]] },
      ['held too long'],
    ],
    ['two holders at a time', { holds: [held[0], { ...held[1], fromMs: 90 }] }, ['too many at a time']],
    [
      'a later holder with a smaller token',
      {
        holds: [{ ...held[0], fromMs: 130, toMs: 131 }, held[1]],
        log: log.filter(({ revision }) => revision !== 10),
        receivedMs: new Map(),
      },
      ['gap', 'read', 'token fell', 'wrote out of turn'],
    ],
    [
      'a write by a client that does not hold the lock',
      {
        log: log.map((commit) =>
          commit.revision === 9 ? { ...commit, changes: [put('record/lock', entry('8-0', 9))] } : commit,
        ),
      },
      ['acknowledged', 'wrote out of turn'],
    ],
  ])('finds %s', (_, wrong, expected) => {
    expect(rules(wrong)).toEqual(expected);
  });

  it('accepts as many semaphore holders as permits, and no more', () => {
    const queue = { name: 'semaphore', permits: 2 };
    const one = (revision: number, fromMs: number, toMs: number): HoldInterval => ({
      by: `p${revision}`,
      key: `semaphore/${revision}`,
      revision,
      fromMs,
      toMs,
      queue,
    });
    const two = [one(7, 70, 90), one(8, 75, 95)];
    expect(rules({ holds: [...two, one(9, 91, 99)] })).toEqual([]);
    expect(rules({ holds: [...two, one(9, 89, 99)] })).toEqual(['too many at a time']);
  });

  it('ignores the time in which the observing process was suspended', () => {
    const holds = [{ ...held[0], toMs: 102 }, held[1]];
    expect(rules({ holds })).toEqual(['held too long', 'too many at a time']);
    expect(rules({ holds, stalls: [{ fromMs: 50, toMs: 103 }] })).toEqual([]);
    expect(rules({ holds, stalls: [{ fromMs: 50, toMs: 80 }] })).not.toEqual([]);
  });
});
