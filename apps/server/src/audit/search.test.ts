import { mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { appendHash } from './hash-chain.js';
import { hashed } from './keys.js';
import { type AuditPage, createAuditSearch } from './search.js';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'kontiki-audit-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

const rotated = (day: number): string => `audit-2027-01-0${day}T00-00-00.000.log`;
const call = (key: string, more: object = {}): object => ({ method: 'KV/Txn', ...more, keys: [`write ${key}`] });

function write(name: string, first: number, lines: readonly object[], end = ''): void {
  const texts = lines.map((fields, at) => {
    const start = JSON.stringify({ time: `t${first + at}`, ...fields }).slice(0, -1);
    return `${appendHash(start, { number: first + at - 1, hash: '' }).line}\n`;
  });
  writeFileSync(join(directory, name), texts.join('') + end);
}

function search(query: Readonly<Record<string, string>>): Promise<AuditPage> {
  const log = {
    path: join(directory, 'audit.log'),
    keys: 'plain',
    isInHistory: (run: string) => run === 'ours',
  } as const;
  return createAuditSearch(log)(new URLSearchParams(query)) as Promise<AuditPage>;
}

it('returns each line once, also if the file is rotated between two pages', async () => {
  const keys = Array.from({ length: 400 }, (_, i) => String(i).padEnd(i === 50 ? 50_000 : 800, 'é'));
  const calls = keys.map((key) => call(key));
  write(rotated(1), 1, calls.slice(0, 100));
  write('audit.log', 101, calls.slice(100), '{"time":"unfinished');
  write('audit-m2.log', 1, [call('of another member')]);
  const pages = [await search({})];
  renameSync(join(directory, 'audit.log'), join(directory, rotated(2)));
  write('audit.log', 401, [call('later')]);
  for (let cursor = pages[0]!.next; cursor !== undefined; cursor = pages.at(-1)!.next)
    pages.push(await search({ cursor }));
  expect(pages.length).toBeGreaterThan(1);
  expect(pages.flatMap(({ lines }) => lines).reverse()).toMatchObject(calls);
  expect(pages.filter(({ missing }) => missing > 0)).toEqual([]);
});

it('counts what it could not search', async () => {
  write(rotated(1), 11, [{ method: 'KV/Txn', keys: ['read a', '30 more'] }]);
  write('audit.log', 17, [{ event: 'begins' }, { event: 'lines were lost', count: 7 }]);
  expect(await search({ text: 'z' })).toMatchObject({ since: 't11', missing: 15, lost: 7, truncated: 1, restarts: 1 });
  rmSync(join(directory, 'audit.log'));
  expect(await search({})).toEqual({ problem: 'unreadable' });
});

it('finds a key by its name, its hash and the ranges that contain it', async () => {
  const found = ['APP/"x"', hashed('app/"x"'), '[app/, app0)', '[a, ...)'].map((key) => call(key));
  write('audit.log', 1, [...found, call('[b, c)'), call('app/y')]);
  expect((await search({ text: 'app/"x"' })).lines.reverse()).toMatchObject(found);
});

it('takes no author from a line of the old format or of another history', async () => {
  write('audit.log', 1, [
    call('a', { user: 'ann', revision: 2, run: 'ours' }),
    call('a', { user: 'old', revision: 2 }),
    call('a', { user: 'other', revision: 3, run: 'before a restore' }),
  ]);
  expect((await search({ revisions: '2,3' })).lines).toMatchObject([{ user: 'ann', revision: 2 }]);
});

it('finds the calls that match all words, in any order', async () => {
  const found = [call('team/a', { user: 'ann' }), call('[team/, team0)', { user: 'ann' }), call(hashed('team/a ann'))];
  write('audit.log', 1, [...found, call('team/a', { user: 'bob' }), call('b', { user: 'ann' })]);
  expect((await search({ text: 'team/a ann' })).lines.reverse()).toMatchObject(found);
});

it('searches a time range, and no older files', async () => {
  const time = (day: number): string => `2027-01-0${day}T00:00:00.000Z`;
  const calls = [1, 2, 3, 4].map((day) => call('a', { time: time(day) }));
  write('audit.log', 50, calls);
  expect(await search({ since: time(2), before: time(4) })).toMatchObject({ lines: [calls[2], calls[1]], missing: 0 });
  expect(await search({ since: 'yesterday' })).toEqual({ problem: 'invalid-time' });
});

it('leaves out successful logins on request, so that they fill no page', async () => {
  const login = (result: string): object => ({ method: 'Auth/Authenticate', result, target: { user: 'ann' } });
  const others = [call('Auth/Authenticate', { result: 'OK' }), login('InvalidArgument')];
  write('audit.log', 1, [...others, ...Array.from({ length: 3000 }, () => login('OK'))]);
  expect((await search({ logins: 'false' })).lines.reverse()).toMatchObject(others);
  expect((await search({})).lines[0]).toMatchObject(login('OK'));
});
