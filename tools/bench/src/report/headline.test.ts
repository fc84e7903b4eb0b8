import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { Figures } from '../figure.js';
import { loads } from '../loads.js';
import { headline, saveHeadline } from './headline.js';
import type { Measurement } from './measurements.js';
import { type Summary, summarize } from './summary.js';

/** The summary of one of the real loads, with one run of each server. */
function summaryOf(name: string, servers: Readonly<Record<string, Figures>>): Summary {
  const runs = Object.entries(servers).map(
    ([server, figures]) => [server, [{ run: 0, figures, generatorCores: 0, othersCores: 0 }]] as const,
  );
  return summarize({ load: loads.find((load) => load.name === name)!, runs: new Map(runs) });
}

function measurement(summaries: readonly Summary[], { node = 'v24.1.0', keys = 20_000 } = {}): Measurement {
  const conditions = { cores: 2, etcd: '3.7.4', node, keys, connections: 5, streams: 2, steadySeconds: 60 };
  return {
    date: '',
    facts: [],
    warnings: [],
    limits: [],
    conditions,
    summaries: summaries.map((each) => ({ ...each, warnings: [] })),
  };
}

it('says how many times better or worse the printed figures are, whether more or less is better', () => {
  const summaries = [
    summaryOf('put', { kontiki: { perSecond: 900, rssMegabytes: 250 }, etcd: { perSecond: 300, rssMegabytes: 100 } }),
    summaryOf('get', { kontiki: { perSecond: 100 }, etcd: { perSecond: 400 } }),
    summaryOf('watch', { kontiki: { perSecond: 1_000 }, etcd: { perSecond: 1_020 } }),
    summaryOf('kubernetes-20', { kontiki: { p50Ms: 2, p99Ms: 10.04 }, etcd: { p50Ms: 1, p99Ms: 2_000 } }),
    summaryOf('kubernetes-500-tls', { kontiki: { p50Ms: 1, p99Ms: 4 }, etcd: { p50Ms: 1, p99Ms: 8 } }),
    summaryOf('large', { kontiki: { loadedMegabytes: 100 }, etcd: { loadedMegabytes: 150 } }),
  ];
  expect(headline([measurement(summaries)]).split('\n')).toEqual([
    '| one member on 2 cores unless stated, with fsync | Kontiki on Node 24 | etcd 3.7.4 | Kontiki is |',
    '| --- | --: | --: | --: |',
    '| Kubernetes, 20 writes/s, 3 members: p50; p99, ms | 2.00; 10.0 | 1.00; 2,000 | 2.0 times worse; 200 times better |',
    '| Kubernetes, 500 writes/s, mTLS: p50; p99, ms | 1.00; 4.00 | 1.00; 8.00 | equal; 2.0 times better |',
    '| puts/s, 10 in flight; memory, MB | 900; 250 | 300; 100 | 3.0 times better; 2.5 times worse |',
    '| linearizable gets/s, 10 in flight | 100 | 400 | 4.0 times worse |',
    '| events/s to 1,000 watchers | 1,000 | 1,020 | equal |',
    '| memory with 20,000 keys, MB | 100 | 150 | 1.5 times better |',
  ]);
});

it('names the conditions under which each row was measured', () => {
  const text = headline([
    measurement([summaryOf('get', { kontiki: { perSecond: 1 }, etcd: { perSecond: 1 } })]),
    measurement([summaryOf('large', { kontiki: { loadedMegabytes: 1 }, etcd: { loadedMegabytes: 1 } })], {
      node: 'v20.2.0',
      keys: 7,
    }),
  ]);
  expect(text).toContain('Kontiki on Node 24 or 20');
  expect(text).toContain('memory with 7 keys');
});

it('leaves out what was not measured on both servers', () => {
  expect(headline([measurement([summaryOf('get', { kontiki: { perSecond: 900 } })])])).not.toContain('900');
});

it('replaces only the table of the README, and refuses a page without its marks', () => {
  const folder = mkdtempSync(join(tmpdir(), 'kontiki-headline-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'README.md');
  const readme = readFileSync(new URL('../../../../README.md', import.meta.url), 'utf8');
  writeFileSync(file, readme);
  saveHeadline('new', file);
  expect(readFileSync(file, 'utf8')).toBe(readme.replace(/\| one member on .*(\r?\n\|.*)+/, 'new'));
  writeFileSync(file, '# Another page');
  expect(() => saveHeadline('new', file)).toThrow('needs the lines');
});
