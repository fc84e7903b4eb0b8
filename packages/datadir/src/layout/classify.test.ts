import { expect, it } from 'vitest';
import { type Classification, classify, isRefusal, REFUSALS } from './classify.js';
import type { Inventory } from './inventory.js';

const FACTS = {
  /** What has the name `db`. */
  db: ['none', 'directory', 'database', 'snapshot'],
  earlierLog: [false, true],
  currentDatabase: [false, true],
  currentLog: [false, true],
  placeholder: [false, true],
  mark: [false, true],
  defaultLog: [false, true],
  /** Which files arrived last. `added`: the earlier ones, with their old times of modification, as by `cp -an`. */
  last: ['current', 'earlier', 'added', 'unknown'],
} as const;

type Facts = { readonly [Name in keyof typeof FACTS]: (typeof FACTS)[Name][number] };
type Pattern = { readonly [Name in keyof Facts]?: Facts[Name] | readonly Facts[Name][] };

const COMBINATIONS = Object.entries(FACTS).reduce<object[]>(
  (all, [name, values]) => all.flatMap((facts) => values.map((value) => ({ ...facts, [name]: value }))),
  [{}],
) as Facts[];

const ETCD = ['database', 'snapshot'] as const;
const WHOLE = { currentDatabase: true, currentLog: true };
const BOTH_LOGS = { ...WHOLE, earlierLog: true };
const ONLY_PLACEHOLDER = { ...WHOLE, earlierLog: false, placeholder: true, defaultLog: false };

/** The first row that matches applies. */
const TABLE: readonly (readonly [Pattern, Classification])[] = [
  [{ ...ONLY_PLACEHOLDER, db: 'database' }, 'superseded'],
  [{ ...ONLY_PLACEHOLDER, db: 'snapshot', last: 'current' }, 'superseded'],
  [{ db: ['none', 'directory'], mark: true }, 'upgrading'],
  [{ ...BOTH_LOGS, last: 'current' }, 'superseded'],
  [{ ...BOTH_LOGS, db: ETCD, placeholder: true, last: 'added' }, 'superseded'],
  [{ ...BOTH_LOGS, db: ETCD, placeholder: true }, 'log begins with placeholder'],
  [{ ...BOTH_LOGS, db: ['directory', ...ETCD], last: 'unknown' }, 'unknown order'],
  [{ db: ETCD }, 'etcd'],
  [{ db: 'directory' }, 'format 1'],
  [{ earlierLog: false }, 'format 2'],
  [{ currentDatabase: false, currentLog: false }, 'format 1'],
  [{}, 'log without database'],
];

function inventoryOf(facts: Facts): Inventory {
  const named = (exists: boolean, name: string): string[] => (exists ? [name] : []);
  const at = (modified: number, arrived = modified) => ({ modified, changed: arrived, created: arrived });
  const earlier = { current: at(1), earlier: at(9), added: at(1, 9), unknown: at(5) }[facts.last];
  return {
    snap: '/snap',
    wal: '/wal',
    earlier: { databases: named(facts.db !== 'none', 'db'), log: named(facts.earlierLog, '1.wal'), unfinished: [] },
    current: {
      databases: named(facts.currentDatabase, 'kontiki-db'),
      log: named(facts.currentLog, '0.kontiki.wal'),
      unfinished: [],
    },
    etcdFile: facts.db === 'directory' ? 'none' : facts.db,
    placeholders: named(facts.placeholder, '0.wal'),
    hasUpgradeMark: facts.mark,
    hasDefaultEtcdLog: facts.defaultLog,
    times: {
      earlier: [facts.db === 'none' ? undefined : earlier, facts.earlierLog ? earlier : undefined],
      current: [at(5), at(5)],
      placeholders: facts.placeholder ? at(3) : undefined,
    },
  };
}

it('classifies every combination of files as the table says, and explains each refusal', () => {
  const usedRows = new Set<unknown>();
  for (const facts of COMBINATIONS) {
    const row = TABLE.find(([pattern]) =>
      Object.entries(pattern).every(([name, values]) => [values].flat().includes(facts[name as keyof Facts])),
    )!;
    usedRows.add(row);
    const inventory = inventoryOf(facts);
    const result = classify(inventory);
    expect(result, JSON.stringify(facts)).toBe(row[1]);
    if (isRefusal(result)) expect(REFUSALS[result](inventory).join()).not.toContain('undefined');
  }
  expect(usedRows.size).toBe(TABLE.length);
});
