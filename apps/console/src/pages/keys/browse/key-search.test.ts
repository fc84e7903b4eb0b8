import { expect, it } from 'vitest';
import { KeySearch } from './key-search.js';

const keys = Array.from({ length: 1000 }, (_, i) => `k${1000 + i}`);

function search(matches: (key: string) => boolean, onPage: (from: string) => void = () => {}): KeySearch {
  return new KeySearch(async (from) => {
    onPage(from);
    const start = keys.findIndex((key) => key >= from);
    const page = keys.slice(start, start + 70);
    return { matches: page.filter(matches), searched: page.length, next: keys[start + 70] };
  }, 'k');
}

it('searches to the end if there are few matches', async () => {
  const few = search((key) => key.endsWith('99'));
  await few.loadMore();
  expect(few.matches.value).toEqual(keys.filter((key) => key.endsWith('99')));
  expect(few.progress.value).toEqual({ searched: 1000, isComplete: true });
});

it('pauses when there are enough, and goes on without a gap', async () => {
  const many = search(() => true);
  await Promise.all([many.loadMore(), many.loadMore()]);
  expect(many.progress.value).toEqual({ searched: 140, isComplete: false });
  while (!many.progress.value.isComplete) await many.loadMore();
  expect(many.matches.value).toEqual(keys);
});

it('can be stopped', async () => {
  const stopped = search(() => false);
  const running = stopped.loadMore();
  stopped.stop();
  await running;
  expect(stopped.progress.value).toEqual({ searched: 70, isComplete: false });
});

it('fails where a page cannot be read, and continues there', async () => {
  let isBroken = true;
  const broken = search(
    () => false,
    (from) => {
      if (isBroken && from > 'k1500') throw new Error('no connection');
    },
  );
  await expect(broken.loadMore()).rejects.toThrow('no connection');
  expect(broken.progress.value).toEqual({ searched: 560, isComplete: false });
  isBroken = false;
  await broken.loadMore();
  expect(broken.progress.value).toEqual({ searched: 1000, isComplete: true });
});
