import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { repositoryRoot } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';
import { type Compared, stepsOf } from '../compare.js';
import { workFigures } from '../figure.js';
import { FinishedLoads } from '../finished-loads.js';
import type { Load } from '../load.js';
import { loads } from '../loads.js';
import { estimateMinutes, loadsOf, MAX_SUITE_MINUTES, SUITES, type Suite } from '../suites.js';
import { type Report, reportText, saveReport } from './report.js';

/** Every figure of Kontiki is about 1,000, and of etcd about 3,000. */
function resultOf(load: Load): Compared {
  const isTimed = ['replace-member', 'snapshots', 'everyday', 'fail-over', 'empty'].includes(load.name);
  const names = [...(isTimed ? [] : workFigures), ...(load.figures ?? [])].map(({ name }) => name);
  const runsOf = (median: number) =>
    [median - 1, median, median + 1].map((value, run) => {
      const figures = Object.fromEntries(names.map((name) => [name, value]));
      return { run, figures, generatorCores: 0, othersCores: 0 };
    });
  return { load, runs: new Map(Object.entries({ kontiki: runsOf(1000), etcd: runsOf(3000) })) };
}

function reportOf(suite: Suite): Report {
  const versions = { node: 'v24.1.0', h2load: 'h2load', etcd: '3.7.4', kontiki: 'abc123' };
  return {
    startedAt: '2030-02-03T04:05:06.000Z',
    machine: { cpu: 'abacus', cores: 2, memoryBytes: 8e9, kernel: '1', fileSystem: 'ext4', ...versions },
    shape: {
      connections: 100,
      streams: 10,
      seconds: 3,
      steadySeconds: 25,
      warmUpSeconds: 2,
      warmUpWrites: 9,
      keys: 9,
      kills: 20,
    },
    limits: [],
    compared: loadsOf(suite).map(resultOf),
  };
}

/** With the README of the repository, and no page. */
function openRoot(): { readonly root: string; read(path: string): string } {
  const root = mkdtempSync(join(tmpdir(), 'kontiki-report-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  mkdirSync(join(root, 'docs/benchmarks'), { recursive: true });
  copyFileSync(join(repositoryRoot, 'README.md'), join(root, 'README.md'));
  return { root, read: (path) => readFileSync(join(root, path), 'utf8') };
}

it('the README gets at most eight rows of single figures, with wins and losses, and keeps its other text', () => {
  const { root, read } = openRoot();
  const parts = (): string[] => read('README.md').split(/<!-- (?:Written by .*|End of the figures.) -->/);
  const [before, , after] = parts();
  saveReport(reportOf(SUITES.main), SUITES.main, root);
  expect(parts()).toEqual([before, expect.stringContaining('abc123'), after]);
  expect(parts()[1]).toContain("1000 to 1000 MB, which is 0.3 to 0.3 times etcd's");
  const rows = parts()[1]!
    .split('\n')
    .filter((line) => line.startsWith('|'));
  expect(rows[0]).toBe('| on 2 cores, with fsync | Kontiki on Node 24 | etcd 3.7.4 | Kontiki is |');
  expect(rows.slice(2).map((row) => row.split(' | ').slice(1).join(' '))).toEqual([
    ...Array(6).fill('1,000 3,000 3.0 times better |'),
    ...Array(2).fill('1,000 3,000 3.0 times worse |'),
  ]);
});

it('each load can be reported alone', () => {
  for (const load of loads)
    expect(reportText({ ...reportOf(SUITES.large), compared: [resultOf(load)] })).toContain(load.title);
});

it('the page leads with three members with TLS and logins', () => {
  const { root, read } = openRoot();
  saveReport(reportOf(SUITES.main), SUITES.main, root);
  const page = read('docs/benchmarks/README.md');
  expect(/^## .*/m.exec(page)?.[0]).toBe('## Three members with TLS and logins');
});

it.each(Object.values(SUITES))('$title: the page keeps to the widths of Markdown, and the run to its time', (suite) => {
  const { root, read } = openRoot();
  saveReport(reportOf(suite), suite, root);
  const lines = read(`docs/benchmarks/${suite.page}`).split('\n');
  expect(lines.filter((line) => line.length > (line.startsWith('|') ? 160 : 120))).toEqual([]);
  const servers = (['kontiki', 'etcd'] as const).map((kind) => ({ name: kind, kind }));
  const steps = loadsOf(suite).flatMap((load) => stepsOf(load, servers, 3));
  expect(estimateMinutes(suite, steps)).toBeLessThan(MAX_SUITE_MINUTES / 1.5);
});

it('nothing is written if a figure of the README is missing, or its marks are', () => {
  const { root } = openRoot();
  const report = reportOf(SUITES.main);
  const withoutFirst = { ...report, compared: report.compared.slice(1) };
  expect(() => saveReport(withoutFirst, SUITES.main, root)).toThrow('needs a run of volume-1ms-20');
  writeFileSync(join(root, 'README.md'), '# Another page');
  expect(() => saveReport(report, SUITES.main, root)).toThrow('needs the lines');
  expect(readdirSync(join(root, 'docs/benchmarks'))).toEqual([]);
});

it('a finished load is read again under equal conditions only, and one with a failed run is not finished', () => {
  const { root } = openRoot();
  const [first, second] = reportOf(SUITES.main).compared as [Compared, Compared];
  const earlier = new FinishedLoads(root, { commit: 'a' });
  earlier.add(first);
  earlier.add({ ...second, failures: [{ contestant: 'etcd', run: 0, message: 'it ended' }] });
  const later = new FinishedLoads(root, { commit: 'a' });
  expect([later.read(first.load), later.read(second.load)]).toEqual([first, undefined]);
  expect(new FinishedLoads(root, { commit: 'b' }).read(first.load)).toBeUndefined();
  later.remove(first.load);
  expect(later.read(first.load)).toBeUndefined();
});
