import { describe, expect, it } from 'vitest';
import { type Change, type Entry, printEntry } from '../check/index.js';
import { eventOf } from '../load/watcher.js';
import { checkClients } from './check-clients.js';
import type { ClientsEvidence, HoldInterval } from './evidence.js';

const entry = (value: string, createRevision: number, modRevision = createRevision, version = 1): Entry => ({
  value,
  createRevision,
  modRevision,
  version,
  lease: 0n,
});
const put = (key: string, of: Entry): Change => ({ type: 'put', key, entry: of });
const gone = (key: string, modRevision: number): Change => ({ type: 'delete', key, modRevision });
const shown = (entries: Record<string, Entry>): ReadonlyMap<string, string> =>
  new Map(Object.entries(entries).map(([key, each]) => [key, printEntry(each)]));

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
const holds: readonly [HoldInterval, HoldInterval] = [
  { by: 'p1', key: 'lock/a', revision: 7, fromMs: 70, toMs: 99, line: lock },
  { by: 'p2', key: 'lock/b', revision: 8, fromMs: 101, toMs: 120, line: lock },
];
const watched = [3, 4].map((revision) => ({
  headerRevision: revision,
  events: log[revision - 2]!.changes.map(eventOf),
}));
const watch = { name: 'w', start: 'w/', end: 'w0', sessions: [{ from: 3, answers: watched }], completeTo: 11 };

const right: ClientsEvidence = {
  base: { revision: 1, entries: new Map() },
  log,
  heardMs: new Map(log.map(({ revision }) => [revision, revision * 10])),
  end: {
    revision: 11,
    entries: new Map([
      ['total', entry('12', 5, 6, 2)],
      ['lock/b', lockB],
      ['record/lock', entry('8-1', 9, 11, 2)],
    ]),
  },
  writes: [
    { puts: [{ key: 'w/a', value: 'v1' }], deletes: [], outcome: { kind: 'acked', revision: 2 } },
    { puts: [{ key: 'w/a', value: 'v2' }], deletes: [], outcome: { kind: 'unknown' } },
    { puts: [], deletes: ['w/a'], outcome: { kind: 'acked', revision: 4 } },
    { puts: [{ key: 'w/a', value: 'v3' }], deletes: ['w/a'], outcome: { kind: 'unknown' } },
    { puts: [{ key: 'w/a', value: 'v4' }], deletes: [], outcome: { kind: 'refused', code: 'UNAVAILABLE' } },
  ],
  views: [{ by: 'list', prefix: 'w/', revision: 3, atLeast: 2, entries: shown({ 'w/a': second }) }],
  watches: [watch],
  gaps: [{ by: 'w', next: 2, compactRevision: 3, asked: 3 }],
  additions: [
    { counter: 'total', by: 5, outcome: { kind: 'acked', sum: 5 } },
    { counter: 'total', by: 7, outcome: { kind: 'unknown' } },
    { counter: 'total', by: 8, outcome: { kind: 'unknown' } },
  ],
  reliances: holds,
  stalls: [],
};
const rules = (wrong: Partial<ClientsEvidence>): readonly string[] => [
  ...new Set(checkClients({ ...right, ...wrong }).map(({ rule }) => rule)),
];

describe('checkClients', () => {
  it('accepts correct evidence', () => {
    expect(checkClients(right)).toEqual([]);
  });

  const [write, unsure, deletion, ...others] = right.writes;
  const acked = (revision: number, ...values: string[]): ClientsEvidence['writes'][number] => ({
    puts: values.map((value) => ({ key: 'w/a', value })),
    deletes: [],
    outcome: { kind: 'acked', revision },
  });
  it.each<[string, Partial<ClientsEvidence>, string[]]>([
    ['an acknowledged write that is not there', { writes: [...right.writes, acked(9, 'v9')] }, ['lost']],
    [
      'an acknowledged write at another revision',
      { writes: [acked(9, 'v1'), ...right.writes.slice(1)] },
      ['wrong revision'],
    ],
    ['a write in two parts', { writes: [acked(2, 'v1', 'v2'), deletion!] }, ['torn']],
    [
      'a refused write that is there',
      { writes: [write!, { ...unsure!, outcome: { kind: 'refused', code: 'UNAVAILABLE' } }, deletion!] },
      ['refused, but done'],
    ],
    ['a put that nobody made', { writes: [write!, deletion!, ...others] }, ['no owner']],
    ['a deletion that nobody made', { writes: [write!, unsure!] }, ['no owner']],
    ['a deletion that was acknowledged, and is not there', { writes: [...right.writes, deletion!] }, ['lost']],
    [
      'a write that was made twice',
      { log: [...log, { revision: 12, changes: [put('w/a', entry('v1', 12))] }] },
      ['written twice'],
    ],
    ['a view that shows too little', { views: [{ ...right.views[0]!, entries: new Map() }] }, ['view']],
    [
      'a view that shows what was before',
      { views: [{ ...right.views[0]!, entries: shown({ 'w/a': first }) }] },
      ['view'],
    ],
    ['a view that is older than it may be', { views: [{ ...right.views[0]!, atLeast: 4 }] }, ['old view']],
    ['a log that leaves something out', { log: log.slice(0, -1) }, ['view']],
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
      { gaps: [{ by: 'w', next: 4, compactRevision: 5, asked: 3 }] },
      ['compacted'],
    ],
    ['a gap that was none', { gaps: [{ by: 'w', next: 3, compactRevision: 2, asked: 3 }] }, ['compacted']],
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
      { reliances: [{ ...holds[0], toMs: 100.5 }, holds[1]] },
      ['relied too long'],
    ],
    ['two holders at a time', { reliances: [holds[0], { ...holds[1], fromMs: 90 }] }, ['too many at a time']],
    [
      'a later holder with a smaller token',
      {
        reliances: [{ ...holds[0], fromMs: 130, toMs: 131 }, holds[1]],
        log: log.filter(({ revision }) => revision !== 10),
        heardMs: new Map(),
      },
      ['token fell', 'wrote out of turn', 'view'],
    ],
    [
      'a write by a client that does not hold the lock',
      {
        log: log.map((commit) =>
          commit.revision === 9 ? { ...commit, changes: [put('record/lock', entry('8-0', 9))] } : commit,
        ),
      },
      ['wrote out of turn'],
    ],
  ])('finds %s', (_, wrong, expected) => {
    expect(rules(wrong)).toEqual(expected);
  });

  it('accepts as many semaphore holders as permits, and no more', () => {
    const line = { name: 'semaphore', permits: 2 };
    const one = (revision: number, fromMs: number, toMs: number): HoldInterval => ({
      by: `p${revision}`,
      key: `semaphore/${revision}`,
      revision,
      fromMs,
      toMs,
      line,
    });
    const two = [one(7, 70, 90), one(8, 75, 95)];
    expect(rules({ reliances: [...two, one(9, 91, 99)] })).toEqual([]);
    expect(rules({ reliances: [...two, one(9, 89, 99)] })).toEqual(['too many at a time']);
  });

  it('ignores the time in which the observing process was suspended', () => {
    const reliances = [{ ...holds[0], toMs: 102 }, holds[1]];
    expect(rules({ reliances })).toEqual(['relied too long', 'too many at a time']);
    expect(rules({ reliances, stalls: [{ fromMs: 50, toMs: 103 }] })).toEqual([]);
    expect(rules({ reliances, stalls: [{ fromMs: 50, toMs: 80 }] })).not.toEqual([]);
  });
});
