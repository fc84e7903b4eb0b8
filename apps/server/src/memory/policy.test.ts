import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { estimateData, NO_DATA } from './estimate.js';
import { type Action, next, type PolicyState, type Sample } from './policy.js';
import { ADMISSION, MEMORY_STATES, THRESHOLDS } from './states.js';

const MIB = 2 ** 20;
const IDLE: Sample = {
  ...{ nowMs: 0, budgetBytes: 256 * MIB, maxRequestBytes: MIB, data: NO_DATA },
  ...{ ownBytes: 0, allocatedBytes: Infinity, connectionBytes: 0, kernelBytes: 0, fileBytes: 0 },
};

const mebibytes = (max: number) => fc.nat(max).map((each) => each * MIB);
const data = fc.record({ liveBytes: mebibytes(300), historyBytes: mebibytes(40), reserveBytes: mebibytes(100) });
const sample = (maxOwn: number) => fc.record({ data, ownBytes: mebibytes(maxOwn), allocatedBytes: mebibytes(300) });
const severity = ({ name }: PolicyState): number => MEMORY_STATES.indexOf(name);
const lasting = (each: Partial<Sample>): Partial<Sample>[] => Array(30).fill(each);

/** Runs the policy from a start, with one sample a second. */
function run(...samples: Partial<Sample>[]): PolicyState & { readonly actions: readonly Action[] } {
  let state: PolicyState | undefined;
  const actions = samples.flatMap((each, i) => {
    const result = next(state && Object.freeze(state), { ...IDLE, ...each, nowMs: 1000 * i });
    ({ state } = result);
    return result.actions;
  });
  return { ...state!, actions };
}

it('members with equal data agree, whatever their past and their garbage', async () => {
  await fc.assert(
    fc.property(fc.array(sample(220)), sample(220), (past, now) => {
      expect(run(...past, now).name).toBe(run({ data: now.data }).name);
    }),
  );
});

it('a restart does not change a lasting state', async () => {
  await fc.assert(
    fc.property(fc.array(sample(300)), sample(300), (past, now) => {
      expect(run(now).name).toBe(run(...past, ...lasting(now)).name);
    }),
  );
});

it('compaction alone brings updates back, and an empty store ends every refusal', async () => {
  await fc.assert(
    fc.property(fc.array(sample(300)), data, (past, stored) => {
      expect(ADMISSION.update).toContain(run(...past, ...lasting({ data: { ...stored, historyBytes: 0 } })).name);
      const empty = run(...past, ...lasting({}));
      expect(empty).toMatchObject({ name: 'normal', limitsClients: { holds: false }, allowance: { pauseMs: 0 } });
      expect(empty.actions.at(-1)).toBe('end trouble');
    }),
  );
});

it('more data never admits more', async () => {
  await fc.assert(
    fc.property(sample(300), fc.constantFrom('liveBytes', 'historyBytes'), mebibytes(50), (now, part, more) => {
      const grown = { ...now, data: { ...now.data, [part]: now.data[part] + more } };
      expect(severity(run(grown))).toBeGreaterThanOrEqual(severity(run(now)));
    }),
  );
});

it('keys, their length, versions, leases and attached keys all count', () => {
  const counts = { keys: 10, keyBytes: 100, oldVersions: 0, size: 0, attachedCount: 0 };
  const total = (each: typeof counts): number => {
    const { liveBytes, historyBytes } = estimateData({ size: 10, deletionBytes: 0, indexSize: each }, each);
    return liveBytes + historyBytes;
  };
  for (const name of Object.keys(counts)) expect(total({ ...counts, [name]: 200 })).toBeGreaterThan(total(counts));
});

it.each(['ownBytes', 'kernelBytes'])('%s near the budget cause relief first, and refusals if they last', (part) => {
  const high = { [part]: 250 * MIB, allocatedBytes: 250 * MIB };
  const spike = run({}, high);
  expect(spike.name).toBe('normal');
  expect(spike.actions).toEqual(expect.arrayContaining(['collect', 'clear caches', 'close inactive connections']));
  expect(spike.allowance.pauseMs).toBeGreaterThan(0);
  expect(run({}, ...lasting(high)).name).toBe('critical');
});

it('files on tmpfs count at once, and memory that the allocator keeps for reuse does not', () => {
  expect(run({}, { fileBytes: 220 * MIB }).name).toBe('exhausted');
  expect(run({ ownBytes: 250 * MIB, allocatedBytes: 50 * MIB }).name).toBe('normal');
});

it('requests no further collections while nothing is allocated, and earlier ones if requests can be large', () => {
  const collections = (each: Partial<Sample>): number =>
    run(...lasting({ allocatedBytes: 120 * MIB, ...each })).actions.filter((action) => action === 'collect').length;
  expect(collections({ ownBytes: 200 * MIB })).toBe(1);
  expect(collections({ ownBytes: 130 * MIB })).toBe(0);
  expect(collections({ ownBytes: 130 * MIB, maxRequestBytes: 20 * MIB })).toBe(1);
});

it('limits deletes only if their reserve stays missing', () => {
  const short = { ownBytes: 200 * MIB, data: { ...NO_DATA, reserveBytes: 100 * MIB } };
  expect(run({}, short).allowance.maxDeletionBytes).toBe(Infinity);
  expect(run({}, ...lasting(short)).allowance.maxDeletionBytes).toBeLessThan(56 * MIB);
});

it('the manual prints the admission table', () => {
  const row = (...cells: string[]): string => `| ${cells.join(' | ')} |\n`;
  const classes = Object.keys(ADMISSION);
  const rows = MEMORY_STATES.map((state) =>
    row(
      `\`${state}\``,
      `${state === 'normal' ? 0 : Math.round(100 * THRESHOLDS[state])} %`,
      ...Object.values(ADMISSION).map((states) => (states.includes(state) ? 'served' : 'refused')),
    ),
  );
  const table = [row('state', 'estimate from', ...classes), row('---', '--:', ...classes.map(() => '---')), ...rows];
  const manual = readFileSync(new URL('../../../../docs/reference/overload.md', import.meta.url), 'utf8');
  expect(manual).toContain(table.join(''));
});
