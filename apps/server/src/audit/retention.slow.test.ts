import { mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { errors, rpc } from '@kontiki/proto';
import { noopLogger } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { AuditLog, type AuditLogOptions } from './audit-log.js';
import { Auditor } from './auditor.js';
import { auditCommand } from './command.js';
import { expire } from './expiry.js';
import { listRotated } from './file-list.js';
import { type AuditPage, createAuditSearch } from './search.js';

const LIMITED = { maxBytes: 1_000_000 };
let directory: string;
let path: string;
let clock: ManualClock;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'kontiki-audit-'));
  path = join(directory, 'audit.log');
  clock = new ManualClock();
});
afterEach(() => rmSync(directory, { recursive: true }));

const files = (): string[] =>
  readdirSync(directory)
    .sort()
    .map((name) => join(directory, name));
const totalBytes = (): number => files().reduce((sum, file) => sum + statSync(file).size, 0);
const calls = (): { repeats?: number }[] => JSON.parse(`[${readFileSync(path, 'utf8').trim().split('\n').slice(1)}]`);
const open = (options: Partial<AuditLogOptions> = {}): AuditLog =>
  new AuditLog({ path, keys: 'plain', maxMegabytes: 100, clock, logger: noopLogger, ...options });

/** One run of a member, which writes lines of about 10 kB. */
async function write(count: number, options: Partial<AuditLogOptions> = {}): Promise<void> {
  const log = open(options);
  for (let i = 0; i < count; i++)
    log.record({ method: 'KV/Put', user: `u${i}.`.padEnd(10_000), from: '', keys: [], result: 'OK', revision: i });
  await log.close();
}

async function verified(): Promise<string> {
  const printed: string[] = [];
  return [await auditCommand(['verify', ...files()], (line) => printed.push(line)), ...printed].join('\n');
}

async function search(text = ''): Promise<Record<'found' | 'missing' | 'expired', number>> {
  const searchPage = createAuditSearch({ path, keys: 'plain', isInHistory: () => true });
  const sum = { found: 0, missing: 0, expired: 0 };
  for (let cursor: string | undefined = ''; cursor !== undefined;) {
    const page = (await searchPage(new URLSearchParams({ text, cursor }))) as AuditPage;
    sum.found += page.lines.length;
    sum.missing += page.missing;
    sum.expired += page.expired;
    cursor = page.next;
  }
  return sum;
}

it('stays within its total size, and tells an expiry from any other missing file', async () => {
  await write(300, LIMITED);
  expect(totalBytes()).toBeLessThanOrEqual(LIMITED.maxBytes);
  expect(totalBytes()).toBeGreaterThan(LIMITED.maxBytes / 2);
  expect(await verified()).toMatch(/^0\n.*unchanged.*\nlines up to \d+ have expired.*$/);
  expect(await search()).toMatchObject({ missing: 0, expired: expect.toSatisfy((count) => count > 200) });
  for (const file of [files()[0]!, files()[3]!]) {
    const text = readFileSync(file, 'utf8');
    rmSync(file);
    expect(await verified()).toMatch(/^1\n.*are MISSING/s);
    expect((await search()).missing).toBe(text.split('\n').length - 1);
    writeFileSync(file, text.replace('"time":"', '"time":"0'));
    expect(await verified()).toMatch(/^1\n.*:1 does not follow/);
    writeFileSync(file, text);
  }
});

it('has no gap after a kill before or after the record of an expiry', async () => {
  await write(150, { maxMegabytes: 0.1 });
  const before = new Map(files().map((file) => [file, readFileSync(file)]));
  await expect(expire(await listRotated(path), 0, () => Promise.reject(new Error('killed')))).rejects.toThrow('killed');
  expect(await search()).toEqual({ found: 150, missing: 0, expired: 0 });
  await write(0, LIMITED);
  for (const file of [...before.keys()].filter((each) => !files().includes(each)).reverse()) {
    writeFileSync(file, before.get(file)!);
    expect(await verified()).toMatch(/^0\n(?!.*NOT)/s);
  }
  await write(0, LIMITED);
  expect(totalBytes()).toBeLessThanOrEqual(LIMITED.maxBytes);
  expect(await verified()).toMatch(/^0\n.*have expired/s);
});

it('deletes neither foreign files nor one that took the name of the expired file', async () => {
  for (const name of [`${path}.2`, `${path}.1`, join(directory, 'audit-m2.log')]) {
    await write(1);
    renameSync(path, name);
  }
  writeFileSync(`${path}.7`, 'notes\n');
  const listed = await listRotated(path);
  expect(listed.map((file) => file.path)).toEqual([`${path}.2`, `${path}.1`]);
  const isDone = await expire(listed, 0, async () => {
    for (const i of [2, 1]) renameSync(`${path}.${i}`, `${path}.${i + 1}`);
  });
  expect([isDone, files().length]).toEqual([false, 4]);
});

it('continues and searches a large archive, and reports a damaged one as a gap', async () => {
  for (let i = 0; i < 4; i++) await write(300);
  const archive = gzipSync(readFileSync(path), { level: 1 });
  writeFileSync(`${path}-20270102.gz`, archive);
  rmSync(path);
  await write(10);
  expect(await verified()).toMatch(/^0\nlines 1 to 1215 /);
  expect(await search('u7.')).toEqual({ found: 5, missing: 0, expired: 0 });
  writeFileSync(`${path}-20270102.gz`, archive.subarray(0, archive.length / 4));
  expect((await search('u7.')).missing).toBeGreaterThan(0);
});

function put(log: AuditLog, key: string, peer: string, code: number = errors.GrpcCode.ResourceExhausted): void {
  const request = rpc.PutRequest.create({ key: Buffer.from(key) });
  new Auditor(log, false).of(rpc.KVDefinition, 'put').ended({ by: undefined, peer }, request, code, undefined);
}

it('logs a refusal once and counts its repetitions, but logs each write that may have happened', async () => {
  const log = open();
  for (let port = 1; port <= 100; port++) put(log, 'a', `[::1]:${port}`);
  put(log, 'b', '[::1]:1');
  put(log, 'a', '[::2]:1');
  for (let i = 0; i < 2; i++) put(log, 'a', '[::1]:1', errors.GrpcCode.DeadlineExceeded);
  await clock.advance(3_600_000);
  for (let i = 0; i < 3; i++) put(log, 'a', '[::1]:7');
  await log.close();
  expect(calls()).toMatchObject([
    { from: '[::1]:1', keys: ['write a'] },
    { keys: ['write b'] },
    { from: '[::2]:1' },
    { outcome: 'unknown' },
    { outcome: 'unknown' },
    { from: '[::1]', keys: ['write a'], result: 'ResourceExhausted', repeats: 99 },
    { from: '[::1]:7' },
    { repeats: 2 },
  ]);
});

it('forgets old refusals when there are many, and loses no count', async () => {
  const log = open();
  for (let i = 0; i < 3000; i++) put(log, String(Math.floor(i / 3)).padEnd(1000), 'h:1');
  await log.close();
  expect(
    calls()
      .slice(0, 1000)
      .some(({ repeats }) => repeats),
  ).toBe(true);
  expect(calls().reduce((sum, { repeats = 1 }) => sum + repeats, 0)).toBe(3000);
});
