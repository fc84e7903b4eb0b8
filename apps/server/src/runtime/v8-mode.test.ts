import { expect, it } from 'vitest';
import { ManualClock } from '../testing/manual-clock.js';
import { v8FlagsFor } from './v8-flags.js';
import { V8Mode } from './v8-mode.js';

function open(flags = { always: [], serving: [], small: ['small'], fast: ['fast'] }) {
  const clock = new ManualClock();
  const events: string[] = [];
  const heap = { bytes: 0, flags: [] as string[] };
  let cpuMs = 0;
  const mode = new V8Mode(flags, {
    clock,
    cpuMs: () => cpuMs,
    setFlag: (flag) => void (flag.startsWith('--heap') ? heap.flags : events).push(flag),
    heapBytes: () => heap.bytes,
    async releaseMemory() {
      cpuMs += 200;
      events.push('released');
    },
  });
  const work = async (ms: number, share: number) => {
    for (let left = ms; left > 0; left -= 100) {
      cpuMs += 100 * share;
      await clock.advance(100);
    }
  };
  return { mode, heap, events, work, started: () => mode.started(() => void events.push('saved')) };
}

it('stays small through a usual start, the release of its memory and a long time with little work', async () => {
  const { events, work, started } = open();
  await work(500, 1);
  started();
  await work(60_000, 0.03);
  expect(events).toEqual(['saved', 'released']);
});

it.each([
  ['a burst, however long it was idle', 100, 1],
  ['moderate work that lasts', 2_000, 0.1],
])('speeds up once for %s', async (_, ms, share) => {
  const { events, work, started } = open();
  started();
  await work(30_000, 0);
  await work(ms, share);
  expect(events).toEqual(['saved', 'released', 'fast']);
});

it('does not stop a member that is busy at once to release memory', async () => {
  const { events, work, started } = open();
  started();
  await work(3_000, 1);
  expect(events).toEqual(['saved', 'fast']);
});

it('speeds up a long start, and saves its code with the flags of the next one', async () => {
  const { events, work, started } = open();
  await work(1_500, 1);
  started();
  await work(3_000, 0);
  expect(events).toEqual(['fast', 'small', 'saved', 'fast']);
});

it('lets a small heap grow by a larger share than a large one', async () => {
  const { mode, heap, work } = open();
  mode.speedUp();
  mode.started();
  for (const mebibytes of [10, 64, 2_000]) {
    heap.bytes = mebibytes * 2 ** 20;
    await work(500, 1);
  }
  expect(heap.flags).toEqual([200, 100, 50].map((percent) => `--heap-growing-percent=${percent}`));
});

it.each([{ options: '--jitless' }, { options: '--no-opt' }, { options: '--no_sparkplug' }, { arch: 's390x' }])(
  'enables no compiler with %o',
  (difference) => {
    const usual = { major: 24, arch: 'x64', hasMaglev: true, options: '--max-old-space-size=4096' };
    expect(v8FlagsFor(usual).fast).toEqual(expect.arrayContaining(['--turbofan', '--maglev']));
    expect(v8FlagsFor({ ...usual, ...difference })).toMatchObject({ small: [], fast: [] });
  },
);
