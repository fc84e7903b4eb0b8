import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { Figures } from '../figure.js';
import { loads } from '../loads.js';
import { headline, saveHeadline } from './headline.js';
import { type Summary, summarize } from './summary.js';

/** The summary of one of the real loads, with one run of each server. */
function summaryOf(name: string, servers: Readonly<Record<string, Figures>>): Summary {
  const runs = Object.entries(servers).map(
    ([server, figures]) => [server, [{ run: 0, figures, generatorCores: 0, othersCores: 0 }]] as const,
  );
  return summarize({ load: loads.find((load) => load.name === name)!, runs: new Map(runs) });
}

const conditions = { cores: 2, etcd: '3.7.4', keys: 20_000, connections: 5, streams: 2 };

it('says how many times better or worse the printed figures are, whether more or less is better', () => {
  const summaries = [
    summaryOf('put', { kontiki: { perSecond: 900, rssMegabytes: 250 }, etcd: { perSecond: 300, rssMegabytes: 100 } }),
    summaryOf('get', { kontiki: { perSecond: 100 }, etcd: { perSecond: 400 } }),
    summaryOf('watch', { kontiki: { perSecond: 1_000 }, etcd: { perSecond: 1_020 } }),
    summaryOf('stalls', { kontiki: { defragmentMaxMs: 10.04 }, etcd: { defragmentMaxMs: 2_000 } }),
    summaryOf('large', { kontiki: { loadedMegabytes: 100 }, etcd: { loadedMegabytes: 150 } }),
  ];
  expect(headline(summaries, conditions).split('\n')).toEqual([
    '| one member on 2 cores, with fsync | Kontiki | etcd 3.7.4 | Kontiki is |',
    '| --- | --: | --: | --: |',
    '| puts per second, 10 in flight | 900 | 300 | 3.0 times better |',
    '| linearizable gets per second, 10 in flight | 100 | 400 | 4.0 times worse |',
    '| events per second to 1,000 watchers | 1,000 | 1,020 | equal |',
    '| slowest put during a defragmentation, ms | 10.0 | 2,000 | 200 times better |',
    '| memory with 20,000 keys, MB | 100 | 150 | 1.5 times better |',
    '| memory with few keys under full load, MB | 250 | 100 | 2.5 times worse |',
  ]);
});

it('leaves out what was not measured on both servers', () => {
  expect(headline([summaryOf('put', { kontiki: { perSecond: 900 } })], conditions)).not.toContain('900');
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
