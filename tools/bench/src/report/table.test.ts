import { describe, expect, it } from 'vitest';
import type { Compared, Run } from '../compare.js';
import { type Figure, type Figures, workFigures } from '../figure.js';
import type { Load } from '../load.js';
import { type Report, reportText, warnings } from './report.js';
import { summarize } from './summary.js';
import { figure, limitsTable, markdown, ownTable, plain, workTable } from './table.js';

const runs = (...all: Figures[]): Run[] =>
  all.map((figures, run) => ({ run, figures, generatorCores: 0.3, othersCores: 0.05 }));
const work = (perSecond: number, more: Figures = {}): Figures => ({ perSecond, p99Ms: 20, cpuMicros: 100, ...more });
const load = (title: string, figures?: readonly Figure[]): Load => ({
  name: title,
  title,
  prepare: () => Promise.reject(new Error('not here')),
  ...(figures === undefined ? {} : { figures }),
});

const compared: Compared = {
  load: load('put 256 B'),
  runs: new Map([
    ['kontiki', runs(work(9_000), work(10_000, { p99Ms: 40 }), work(12_000))],
    ['etcd', runs(work(20_000, { cpuMicros: 50 }), work(40_000, { cpuMicros: 50 }), work(12_000, { cpuMicros: 50 }))],
  ]),
};
const alone: Compared = { load: load('list'), runs: new Map([['kontiki', runs(work(5))]]) };
const restart: Compared = {
  load: load('a large store', [{ name: 'restartSeconds', title: 'restart', unit: 's', better: 'less' }]),
  runs: new Map([
    ['kontiki', runs({ restartSeconds: 1 })],
    ['etcd', runs({ restartSeconds: 4 })],
  ]),
};

const report: Report = {
  startedAt: '2030-02-03T04:05:06.000Z',
  machine: {
    cpu: 'abacus',
    cores: 2,
    memoryBytes: 8e9,
    kernel: '1.2',
    node: 'v20.19.0',
    fileSystem: 'ext4 on /dev/x, 10 GB',
    h2load: 'h2load nghttp2/1',
    etcd: '3.5.30',
    kontiki: 'abc',
  },
  shape: {
    connections: 100,
    streams: 10,
    seconds: 10,
    steadySeconds: 300,
    warmUpSeconds: 5,
    warmUpWrites: 9,
    keys: 1_000,
    kills: 50,
  },
  limits: [{ name: 'fsync', perSecond: 1_234.5, p50Ms: 0.5, p99Ms: 2 }],
  compared: [compared, restart],
};

describe('the summary', () => {
  it('has the ratio of the medians, and the range of the ratios of adjacent runs', () => {
    const [ours, theirs] = summarize(compared).rows;
    expect(ours?.figures['perSecond']).toEqual({ median: 10_000, min: 9_000, max: 12_000 });
    expect(ours?.ratios?.['perSecond']).toEqual({ median: 0.5, min: 0.25, max: 1 });
    expect(theirs).not.toHaveProperty('ratios');
    expect(summarize(alone).rows[0]).not.toHaveProperty('ratios');
  });

  it('compares a build with its baseline, and the baseline with etcd', () => {
    const three = new Map([...compared.runs, ['kontiki, baseline', runs(work(5_000), work(5_000), work(5_000))]]);
    const { rows } = workTable([summarize({ ...compared, runs: three })], [workFigures[0]!], ['perSecond']);
    expect(rows.slice(-2)).toEqual([
      ['', 'kontiki / baseline', '2.00x (1.80x-2.40x)'],
      ['', 'kontiki, baseline / etcd', '0.25x (0.13x-0.42x)'],
    ]);
  });

  it('has no ratio to a figure of 0', () => {
    const zero = new Map([...restart.runs, ['etcd', runs({ restartSeconds: 0 })]]);
    expect(summarize({ ...restart, runs: zero }).rows[0]?.ratios).toEqual({});
  });

  it('takes no range from a run without an adjacent one', () => {
    const [first, , third] = compared.runs.get('etcd')!;
    const gap = new Map([...compared.runs, ['etcd', [first!, third!]]]);
    expect(summarize({ ...compared, runs: gap }).rows[0]?.ratios?.['perSecond']).toEqual({
      median: 0.625,
      min: 0.45,
      max: 1,
    });
  });
});

