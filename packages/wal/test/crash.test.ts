/**
 * Random histories of appends, new segments, releases, kills and power cuts, compared with an array: the records found
 * after each crash are a first part of the appended ones, include all that were acknowledged as synced, and can be
 * continued.
 */
import { SeededRandom } from '@kontiki/std';
import { MemoryFileSystem, type PowerCutMode } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { Wal, WalError, type WalRecord } from '../src/index.js';
import { collect, options, withDurableWrites } from './support.js';

const HEAD = 1;
const BODY = 2;

type Step =
  | { readonly kind: 'append'; readonly sizes: readonly number[]; readonly sync: boolean; readonly wait: boolean }
  | { readonly kind: 'settle' }
  | { readonly kind: 'release'; readonly behind: number }
  | { readonly kind: 'verify' }
  | { readonly kind: 'reopen' }
  | { readonly kind: 'kill'; readonly after: number }
  | { readonly kind: 'power cut'; readonly after: number; readonly tear: PowerCutMode; readonly seed: number };

const size = fc.oneof(fc.nat({ max: 60 }), fc.nat({ max: 1500 }));
const step: fc.Arbitrary<Step> = fc.oneof(
  {
    weight: 8,
    arbitrary: fc.record({
      kind: fc.constant('append' as const),
      sizes: fc.array(size, { maxLength: 4 }),
      sync: fc.boolean(),
      wait: fc.boolean(),
    }),
  },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('settle' as const) }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('release' as const), behind: fc.nat({ max: 5 }) }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('verify' as const) }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('reopen' as const) }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('kill' as const), after: fc.nat({ max: 12 }) }) },
  {
    weight: 3,
    arbitrary: fc.record({
      kind: fc.constant('power cut' as const),
      after: fc.nat({ max: 25 }),
      tear: fc.constantFrom<PowerCutMode[]>('any', 'lost', 'kept', 'bytes', 'sectors'),
      seed: fc.nat(),
    }),
  },
);

/** Begins with its number, followed by zeros, ones, or random bytes. */
function bodyOf(number: number, size: number): WalRecord {
  const data = Buffer.alloc(4 + size, [0, 1, number * 37][number % 3]);
  data.writeUInt32LE(number);
  return { type: BODY, data };
}

class History {
  disk = new MemoryFileSystem();
  /** The reference model: all records that may exist, by number. */
  appended: WalRecord[] = [];
  /** The number of records that must exist. */
  safe = 0;
  /** The number of released records, which may be missing. */
  released = 0;
  wal!: Wal;
  #pending: Promise<void>[] = [];
  #crash: ((disk: MemoryFileSystem) => MemoryFileSystem) | undefined;
  #after = 0;
  #crashed: MemoryFileSystem | undefined;

  constructor(
    readonly hasDurableWrites: boolean,
    readonly segmentBytes = 1500,
  ) {}

  options() {
    return options(this.hasDurableWrites ? withDurableWrites(this.disk) : this.disk, {
      segmentBytes: this.segmentBytes,
      from: this.released,
      head: () => [{ type: HEAD, data: Buffer.from(`${this.appended.length}`) }],
    });
  }

