import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { planImport } from '../src/actions/compare.js';
import { planDelete } from '../src/actions/delete.js';
import { planMove } from '../src/actions/move.js';
import { countOf, type Plan, type Step } from '../src/actions/plan.js';
import { planRestore } from '../src/actions/restore.js';
import { type Report, resumePlan, runPlan } from '../src/actions/run.js';
import type { Key } from '../src/bytes.js';
import { TransferError } from '../src/messages.js';
import type { StoredKey } from '../src/store.js';
import { type Disturbance, DisturbedStore } from '../src/testing/disturbed-store.js';
import { MemoryStore } from '../src/testing/memory-store.js';

const KINDS = ['import', 'delete', 'move', 'duplicate', 'restore'] as const;
type Kind = (typeof KINDS)[number];
type Keys = ReadonlyMap<Key, StoredKey>;

const name = fc.constantFrom(...'01234567');
const source = fc.oneof({ arbitrary: name.map((each) => `a/${each}`), weight: 6 }, fc.constantFrom('a/c/0', 'k'));
const anyKey = fc.oneof(
  { arbitrary: source, weight: 4 },
  name.map((each) => `b/${each}`),
);
const value = fc.constantFrom('x', 'y', 'z');
const lease = fc.constantFrom('', '', 'a1', 'a2');
const pairs = fc.array(fc.tuple(source, value, lease), { maxLength: 10, size: 'max' });
const slow = fc.record({ kind: fc.constant('slow' as const), ticks: fc.integer({ min: 1, max: 100 }) });
const disturbance = fc.oneof<fc.WeightedArbitrary<Disturbance>[]>(
  { weight: 4, arbitrary: slow },
  { weight: 14, arbitrary: fc.constant({ kind: 'none' }) },
  { weight: 4, arbitrary: fc.record({ kind: fc.constant('put'), key: anyKey, value }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('delete'), key: anyKey }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('revoke'), lease: fc.constantFrom('a1', 'a2') }) },
  {
    weight: 9,
    arbitrary: fc.record({
      kind: fc.constantFrom('compact', 'stop', 'refused', 'lost request', 'lost response', 'delayed', 'arrive'),
    }),
  },
);
/** Chance alone rarely has another client write between a request whose response is lost and the next read. */
const overwritten = fc
  .array(
    fc.record({
      kind: fc.constant('put'),
      key: fc.oneof(
        source,
        name.map((each) => `b/${each}`),
      ),
      value,
    }),
    { minLength: 1, maxLength: 2 },
  )
  .map((puts): Disturbance[] => [{ kind: 'lost response' }, ...puts]);
const episode = fc.oneof({ weight: 8, arbitrary: disturbance.map((each) => [each]) }, overwritten);
/** A move into its own folder writes a name that it has left, and does not learn whether it has. */
const UNCERTAIN_REUSE = {
  earlier: [],
  removed: [],
  later: [['a/c/0', 'x', '']],
  to: 'a/c/',
  maxTxnOps: 2,
  disturbances: 'none,none,compact,compact,none,put,compact,put,compact,compact,none,lost response,lost request'
    .split(',')
    .map((kind) => (kind === 'put' ? { kind, key: 'a/0', value: 'x' } : { kind })),
  choices: ['same', 'with'],
};
const small = fc.record({
  earlier: pairs,
  removed: fc.array(source, { maxLength: 4 }),
  later: pairs,
  to: fc.constantFrom('b/', 'b/', 'b/', 'a/c/'),
  maxTxnOps: fc.constantFrom(2, 3, 4, 128),
  disturbances: fc.array(episode, { maxLength: 60, size: 'max' }).map((episodes) => episodes.flat()),
  choices: fc.array(fc.constantFrom('same', 'without', 'with'), { maxLength: 4, size: 'max' }),
});

/** Several transactions are in flight only after some have succeeded, so this has many, and a quiet start. */
const long = fc.tuple(small, fc.integer({ min: 3, max: 14 })).map(([each, quiet]) => ({
  ...each,
  earlier: [...'01234567'].map((name): [Key, string, string] => [`a/${name}`, 'x', '']),
  later: [...'01234567'].map((name): [Key, string, string] => [`a/${name}`, 'y', '']),
  to: 'b/',
  maxTxnOps: 1 + (quiet % 2),
  disturbances: [...Array.from({ length: quiet }, (): Disturbance => ({ kind: 'none' })), ...each.disturbances],
}));
const scenario = fc.oneof(small, long);

/** The reference model of an action: what the user has confirmed. */
class Confirmed {
  /** The keys that the user has agreed to take as they are. */
  readonly accepted = new Set<Key>();
  readonly kind: Kind;
  readonly to: Key;
  readonly seen: Keys;
  /** The values of an import or a restore. */
  readonly wanted: ReadonlyMap<Key, string>;

