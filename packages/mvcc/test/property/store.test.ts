import type { PowerCutMode } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { encodeKeyValue } from '../../src/codec.js';
import { single } from '../../src/range.js';
import { singleEntries } from '../../src/testing/single-entries.js';
import type { Txn } from '../../src/txn/txn.js';
import { isReadOnly } from '../../src/txn/txn.js';
import type { KeyRange, RangeOptions } from '../../src/types.js';
import { rangeOptions, ranges, txns } from './arbitraries.js';
import { outcome, outcomeOf, StoreScenario, show } from './store-scenario.js';

type Model = Record<string, never>;
type Command = fc.AsyncCommand<Model, StoreScenario>;

class Step implements Command {
  readonly #name: string;
  readonly #run: (scenario: StoreScenario) => Promise<void> | void;

  constructor(name: string, run: (scenario: StoreScenario) => Promise<void> | void) {
    this.#name = name;
    this.#run = run;
  }

  check(): boolean {
    return true;
  }

  async run(_model: Model, scenario: StoreScenario): Promise<void> {
    await this.#run(scenario);
  }

  toString(): string {
    return this.#name;
  }
}

const write = (txn: Txn): Command => new Step(`txn(${show(txn)})`, (scenario) => scenario.apply({ kind: 'txn', txn }));

const read = (txn: Txn): Command =>
  new Step(`read(${show(txn)})`, (scenario) => {
    if (!isReadOnly(txn)) return;
    expect(outcome(() => scenario.store.read(txn))).toBe(outcome(() => scenario.model.txn(txn)));
  });

/** All four methods to read a range return the same result. */
const range = (range: KeyRange, options: RangeOptions): Command =>
  new Step(`range(${show({ range, options })})`, async ({ store, model, clock }) => {
    const expected = outcome(() => model.range(range, options));
    expect(outcome(() => store.range(range, options))).toBe(expected);
    expect(await outcomeOf(() => clock.until(store.rangeInSlices(range, options)))).toBe(expected);
    const encoded = outcome(() => {
      const result = model.range(range, options);
      return { ...result, kvs: result.kvs.map(encodeKeyValue) };
    });
    expect(outcome(() => store.encoded.range(range, options))).toBe(encoded);
    expect(store.encoded.get(range.start)).toEqual(store.encoded.range(single(range.start)).kvs[0]);
    // What is asked for again is put together, and then found so.
    for (let times = 0; times < 3; times++) {
      const sliced = async () => singleEntries(await clock.until(store.encoded.rangeInSlices(range, options)));
      expect(await outcomeOf(sliced)).toBe(encoded);
    }
  });

const compact = (back: number): Command =>
  new Step(`compact(current - ${back})`, (scenario) =>
    scenario.apply({ kind: 'compact', revision: scenario.model.revision - back }),
  );

const settle = (): Command => new Step('settle', ({ clock, store }) => clock.until(store.compacted()));

const pass = (ms: number): Command => new Step(`pass(${ms})`, (scenario) => scenario.pass(ms));

const commit = (): Command => new Step('commit', ({ clock, backend }) => clock.until(backend.commit()));

const hash = (revision: number): Command =>
  new Step(`hash(${revision})`, async ({ clock, store, model }) => {
    expect(await outcomeOf(() => clock.until(store.hash(revision)))).toBe(outcome(() => model.hash(revision)));
  });

const restart = (): Command => new Step('restart', (scenario) => scenario.restart());

const crash = (tear: PowerCutMode | undefined, seed: number): Command =>
  new Step(tear === undefined ? 'kill()' : `powerCut(${tear}, ${seed})`, (scenario) => scenario.crash(tear, seed));

const commands = [
  txns.map(write),
  txns.map(write),
  txns.map(write),
  txns.map(read),
  fc.tuple(ranges, rangeOptions).map(([r, options]) => range(r, options)),
  fc.integer({ min: -1, max: 8 }).map(compact),
  fc.constant(settle()),
  fc.integer({ min: 1, max: 40 }).map(pass),
  fc.constant(commit()),
  fc.integer({ min: -1, max: 20 }).map(hash),
  fc.constant(restart()),
  fc
    .tuple(fc.constantFrom<(PowerCutMode | undefined)[]>(undefined, 'lost', 'kept', 'bytes', 'sectors'), fc.nat())
    .map(([tear, seed]) => crash(tear, seed)),
];

describe('a store', () => {
  it('returns the same results as the reference model, across compactions, restarts and crashes', async () => {
    await fc.assert(
      fc.property(fc.commands(commands, { maxCommands: 60, size: 'max' }), async (list) => {
        const scenario = await StoreScenario.open();
        await fc.asyncModelRun(() => ({ model: {}, real: scenario }), list);
        await scenario.checkEverything();
      }),
      { numRuns: Number(process.env['MVCC_RUNS'] ?? 150) },
    );
  });
});