  async run(steps: readonly Step[]): Promise<void> {
    this.#arm();
    await this.#survive(async () => {
      this.wal = await Wal.create(this.options());
    });
    for (const step of steps) await this.#survive(() => this.#take(step));
    this.#crash = undefined;
    await this.#survive(() => this.#settle());
    this.disk = this.disk.restart();
    await this.#recover();
    await this.#probe();
  }

  async #take(step: Step): Promise<void> {
    if (step.kind === 'append') {
      const records = step.sizes.map((size, i) => bodyOf(this.appended.length + i, size));
      this.appended.push(...records);
      const end = this.appended.length;
      const append = this.wal.append(records, { sync: step.sync, nextPosition: end }).then(() => {
        if (step.sync && this.#crashed === undefined) this.safe = Math.max(this.safe, end);
      });
      this.#pending.push(append);
      append.catch(() => {});
      if (step.wait) await append;
    } else if (step.kind === 'settle') await this.#settle();
    else if (step.kind === 'release') {
      const position = Math.max(this.released, this.safe - step.behind);
      this.released = position;
      await this.wal.releaseBefore(position);
    } else if (step.kind === 'verify') await this.wal.verify();
    else if (step.kind === 'reopen') {
      await this.wal.close();
      this.safe = this.appended.length;
      await this.#recover();
    } else {
      this.#after = step.after;
      this.#crash =
        step.kind === 'kill'
          ? (disk) => disk.restart()
          : (disk) => disk.powerCut(new SeededRandom(step.seed), step.tear);
    }
  }

  async #settle(): Promise<void> {
    await Promise.all(this.#pending.splice(0));
  }

  /** Does the work; after a crash it continues with the remaining files, repeatedly if necessary. */
  async #survive(work: () => Promise<void>): Promise<void> {
    for (let attempt = work; ; attempt = () => this.#recover()) {
      try {
        await attempt();
      } catch (error) {
        if (this.#crashed === undefined) throw error;
      }
      if (this.#crashed === undefined) return;
      await Promise.allSettled(this.#pending.splice(0));
      this.disk = this.#crashed;
      this.#crashed = undefined;
      this.#crash = undefined;
      this.#arm();
    }
  }

  /** Schedules the next crash before a random operation. */
  #arm(): void {
    const { disk } = this;
    disk.before = () => {
      if (this.#crash === undefined || this.#after-- > 0) return;
      this.#crashed = this.#crash(disk);
      this.#crash = undefined;
    };
  }

  async #recover(): Promise<void> {
    let opened: Awaited<ReturnType<typeof Wal.open>>;
    try {
      opened = await Wal.open(this.options());
    } catch (error) {
      // The log may only be missing if its creation was not finished, and then it has no records to lose.
      if (!(error instanceof WalError) || error.code !== 'WAL_MISSING' || this.safe > 0) throw error;
      this.appended = [];
      this.wal = await Wal.create(this.options());
      return;
    }
    const bodies = (await collect(opened.records)).filter(({ type }) => type === BODY);
    const first = bodies.length === 0 ? undefined : Buffer.from(bodies[0]!.data).readUInt32LE();
    if (first !== undefined) {
      expect(first).toBeLessThanOrEqual(Math.max(this.released, 0));
      const expected = this.appended.slice(first, first + bodies.length);
      expect(bodies.length).toBe(expected.length);
      for (const [i, { data }] of bodies.entries()) expect(Buffer.compare(data, expected[i]!.data)).toBe(0);
    }
    const end = first === undefined ? this.released : first + bodies.length;
    expect(end).toBeGreaterThanOrEqual(this.safe);
    // The records that were found are on the disk now, and must not be lost any more.
    this.appended.length = end;
    this.safe = end;
    this.wal = opened.wal;
  }

  async #probe(): Promise<void> {
    const record = bodyOf(this.appended.length, 10);
    this.appended.push(record);
    await this.wal.append([record], { sync: true, nextPosition: this.appended.length });
    this.safe = this.appended.length;
    await this.wal.verify();
    this.disk = this.disk.powerCut(new SeededRandom(1), 'lost');
    await this.#recover();
  }
}

it.each([false, true])('keeps acknowledged records through any sequence of crashes (durable writes: %s)', (isDurable) =>
  fc.assert(
    fc.property(fc.array(step, { maxLength: 60, size: 'max' }), (steps) => new History(isDurable).run(steps)),
    { numRuns: 400 },
  ),
);

it('keeps them while zeros are written in several pieces', () =>
  fc.assert(
    fc.property(fc.array(step, { maxLength: 12, size: 'max' }), (steps) => new History(true, 50_000).run(steps)),
    { numRuns: 100 },
  ));