describe('the table', () => {
  it('has a row per server and one with ratios, with the same number of columns', () => {
    const { rows } = workTable([compared, alone].map(summarize), workFigures, ['perSecond', 'p99Ms']);
    expect(rows.map(([title, server]) => [title, server])).toEqual([
      ['load', 'server'],
      ['put 256 B', 'kontiki'],
      ['', 'etcd'],
      ['', 'kontiki / etcd'],
      ['list', 'kontiki'],
    ]);
    expect(new Set(rows.map((row) => row.length))).toEqual(new Set([workFigures.length + 2]));
    expect(rows[1]?.slice(2, 5)).toEqual(['10,000 (9,000-12,000)', '', '20.0 (20.0-40.0)']);
    expect(rows[3]?.[2]).toBe('0.50x (0.25x-1.00x)');
    expect(rows[4]?.[2]).toBe('5.00');
  });

  it('has a row for each figure of a load’s own', () =>
    expect(ownTable(summarize(restart)).rows).toEqual([
      ['a large store', 'kontiki', 'etcd', 'kontiki / etcd'],
      ['restart, s', '1.00', '4.00', '0.25x'],
    ]));

  it('shows the range of such a figure, unless its ends look the same', () => {
    const of = (...seconds: number[]) => runs(...seconds.map((restartSeconds) => ({ restartSeconds })));
    const several = new Map(Object.entries({ kontiki: of(1, 3, 2), etcd: of(4, 4.001, 4) }));
    const { rows } = ownTable(summarize({ ...restart, runs: several }));
    expect(rows[1]).toEqual(['restart, s', '2.00 (1.00-3.00)', '4.00', '0.50x']);
  });

  it('aligns text left and numbers right', () =>
    expect(plain(limitsTable(report.limits))).toBe(
      'limit of this machine  per s  p50 ms  p99 ms  CPU µs\n' + 'fsync                  1,235    0.50    2.00',
    ));

  it('can be formatted as Markdown', () =>
    expect(
      markdown({
        rows: [
          ['a', 'b'],
          ['x', '1'],
        ],
        left: 1,
      }),
    ).toBe('| a | b |\n| --- | --: |\n| x | 1 |'));

  it('formats numbers with three digits', () =>
    expect([0.456, 12.34, 123.4, 12_345.6].map(figure)).toEqual(['0.46', '12.3', '123', '12,346']));
});

describe('the report', () => {
  it('contains the machine, the figures and the limits', () => {
    for (const part of [
      'abacus',
      'Kontiki abc',
      'etcd 3.5.30',
      '100 connections',
      'put 256 B',
      '0.50x',
      'restart',
      'fsync',
    ]) {
      expect(reportText(report)).toContain(part);
    }
  });

  it('warns about conditions that affect the figures', () => {
    expect(warnings(report)).toEqual([]);
    const { machine } = report;
    expect(warnings({ ...report, machine: { ...machine, fileSystem: 'tmpfs on tmpfs' } })).toHaveLength(1);
    const saturated = { ...compared, runs: new Map([['etcd', [{ ...runs(work(1))[0]!, generatorCores: 0.95 }]]]) };
    expect(warnings({ ...report, compared: [saturated] })).toEqual([expect.stringContaining('load generator')]);
    const disturbed = new Map([['etcd', [...runs(work(1)), { ...runs(work(1))[0]!, othersCores: 1.5 }]]]);
    expect(warnings({ ...report, compared: [{ ...compared, runs: disturbed }] })).toEqual([
      'in 1 of 2 runs other processes took up to 1.50 cores',
    ]);
    const failure = { contestant: 'etcd', run: 1, message: 'it ended\nwith a long log' };
    expect(warnings({ ...report, compared: [{ ...compared, failures: [failure] }] })).toEqual([
      'put 256 B, etcd, run 2 failed: it ended',
    ]);
  });
});
