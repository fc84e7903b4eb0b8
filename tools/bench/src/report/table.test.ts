import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { Compared, Run } from '../compare.js';
import { type Figure, type Figures, workFigures } from '../figure.js';
import type { Load } from '../load.js';
import { barsSvg } from './bars.js';
import { charts } from './charts.js';
import { measurementOf, type Report, reportText, saveReport, warnings } from './report.js';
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
  shape: { connections: 100, streams: 10, seconds: 10, steadySeconds: 300, warmUpSeconds: 5, keys: 1_000, kills: 50 },
  limits: [{ name: 'fsync', perSecond: 1_234.5, p50Ms: 0.5, p99Ms: 2 }],
  compared: [compared, restart],
  failures: [],
};

describe('the summary', () => {
  it('has the ratio of the medians, and the range of the ratios of adjacent runs', () => {
    const [ours, theirs] = summarize(compared).rows;
    expect(ours?.figures['perSecond']).toEqual({ median: 10_000, min: 9_000, max: 12_000 });
    expect(ours?.ratios?.['perSecond']).toEqual({ median: 0.5, min: 0.25, max: 1 });
    expect(theirs).not.toHaveProperty('ratios');
    expect(summarize(alone).rows[0]).not.toHaveProperty('ratios');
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
    const { rows } = workTable([compared, alone, restart].map(summarize), workFigures);
    expect(rows.map(([title, server]) => [title, server])).toEqual([
      ['load', 'server'],
      ['put 256 B', 'kontiki'],
      ['', 'etcd'],
      ['', 'kontiki / etcd'],
      ['list', 'kontiki'],
    ]);
    expect(new Set(rows.map((row) => row.length))).toEqual(new Set([workFigures.length + 4]));
    expect(rows[1]?.slice(2, 4)).toEqual(['10,000', '9,000-12,000']);
    expect(rows[1]?.slice(5, 7)).toEqual(['20.0', '20.0-40.0']);
    expect(rows[3]?.slice(2, 4)).toEqual(['0.50x', '0.25x-1.00x']);
    expect(rows[4]?.slice(2, 4)).toEqual(['5.00', '']);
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
  const LOADS = [compared, alone, restart].map(({ load: { name } }) => name);
  function openFolder() {
    const folder = mkdtempSync(join(tmpdir(), 'kontiki-report-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    return {
      folder,
      save: (saved: Report, loads = LOADS) =>
        saveReport(measurementOf(saved), folder, loads).files.map((file) => basename(file)),
      page: () => readFileSync(join(folder, 'README.md'), 'utf8'),
    };
  }

  it('contains the machine, the figures and the limits', () => {
    const { save, page } = openFolder();
    save(report);
    for (const text of [reportText(report), page()]) {
      for (const part of ['abacus', 'Kontiki abc', 'etcd 3.5.30', '100 connections', 'put 256 B', '0.50x', 'restart']) {
        expect(text).toContain(part);
      }
      expect(text).toContain('fsync');
    }
    expect(page()).toContain('](others.svg)');
  });

  it('replaces the figures of the measured loads, and keeps the others with their origin', () => {
    const { save, page } = openFolder();
    save({ ...report, failures: [{ load: 'put 256 B', contestant: 'etcd', run: 0, message: 'it ended' }] });
    const again = { ...compared, runs: new Map([['kontiki', runs(work(777))]]) };
    const failed = { ...restart, runs: new Map([['kontiki', []]]) };
    save({ ...report, machine: { ...report.machine, kontiki: 'def' }, compared: [again, failed], limits: [] });
    expect(page()).toContain('| put 256 B | kontiki | 777 |');
    expect(page()).not.toMatch(/10,000|it ended/);
    expect(page()).toContain('| restart, s | 1.00 | 4.00 | 0.25x |');
    expect(page()).toMatch(/- 1 run of `put 256 B`\n- Kontiki def on Node v20/);
    expect(page()).toContain('- 1 run of `a large store`; the limits of the machine\n- Kontiki abc');
    save(report);
    expect(page()).not.toContain('Kontiki def');
  });

  it('drops the figures and charts of loads that no longer exist, and keeps other pages', () => {
    const { folder, save } = openFolder();
    expect(save(report)).toEqual(['README.md', 'requests.svg', 'others.svg', 'figures.json']);
    writeFileSync(join(folder, 'other.md'), '');
    expect(save({ ...report, compared: [alone] }, ['list'])).toEqual(['README.md', 'figures.json']);
    expect(readdirSync(folder).sort()).toEqual(['README.md', 'figures.json', 'other.md']);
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
    const failure = { load: 'put 256 B', contestant: 'etcd', run: 1, message: 'it ended\nwith a long log' };
    expect(warnings({ ...report, failures: [failure] })).toEqual(['put 256 B, etcd, run 2 failed: it ended']);
  });
});

describe('the charts', () => {
  /** The kind of a shape, its start and its end. */
  const bars = (svg: string): [string, number, number][] =>
    [...svg.matchAll(/<rect class="(\w+)" x="([\d.]+)" y="\d+" width="([\d.]+)"/g)].map(([, kind, x, width]) => [
      kind!,
      Number(x),
      Number(x) + Number(width),
    ]);

  it('show better results to the right, whether larger or smaller', () => {
    const [requests, others] = charts([compared, alone, restart].map(summarize));
    const [throughput, p99, cpu] = bars(requests!.svg);
    expect([throughput?.[0], p99?.[0], cpu?.[0]]).toEqual(['worse', 'better', 'worse']);
    expect(requests!.svg).toContain('>put 256 B<');
    expect(requests!.svg).not.toContain('>list<');
    expect(others!.svg).toContain('>4.0x<');
    expect(bars(others!.svg).map(([kind]) => kind)).toEqual(['better']);
  });

  it('are omitted for a single server', () => expect(charts([summarize(alone)])).toEqual([]));

  it('have a logarithmic scale, and escape text', () => {
    const of = (median: number) => ({ label: 'a < b & c', bars: [{ median, min: median, max: median }] });
    const svg = barsSvg({ title: 't', columns: ['c'], rows: [of(2), of(0.5)] });
    const [better, worse] = bars(svg);
    expect(better![1]).toBe(worse![2]);
    expect(better![2] - better![1]).toBeCloseTo(worse![2] - worse![1]);
    expect(svg).toContain('a &lt; b &amp; c');
  });
});