  /** The leases of a restore. */
  readonly leases = new Map<Key, string>();

  constructor(kind: Kind, to: Key, seen: Keys, wanted: ReadonlyMap<Key, string>) {
    [this.kind, this.to, this.seen, this.wanted] = [kind, to, seen, wanted];
  }

  get isCopying(): boolean {
    return this.kind === 'move' || this.kind === 'duplicate';
  }

  /** The keys that it is about; of a move, by their old names. */
  get keys(): readonly Key[] {
    const selected = [...this.seen.keys()].filter((key) => key.startsWith('a/') || !this.isCopying);
    if (this.kind === 'delete' || this.isCopying) return selected;
    const all = new Set([...this.wanted.keys(), ...(this.kind === 'restore' ? selected : [])]);
    return [...all].filter((key) => !this.isDone(key, this.seen));
  }

  targetOf(key: Key): Key {
    return this.to + key.slice(2);
  }

  /** Whether the action has nothing more to do for a key. */
  isDone(key: Key, keys: Keys): boolean {
    if (this.leases.has(key) && keys.get(key)?.lease !== this.leases.get(key)) return false;
    if (!this.isCopying) return keys.get(key)?.value === this.wanted.get(key);
    // In a move into its own folder, a key that is included later can get the name that another one has left.
    const isReused = [...this.accepted].some((each) => this.targetOf(each) === key);
    return keys.has(this.targetOf(key)) && (this.kind === 'duplicate' || !keys.has(key) || isReused);
  }

  /** Checks one transaction. @returns the keys that it was for */
  check(before: Keys, after: Keys): readonly Key[] {
    const written = [...new Set([...before.keys(), ...after.keys()])].filter(
      (key) => before.get(key) !== after.get(key),
    );
    const created = written.filter((key) => after.has(key));
    const keys = this.isCopying ? created.map((key) => `a/${key.slice(this.to.length)}`) : written;
    if (this.isCopying)
      expect(written.filter((key) => !after.has(key)).sort()).toEqual(this.kind === 'move' ? keys.toSorted() : []);
    for (const key of keys) {
      const isAccepted = this.accepted.has(key);
      if (!isAccepted) expect(this.keys).toContain(key);
      if (!isAccepted && this.kind !== 'duplicate') expect(before.get(key)).toBe(this.seen.get(key));
      if (this.isCopying) {
        expect(before.get(this.targetOf(key))).toBeUndefined();
        if (isAccepted && this.kind === 'duplicate') continue;
        const { value, lease } = (isAccepted ? before : this.seen).get(key)!;
        expect(after.get(this.targetOf(key))).toMatchObject({ value, lease });
      } else {
        expect(after.get(key)?.value).toBe(this.wanted.get(key));
        if (after.has(key)) expect(after.get(key)!.lease).toBe(this.leases.get(key) ?? before.get(key)?.lease ?? '');
      }
    }
    return keys;
  }
}

function covers({ key, range, source }: Step, other: Key): boolean {
  return range === undefined ? (source?.key ?? key) === other : key <= other && other < range.end;
}

