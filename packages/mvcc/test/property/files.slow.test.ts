/**
 * Random writes, drops, commits, failed fsyncs, kills and power cuts, compared with a list of all states: after each crash the backend has
 * one of them, at least the last durable one, and can be written to.
 */
import { fromLatin1, SeededRandom, toLatin1 } from '@kontiki/std';
import { ManualClock, MemoryFileSystem, type PowerCutMode } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { FileBackend } from '../../src/adapters/file-backend.js';
import { openMemoryBackend } from '../../src/testing/memory-backend.js';

type Step =
  | { readonly kind: 'add'; readonly sizes: readonly number[] }
  | { readonly kind: 'drop'; readonly seed: number; readonly share: number }
  | { readonly kind: 'put'; readonly key: number; readonly size: number }
  | { readonly kind: 'delete'; readonly key: number }
  | { readonly kind: 'commit'; readonly sync: boolean; readonly wait: boolean }
  | { readonly kind: 'pass' }
  | { readonly kind: 'defragment' }
  | { readonly kind: 'save index' }
  | { readonly kind: 'reopen' }
  | { readonly kind: 'kill'; readonly after: number }
  | { readonly kind: 'failed sync'; readonly after: number }
  | { readonly kind: 'power cut'; readonly after: number; readonly tear: PowerCutMode; readonly seed: number };

const size = fc.oneof({ weight: 8, arbitrary: fc.nat({ max: 60 }) }, { weight: 1, arbitrary: fc.nat({ max: 30_000 }) });
const tears = fc.constantFrom<PowerCutMode[]>('any', 'lost', 'kept', 'bytes', 'sectors');
const of = <K extends Step['kind']>(kind: K) => ({ kind: fc.constant(kind) });
const step: fc.Arbitrary<Step> = fc.oneof(
  { weight: 8, arbitrary: fc.record({ ...of('add'), sizes: fc.array(size, { minLength: 1, maxLength: 6 }) }) },
  { weight: 4, arbitrary: fc.record({ ...of('drop'), seed: fc.nat(), share: fc.constantFrom(2, 3, 10) }) },
  { weight: 4, arbitrary: fc.record({ ...of('put'), key: fc.nat({ max: 5 }), size }) },
  { weight: 1, arbitrary: fc.record({ ...of('delete'), key: fc.nat({ max: 5 }) }) },
  { weight: 6, arbitrary: fc.record({ ...of('commit'), sync: fc.boolean(), wait: fc.boolean() }) },
  { weight: 2, arbitrary: fc.record(of('pass')) },
  { weight: 1, arbitrary: fc.record(of('defragment')) },
  { weight: 3, arbitrary: fc.record(of('save index')) },
  { weight: 1, arbitrary: fc.record(of('reopen')) },
  { weight: 1, arbitrary: fc.record({ ...of('kill'), after: fc.nat({ max: 15 }) }) },
  { weight: 1, arbitrary: fc.record({ ...of('failed sync'), after: fc.nat({ max: 5 }) }) },
  { weight: 3, arbitrary: fc.record({ ...of('power cut'), after: fc.nat({ max: 30 }), tear: tears, seed: fc.nat() }) },
);

/** The fsync after a truncation fails, so the disk keeps the longer file although the next process sees the shorter one. */
const TRUNCATION_LOST: Step[] = [
  { kind: 'failed sync', after: 0 },
  { kind: 'add', sizes: [20] },
  { kind: 'commit', sync: false, wait: false },
  { kind: 'power cut', after: 0, tear: 'any', seed: 0 },
  { kind: 'commit', sync: true, wait: false },
  { kind: 'drop', seed: 0, share: 2 },
  { kind: 'power cut', after: 7, tear: 'any', seed: 0 },
  { kind: 'defragment' },
];

interface State {
  /** Main and sub revision, and what is stored, by ordinal. */
  readonly versions: Map<number, string>;
  readonly rows: Map<string, string>;
  readonly next: number;
  readonly main: number;
}

const show = ({ versions, rows, next }: State): string =>
  [
    `next ${next}`,
    ...[...versions].map((one) => one.join(' ')),
    ...[...rows].toSorted().map((one) => one.join(' ')),
  ].join('\n');

