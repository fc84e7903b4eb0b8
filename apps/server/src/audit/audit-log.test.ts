import { appendFileSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { single } from '@kontiki/mvcc';
import { noopLogger } from '@kontiki/std';
import { systemClock as clock } from '@kontiki/std/node';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { type AuditedCall, AuditLog } from './audit-log.js';
import { auditCommand } from './command.js';
import type { KeyPolicy } from './keys.js';
import { verify } from './verify.js';

let directory: string;
let path: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'kontiki-audit-'));
  path = join(directory, 'audit.log');
});
afterEach(() => rmSync(directory, { recursive: true }));

const call: AuditedCall = {
  method: 'KV/Put',
  user: 'ann',
  from: '192.0.2.7:4711',
  keys: [{ access: 'write', range: single('secret/door') }],
  result: 'OK',
  revision: 7,
};

async function write(
  calls: readonly Partial<AuditedCall>[],
  keys: KeyPolicy = 'plain',
  maxMegabytes = 100,
): Promise<void> {
  const log = new AuditLog({ path, keys, maxMegabytes, clock, logger: noopLogger });
  for (const each of calls) log.record({ ...call, ...each });
  await log.close();
}

const lines = (): string[] => readFileSync(path, 'utf8').trimEnd().split('\n');

it('has the last lines of this process at hand', async () => {
  await write([{}]);
  const log = new AuditLog({ path, keys: 'plain', maxMegabytes: 100, clock, logger: noopLogger });
  for (let i = 0; i < 600; i++) log.record({ ...call, revision: i });
  await log.close();
  expect(log.recent).toEqual(lines().slice(-500));
});

it('records calls, and continues the log of an earlier process', async () => {
  await write([{}, { user: undefined, result: 'PermissionDenied', revision: undefined }]);
  await write([{}]);
  expect(lines().map((line) => JSON.parse(line))).toMatchObject([
    { event: 'begins', number: 1 },
    { method: 'KV/Put', user: 'ann', from: '192.0.2.7:4711', keys: ['write secret/door'], result: 'OK', revision: 7 },
    { result: 'PermissionDenied', number: 3 },
    { event: 'begins', number: 4 },
    { number: 5 },
  ]);
  expect(await verify([path])).toMatchObject({ lines: 5, first: 1, last: { number: 5 }, broken: undefined });
});

it('detects changed, removed, added and moved lines', async () => {
  await write([{ user: 'a' }, { user: 'b' }, { user: 'c' }, { user: 'd' }]);
  const whole = lines();
  const forgeries: readonly (readonly [string[], number])[] = [
    [whole.with(2, whole[2]!.replace('"b"', '"x"')), 3],
    [whole.toSpliced(3, 1), 4],
    [whole.toSpliced(3, 0, whole[3]!), 5],
    [whole.with(1, whole[2]!).with(2, whole[1]!), 2],
    [whole.toSpliced(2, 0, '{"user":"x"}'), 3],
  ];
  for (const [forged, line] of forgeries) {
    writeFileSync(path, `${forged.join('\n')}\n`);
    expect((await verify([path])).broken).toEqual({ path, line });
  }
});

it('is one hash chain over all its files', async () => {
  const long = Array.from({ length: 3000 }, () => ({ user: 'x'.repeat(900) }));
  await write(long, 'off', 1);
  await write([{}], 'off', 1);
  const files = readdirSync(directory)
    .sort()
    .map((name) => join(directory, name));
  expect(files.length).toBeGreaterThan(2);
  expect(await verify(files)).toMatchObject({ lines: 3003, broken: undefined });
  // Without the first file, too.
  expect((await verify(files.slice(1))).broken).toBeUndefined();
  expect((await verify(files.toSpliced(1, 1))).broken).toMatchObject({ line: 1 });
});

it('continues after a partial line that a crash left', async () => {
  await write([{}]);
  appendFileSync(path, '{"time":"2026');
  await write([{}]);
  expect(await verify([path])).toMatchObject({ lines: 4, broken: undefined });
  expect(JSON.parse(lines()[2]!)).toMatchObject({ event: 'begins', partialLine: '{"time":"2026' });
});

it('removes nothing from a file that is no audit log', async () => {
  const foreign = `${'x'.repeat(100_000)} not ours`;
  writeFileSync(path, foreign);
  await write([{}]);
  expect(lines()[0]).toBe(foreign);
  expect(JSON.parse(lines()[1]!)).toMatchObject({ event: 'begins', number: 1 });
});

it('logs keys in plain text, as hashes, or not at all', async () => {
  const touched = [...call.keys, { access: 'read' as const, range: { start: '\xff', end: null, single: false } }];
  for (const policy of ['plain', 'hashed', 'off'] as const) await write([{ keys: touched }], policy);
  const keys = lines().map((line) => JSON.parse(line).keys);
  expect(keys[1]).toEqual(['write secret/door', 'read [0xff, ...)']);
  expect(keys[3]).toEqual([expect.stringMatching(/^write #[0-9a-f]{16}$/), expect.stringMatching(/^read \[#/)]);
  expect(keys[5]).toBeUndefined();
});

it('names a file that cannot be read', async () => {
  await write([{}]);
  const damaged = join(directory, 'audit.log.gz');
  writeFileSync(damaged, 'no archive');
  for (const file of [join(directory, 'audit-*.log'), damaged]) {
    const printed: string[] = [];
    expect(await auditCommand(['verify', path, file], (line) => printed.push(line))).toBe(1);
    expect(printed).toEqual([expect.stringContaining(`cannot read ${file}: `)]);
  }
});

it('does not call a first line unchanged that it cannot check, and checks it against a recorded hash', async () => {
  await write([{ user: 'a' }, { user: 'b' }, { user: 'c' }]);
  const [, before, ...rest] = lines();
  const after = `--after=${JSON.parse(before!).hash}`;
  const run = async (...words: string[]): Promise<string> => {
    const printed: string[] = [];
    const code = await auditCommand(['verify', ...words, path], (line) => printed.push(line));
    return [code, ...printed].join('\n');
  };
  writeFileSync(path, rest.join('\n'));
  expect(await run(after)).toMatch(/^0\nlines 3 to 4 are unchanged; .*$/);
  writeFileSync(path, rest.join('\n').replace('"b"', '"x"'));
  expect(await run()).toMatch(/^0\nlines 4 to 4 are unchanged; .*\nline 3 was NOT checked/);
  expect(await run(after)).toMatch(/^1\n.*:1 does not follow on line 2/);
  writeFileSync(path, rest[0]!);
  expect(await run()).toMatch(/^1\nline 3 was NOT checked/);
});

it('cuts long names and keys, which would make it drop the lines after them', async () => {
  const long = 'é'.repeat(1_000_000);
  const call = { target: { user: long }, keys: [{ access: 'write', range: single(`k${'\xc3\xa9'.repeat(500_000)}`) }] };
  await write([call, call, call, call, { user: 'last' }]);
  expect(lines()).toHaveLength(6);
  expect(JSON.parse(lines()[1]!)).toMatchObject({
    target: { user: `${long.slice(0, 1024)}...` },
    keys: [expect.stringMatching(/^write ké{511}\.\.\.#[0-9a-f]{16}$/)],
  });
});

it('gives up on a file that has no lines', async () => {
  writeFileSync(path, Buffer.alloc(9 * 2 ** 20));
  await expect(verify([path])).rejects.toThrow('too long for an audit log');
});