it.each(KINDS)('%s writes only what was confirmed and reports the truth, whatever interferes', async (kind) => {
  const seenEndings = new Set<string>();
  let mostInFlight = 0;
  await fc.assert(
    fc.property(scenario, async ({ earlier, removed, later, to, maxTxnOps, disturbances, choices }) => {
      const memory = Object.assign(new MemoryStore(), { maxTxnOps });
      memory.stated = { ...memory.stated, maxTxnOps };
      for (const [key, value, lease] of earlier) memory.put([[key, value]], lease);
      const [revision, old] = [memory.revision, memory.content];
      for (const key of removed) memory.delete(key);
      for (const [key, value, lease] of later) memory.put([[key, value]], lease);
      const selection = [{ folder: 'a/' }, { key: 'k' }];
      const entries = [...old].sort().map(([key, value]) => ({ key, value, line: 1 }));
      const planning: Promise<Plan> =
        kind === 'import'
          ? planImport(memory, entries)
          : kind === 'delete'
            ? planDelete(memory, selection)
            : kind === 'restore'
              ? planRestore(memory, {
                  selection,
                  source: revision,
                  deletesLater: true,
                  recreatesLeased: true,
                  dropsEndedLeases: true,
                })
              : planMove(memory, { kind, sources: [{ folder: 'a/' }], from: 'a/', to });
      const plan = await planning.catch((error) => void expect(error).toBeInstanceOf(TransferError));
      const confirmed = new Confirmed(kind, to, memory.at(), kind === 'delete' ? new Map() : old);
      if (kind === 'restore')
        for (const { key, lease } of memory.at(revision).values()) confirmed.leases.set(key, lease);
      // A duplicate that finds equal copies continues an earlier one.
      if (!plan || (kind === 'duplicate' && confirmed.keys.some((key) => confirmed.isDone(key, memory.at())))) return;
      expect(plan.count).toBe(confirmed.keys.length);

      const planned = { revision: memory.revision, steps: structuredClone(plan.steps) };
      const store = new DisturbedStore(memory, disturbances);
      const written = new Set<Key>();
      const check = (report: Report): void => {
        expect(store.inFlight).toBe(0);
        mostInFlight = Math.max(mostInFlight, store.mostInFlight);
        for (const own of store.ownRevisions.splice(0))
          for (const key of confirmed.check(memory.at(own - 1), memory.at(own))) written.add(key);
        const { total, done, left, changed, unknown, doneSteps, leftSteps, changedSince = [] } = report;
        const open = [...leftSteps, ...changed.map(({ step }) => step)];
        const isIn = (steps: readonly Step[], key: Key): boolean => steps.some((step) => covers(step, key));
        const taken = doneSteps.map(({ step }) => step);
        const uncertain = open.filter(({ isUncertain }) => isUncertain);
        expect(done + left + changed.length).toBe(total);
        expect(total).toBeGreaterThanOrEqual(plan.count);
        expect(written.size).toBeLessThanOrEqual(done + unknown);
        for (const key of written) expect(isIn(taken, key) || isIn(uncertain, key), `${key} is reported`).toBe(true);
        // A key that was deleted with its folder, and then added, is another key.
        const leftAlone = changed.filter(({ reason }) => reason !== 'unknown');
        for (const { key, reason } of leftAlone)
          if (kind !== 'delete' || reason !== 'added') expect(written, `${key} is left alone`).not.toContain(key);
        const notDone = countOf(leftSteps.filter(({ isUncertain }) => !isUncertain));
        expect(done + unknown + notDone + leftAlone.length).toBe(total);
        const history = Array.from({ length: memory.revision - planned.revision + 1 }, (_, i) =>
          memory.at(planned.revision + i),
        );
        const wasDone = (key: Key): boolean => history.some((keys) => confirmed.isDone(key, keys));
        expect(
          [...new Set([...confirmed.keys, ...store.touched])].filter(wasDone).length + store.touched.size,
        ).toBeGreaterThanOrEqual(done);
        for (const key of confirmed.keys) expect(isIn(open, key) || wasDone(key), `${key} is done or open`).toBe(true);
        const isTouched = (key: Key): boolean => store.touched.has(key) || store.touched.has(confirmed.targetOf(key));
        for (const { key, reason, step } of changed)
          expect(isTouched(key) || reason === 'leaseEnded' || (reason === 'unknown' && Boolean(step.lease))).toBe(true);
        for (const key of changedSince) expect(store.touched).toContain(key);
        expect(report.ending === 'complete' && left > 0).toBe(false);
        seenEndings.add(report.ending).add(unknown > 0 ? 'unknown' : report.ending);
      };

      let report = await runPlan(store, plan, { signal: store.stop.signal });
      for (const choice of choices) {
        check(report);
        for (const { key, canInclude } of choice === 'with' ? report.changed : [])
          if (canInclude) confirmed.accepted.add(key);
        store.stop = new AbortController();
        report = await resumePlan(store, report, choice, { signal: store.stop.signal });
      }
      // The report stays true if requests arrive after it was made.
      store.arrive();
      check(report);

      // Left in peace the action ends, and names each key that is not as the user wants it.
      store.disturbances = [];
      report = await resumePlan(store, report, 'without');
      check(report);
      expect(report.ending).toBe('complete');
      const named = new Set([...report.changed.map(({ key }) => key), ...report.changedSince!]);
      const folder = [...memory.at().keys()].filter((key) => key.startsWith('a/') && !key.startsWith(to));
      // Also the keys that needed no step when the plan was made.
      const meant = { import: [...old.keys()], restore: [...old.keys(), ...folder, 'k'] }[kind as string] ?? folder;
      for (const key of [...confirmed.keys, ...meant]) {
        const isNamed = named.has(key) || named.has(confirmed.targetOf(key));
        expect(isNamed || confirmed.isDone(key, memory.at()), `${key} is done or named`).toBe(true);
      }
      expect(plan.steps).toEqual(planned.steps);
    }),
    { numRuns: 600, examples: [[UNCERTAIN_REUSE as never]] },
  );
  expect([...seenEndings].sort()).toEqual(['changed', 'complete', 'failed', 'stopped', 'unknown']);
  // A restore creates keys in order.
  expect(mostInFlight).toBe(kind === 'restore' || kind === 'delete' ? 1 : 4);
});