/** A possible cached index of a state: all versions, and the next ordinal. */
const partsOf = ({ versions, next }: Pick<State, 'versions' | 'next'>): Uint8Array[] =>
  [...[...versions].map((one) => one.join(' ')), String(next)].map(fromLatin1);

class StoreScenario {
  readonly clock = new ManualClock();
  disk = new MemoryFileSystem();
  backend!: FileBackend;
  /** The state after each step. */
  states: State[] = [{ versions: new Map(), rows: new Map(), next: 1, main: 1 }];
  /** Index of the last durable state. */
  safe = 0;
  #crash: ((disk: MemoryFileSystem) => MemoryFileSystem) | undefined;
  #after = 0;
  #crashed: MemoryFileSystem | undefined;
  /** Number of fsyncs until one fails; undefined if none does. */
  #failingSync: number | undefined;
  #syncFailed = false;

  get now(): State {
    return this.states.at(-1)!;
  }

  async run(steps: readonly Step[]): Promise<void> {
    this.#arm();
    await this.#survive(() => this.#open());
    for (const step of steps) {
      await this.#survive(async () => {
        if (this.backend === undefined) await this.#open();
        await this.#take(step);
      });
    }
    this.#crash = undefined;
    this.#failingSync = undefined;
    // The last crash may be after the last step.
    await this.#survive(async () => {
      if (this.backend === undefined) await this.#open();
    });
    await this.#check();
    await this.#reopen();
    await this.#check();
  }

  async #open(): Promise<void> {
    const options = { clock: this.clock, commitIntervalMs: 50, segmentBytes: 4000, cacheBytes: 2000 };
    this.backend = await openMemoryBackend(options, this.disk);
    const kept: string[] = [];
    const from = await this.backend.loadIndexCache((part) => kept.push(toLatin1(part)));
    const found = await this.#read();
    // There may be newer versions, and dropped ones in the index, but none may be missing from it.
    if (from !== undefined) {
      const before = [...found.versions].filter(([ordinal]) => ordinal < from);
      const parts = partsOf({ versions: new Map(before), next: from }).map((part) => toLatin1(part));
      expect(kept).toEqual(expect.arrayContaining(parts));
    }
    const at = this.states.findLastIndex((state) => show(state) === show(found));
    if (at < this.safe) {
      expect(show(found)).toBe(show(this.states[this.safe]!));
      expect(at).toBeGreaterThanOrEqual(this.safe);
    }
    this.states = this.states.slice(0, at + 1);
    // Opening makes the found state durable.
    this.safe = Math.min(this.safe, at);
  }

  async #take(step: Step): Promise<void> {
    const { backend } = this;
    const { history } = backend;
    const { versions, rows, next, main } = this.now;
    switch (step.kind) {
      case 'add': {
        const after = new Map(versions);
        for (const [sub, size] of step.sizes.entries()) {
          const tombstone = size % 7 === 0;
          const value = toLatin1(new Uint8Array(size).fill(next + sub));
          history.add(main + 1, sub, tombstone, size).set(fromLatin1(value));
          after.set(next + sub, `${main + 1}.${sub}${tombstone ? 't' : ''} ${value}`);
        }
        this.states.push({ versions: after, rows, next: next + step.sizes.length, main: main + 1 });
        return;
      }
      case 'drop': {
        const random = new SeededRandom(step.seed);
        const after = new Map(versions);
        for (const ordinal of versions.keys()) {
          if (random.int(step.share) !== 0) continue;
          history.drop(ordinal);
          after.delete(ordinal);
        }
        this.states.push({ versions: after, rows, next, main });
        return;
      }
      case 'put':
      case 'delete': {
        const after = new Map(rows);
        const key = `k${step.key}`;
        if (step.kind === 'put') {
          const value = 'v'.repeat(step.size);
          backend.put('t', fromLatin1(key), fromLatin1(value));
          after.set(key, value);
        } else {
          backend.delete('t', fromLatin1(key));
          after.delete(key);
        }
        this.states.push({ versions, rows: after, next, main });
        return;
      }
      case 'commit': {
        const upTo = this.states.length - 1;
        const done = backend.commit({ sync: step.sync }).then(() => {
          if (step.sync && this.backend === backend && this.#crashed === undefined)
            this.safe = Math.max(this.safe, upTo);
        });
        done.catch(() => {});
        if (step.wait) await done;
        return;
      }
      case 'pass':
        for (let i = 0; i < 10; i++) {
          this.clock.advanceSync(10);
          await new Promise<void>((resolve) => setImmediate(resolve));
        }
        return;
      case 'defragment':
        return this.clock.until(backend.defragment());
      case 'save index':
        return this.clock.until(backend.saveIndexCache(this.now.next, partsOf(this.now)));
      case 'reopen':
        return this.#reopen();
      case 'failed sync':
        this.#failingSync = step.after;
        return;
      default:
        this.#after = step.after;
        this.#crash =
          step.kind === 'kill'
            ? (disk) => disk.restart()
            : (disk) => disk.powerCut(new SeededRandom(step.seed), step.tear);
    }
  }

  async #reopen(): Promise<void> {
    await this.clock.until(this.backend.close());
    this.safe = this.states.length - 1;
    await this.#open();
  }

  /** Compares each version, and the whole content. */
  async #check(): Promise<void> {
    for (const [ordinal, text] of this.now.versions) {
      expect(toLatin1(this.backend.history.readOnce!(ordinal))).toBe(text.slice(text.indexOf(' ') + 1));
      expect(toLatin1(this.backend.history.read(ordinal))).toBe(text.slice(text.indexOf(' ') + 1));
    }
    expect(show(await this.#read())).toBe(show(this.now));
    expect(this.backend.sizeInUseBytes()).toBeLessThanOrEqual(this.backend.sizeBytes());
  }

  async #read(): Promise<State> {
    const versions = new Map<number, string>();
    const { history } = this.backend;
    let main = 1;
    for await (const run of history.scan({ chunkBytes: 100, passing: true })) {
      // The next chunk is read meanwhile, and must not reuse this memory.
      await new Promise(setImmediate);
      while (run.next()) {
        const value = toLatin1(run.bytes.subarray(run.start, run.end));
        versions.set(run.ordinal, `${run.main}.${run.sub}${run.tombstone ? 't' : ''} ${value}`);
        main = run.main;
      }
    }
    const rows = new Map<string, string>();
    for await (const records of this.backend.scan('t')) {
      for (const [key, value] of records) rows.set(toLatin1(key), toLatin1(value));
    }
    return { versions, rows, next: history.next, main };
  }

  /** The crash or the failure happens at a later disk operation. */
  #arm(): void {
    this.disk.before = ({ kind }) => {
      if (kind === 'datasync' && this.#failingSync !== undefined && this.#failingSync-- === 0) {
        this.#failingSync = undefined;
        this.#syncFailed = true;
        throw Object.assign(new Error('EIO: datasync'), { code: 'EIO' });
      }
      if (this.#crash === undefined || this.#after-- > 0) return;
      this.#crashed = this.#crash(this.disk);
      this.#crash = undefined;
    };
  }

  /** Ignores the interrupted step, and opens the backend again. */
  async #survive(work: () => Promise<void>): Promise<void> {
    try {
      await work();
    } catch (error) {
      if (this.#crashed === undefined && !this.#syncFailed) throw error;
    }
    // After a failed fsync the process is restarted.
    if (this.#syncFailed) this.#crashed ??= this.disk.restart();
    this.#syncFailed = false;
    if (this.#crashed === undefined) return;
    this.disk = this.#crashed;
    this.#crashed = undefined;
    this.#arm();
    const before = this.backend;
    before?.close().catch(() => {});
    await this.#survive(() => this.#open());
  }
}

it('a crash leaves the state after some commit, and no durable commit is lost', async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 60, size: 'max' }), (steps) => new StoreScenario().run(steps)),
    { numRuns: Number(process.env['MVCC_RUNS'] ?? 200), examples: [[TRUNCATION_LOST]] },
  );
});
