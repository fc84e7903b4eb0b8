import { expect, it } from 'vitest';
import type { KeyChange } from '../store.js';
import { type HistoryOptions, readHistory } from './changes.js';
import type { History } from './replay.js';

const changeAt = (revision: number, kind: KeyChange['kind'] = 'changed'): KeyChange => ({
  key: 'a',
  revision,
  kind,
  size: 0,
  start: '',
});
const downFrom = (newest: number, oldest: number): number[] =>
  Array.from({ length: newest - oldest + 1 }, (_, i) => newest - i);

function replayOf(changes: readonly KeyChange[], compacted = (): number => 0): History {
  return {
    async *watch(_, first) {
      if (first < compacted()) yield { changes: [], compacted: compacted() };
      yield { changes: changes.filter(({ revision }) => revision >= first), progress: Number.MAX_SAFE_INTEGER };
    },
  };
}

async function read(replay: History, options: Partial<HistoryOptions> & { readonly newest: number }) {
  const history = readHistory(replay, { from: 'a', end: 'b' }, { maxKeys: 2, ...options });
  const found = [];
  for (let next = await history.next(); ; next = await history.next()) {
    if (next.done) return { found, revisions: found.map(({ revision }) => revision), oldest: next.value };
    found.push(next.value);
  }
}

it('lists each revision after the compaction once, newest first, wherever the compaction is', async () => {
  const changes = downFrom(710, 2)
    .toReversed()
    .map((revision) => changeAt(revision));
  for (let compacted = 1; compacted <= 700; compacted++) {
    const { revisions, oldest } = await read(
      replayOf(changes, () => compacted),
      { newest: 700 },
    );
    expect([revisions.join(), oldest]).toEqual([downFrom(700, compacted + 1).join(), compacted]);
  }
});

it('loses no revision if a window has more than it may hold', async () => {
  const all = downFrom(150_000, 2);
  const { revisions } = await read(replayOf(all.toReversed().map((revision) => changeAt(revision))), {
    newest: 150_000,
  });
  expect(revisions.join()).toBe(all.join());
});

it('ends at a compaction that happens while it reads', async () => {
  let calls = 0;
  const replay = replayOf([changeAt(5), changeAt(600), changeAt(999)], () => (calls++ === 0 ? 0 : 500));
  expect(await read(replay, { newest: 1000 })).toMatchObject({ revisions: [999, 600], oldest: 500 });
});

it('finds an old delete, and counts the keys that it does not name', async () => {
  const changes = [changeAt(2), ...Array.from({ length: 300 }, () => changeAt(3, 'deleted')), changeAt(4)];
  const { found } = await read(replayOf(changes), { newest: 5_000_000, hasOnlyDeletes: true });
  expect(found.map(({ revision, counts, changes }) => [revision, counts.deleted, changes.length])).toEqual([
    [3, 300, 2],
  ]);
});

it('does not believe a server that reports progress before it has sent the events', async () => {
  const early = (isAllowed: boolean): History => ({
    hasExactProgress: async () => false,
    async *watch({ end }, first) {
      if (end === '\0' && !isAllowed) throw new Error('etcdserver: permission denied');
      for (let revision = Math.max(first, 2); revision <= 9; revision++) {
        yield { changes: [], progress: 9 };
        if (revision < 5 || end === '\0') yield { changes: [{ ...changeAt(revision), key: revision < 5 ? 'a' : 'b' }] };
      }
      yield { changes: [], progress: 9 };
    },
  });
  expect((await read(early(true), { newest: 9 })).revisions).toEqual([4, 3, 2]);
  await expect(read(early(false), { newest: 9 })).rejects.toMatchObject({ code: 'transfer.history.unproven' });
});
