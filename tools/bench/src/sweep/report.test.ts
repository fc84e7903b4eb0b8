import { expect, it } from 'vitest';
import type { Run } from '../go-client/client-program.js';
import { failuresOf } from '../go-client/client-program.js';
import { sweepText } from './report.js';

const workloads = ['put', 'list'];

function run(server: string, ...times: number[]): Run {
  return {
    server,
    samples: times.map((ms, i) => ({ workload: workloads[i]!, ms, cpuMs: ms * ms, longestWaitMs: ms / 100 })),
  };
}

function textOf(...runs: Run[]): string {
  return sweepText({ servers: [...new Set(runs.map(({ server }) => server))], workloads, runs });
}

it('shows medians, ranges, and the ratio of the medians', () => {
  const ours = [900, 100, 200].map((ms) => run('kontiki', ms, 800));
  expect(textOf(...ours, run('etcd', 400, 100)).split('\n')).toEqual([
    '| CPU time, ms | kontiki | etcd | kontiki / etcd |',
    '| --- | --: | --: | --: |',
    '| put | 40,000 (10,000-810,000) | 160,000 | 0.25x |',
    '| list | 640,000 | 10,000 | 64.00x |',
    '',
    'CPU time of kontiki / etcd: geometric mean 4.00x; worst row list, 64.00x; median row 32.13x.',
    '',
    '| Time, ms | kontiki | etcd | kontiki / etcd |',
    '| --- | --: | --: | --: |',
    '| put | 200 (100-900) | 400 | 0.50x |',
    '| list | 800 | 100 | 8.00x |',
    '',
    'Time of kontiki / etcd: geometric mean 2.00x; worst row list, 8.00x; median row 4.25x.',
    '',
    '| Wait, ms | kontiki | etcd | kontiki / etcd |',
    '| --- | --: | --: | --: |',
    '| put | 2.00 (1.00-9.00) | 4.00 | 0.50x |',
    '| list | 8.00 | 1.00 | 8.00x |',
    '',
    'Wait of kontiki / etcd: geometric mean 2.00x; worst row list, 8.00x; median row 4.25x.',
  ]);
});

it('shows the peak memory of each server', () => {
  const runs = [300e6, 100e6, 200e6].map((peakRssBytes) => ({ ...run('kontiki', 1, 1), peakRssBytes }));
  expect(textOf(...runs)).toContain('Peak resident memory of kontiki: 200 (100-300) MB.');
});

it('summarizes each opponent separately', () => {
  const text = textOf(run('kontiki', 100, 100), run('etcd', 400, 100), run('baseline', 200, 800));
  expect(text).toContain('kontiki / etcd: geometric mean 0.50x; worst row list, 1.00x');
  expect(text).toContain('kontiki / baseline: geometric mean 0.25x; worst row put, 0.50x');
});

it('gives no time and no mean if a workload has failed in one of the runs', () => {
  const wrong = { workload: 'list', ms: 1, cpuMs: 1, longestWaitMs: 1, error: 'a key is missing' };
  const failed = { server: 'kontiki', samples: [...run('kontiki', 100).samples, wrong] };
  const text = textOf(run('kontiki', 100, 100), failed, run('etcd', 100, 100));
  expect(text).toContain('| put | 100 | 100 | 1.00x |');
  expect(text).toContain('| list | failed | 100 |  |');
  expect(text).toContain('Failed: kontiki, list: a key is missing');
  expect(text).not.toContain('geometric mean');
});

it('counts the workloads that a run has not reached as failed', () => {
  const ended = { ...run('etcd', 100), error: 'a member ended' };
  expect(textOf(run('kontiki', 100, 100), ended)).toContain('| list | 100 | failed |');
  expect(failuresOf(ended)).toEqual(['etcd: a member ended']);
  expect(failuresOf(run('etcd', 100, 100))).toEqual([]);
});
