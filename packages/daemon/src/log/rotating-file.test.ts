import {
  chmodSync,
  chownSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { LogRotationOptions } from './options.js';
import { RotatingFile } from './rotating-file.js';

const isWindows = process.platform === 'win32';

const BASE: LogRotationOptions = { maxMegabytes: 1, maxAgeDays: 0, maxBackups: 0, localTime: false, compress: false };
const START = Date.UTC(2026, 10, 24, 23, 31, 1);
const DAY = 86_400_000;
const CHUNK = Buffer.from(`${'x'.repeat(300_000)}\n`);

let directory: string;
let now: number;
let troubles: unknown[];

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'kontiki-log-'));
  now = START;
  troubles = [];
});
afterEach(() => rmSync(directory, { recursive: true }));

function open(options: Partial<LogRotationOptions> = {}, name = 'kontiki.log'): RotatingFile {
  return new RotatingFile(
    join(directory, name),
    { ...BASE, ...options },
    (error) => troubles.push(error),
    () => now,
  );
}

const names = (): readonly string[] => readdirSync(directory).sort();

describe('a rotating log file', () => {
  it('is renamed before it exceeds its limit, without losing data', async () => {
    const file = open();
    for (let i = 0; i < 10; i++) await file.append(CHUNK);
    await file.close();
    // The same millisecond three times: every backup still has a name of its own.
    expect(names()).toEqual([
      'kontiki-2026-11-24T23-31-01.000.log',
      'kontiki-2026-11-24T23-31-01.001.log',
      'kontiki-2026-11-24T23-31-01.002.log',
      'kontiki.log',
    ]);
    const sizes = names().map((name) => statSync(join(directory, name)).size);
    expect(Math.max(...sizes)).toBeLessThanOrEqual(1024 * 1024);
    expect(sizes.reduce((sum, size) => sum + size)).toBe(10 * CHUNK.length);
    if (!isWindows) expect(statSync(join(directory, 'kontiki.log')).mode & 0o777).toBe(0o600);
    expect(troubles).toEqual([]);
  });

  it('appends to the file of an earlier process', async () => {
    writeFileSync(join(directory, 'kontiki.log'), Buffer.alloc(1024 * 1024 - 5));
    const file = open();
    await file.append(Buffer.from('four'));
    await file.append(Buffer.from('more'));
    await file.close();
    expect(readFileSync(join(directory, 'kontiki.log'), 'utf8')).toBe('more');
  });

  it('keeps only the newest backups', async () => {
    const file = open({ maxBackups: 2 });
    for (let i = 0; i < 13; i++) await file.append(CHUNK);
    await file.close();
    expect(names()).toEqual([
      'kontiki-2026-11-24T23-31-01.002.log',
      'kontiki-2026-11-24T23-31-01.003.log',
      'kontiki.log',
    ]);
  });

  it('removes backups that are too old', async () => {
    const otherFiles = ['kontiki-x.log', 'kontiki-2020-01-01T00-00-00.000.txt', 'other-2020-01-01T00-00-00.000.log'];
    for (const name of otherFiles) writeFileSync(join(directory, name), '');
    writeFileSync(join(directory, 'kontiki-2020-01-01T00-00-00.000.log.gz'), '');
    const file = open({ maxBackups: 2, maxAgeDays: 3 });
    for (let day = 0; day < 5; day++) {
      for (let i = 0; i < 3; i++) await file.append(CHUNK);
      now += 2 * DAY;
    }
    await file.close();
    expect(names().filter((name) => !otherFiles.includes(name))).toEqual([
      'kontiki-2026-11-30T23-31-01.000.log',
      'kontiki-2026-12-02T23-31-01.000.log',
      'kontiki.log',
    ]);
    expect(names()).toEqual(expect.arrayContaining(otherFiles));
  });

  it('compresses its backups, and removes an unfinished archive', async () => {
    writeFileSync(join(directory, 'kontiki-2020-01-01T00-00-00.000.log.gz.tmp'), '');
    const file = open({ compress: true });
    for (let i = 0; i < 7; i++) await file.append(CHUNK);
    await file.close();
    expect(names()).toEqual([
      'kontiki-2026-11-24T23-31-01.000.log.gz',
      'kontiki-2026-11-24T23-31-01.001.log.gz',
      'kontiki.log',
    ]);
    const inside = gunzipSync(readFileSync(join(directory, names()[0]!)));
    expect(inside.length).toBe(3 * CHUNK.length);
  });

  it.skipIf(isWindows)('keeps its mode, so that other programs can go on reading it', async () => {
    writeFileSync(join(directory, 'kontiki.log'), '');
    chmodSync(join(directory, 'kontiki.log'), 0o664);
    const file = open({ compress: true });
    for (let i = 0; i < 7; i++) await file.append(CHUNK);
    await file.close();
    expect(names()).toHaveLength(3);
    for (const name of names()) expect(statSync(join(directory, name)).mode & 0o777).toBe(0o664);
  });

  // Nobody else may give files away.
  it.runIf(process.getuid?.() === 0)('keeps its owner and group', async () => {
    writeFileSync(join(directory, 'kontiki.log'), '');
    chownSync(join(directory, 'kontiki.log'), 12, 34);
    const file = open({ compress: true });
    for (let i = 0; i < 7; i++) await file.append(CHUNK);
    await file.close();
    expect(names()).toHaveLength(3);
    for (const name of names()) expect(statSync(join(directory, name))).toMatchObject({ uid: 12, gid: 34 });
  });

  it('begins a new file if it was removed, instead of filling the disk with one that nobody sees', async () => {
    const file = open();
    for (let i = 0; i < 3; i++) await file.append(CHUNK);
    rmSync(join(directory, 'kontiki.log'));
    await new Promise((resolve) => setImmediate(resolve));
    for (let i = 0; i < 3; i++) await file.append(CHUNK);
    await file.close();
    expect(names()).toEqual(['kontiki.log']);
    expect(statSync(join(directory, 'kontiki.log')).size).toBe(3 * CHUNK.length);
    expect(troubles).toEqual([]);
  });

  it('continues in the same file if a new one cannot be created, and reports that once', async () => {
    mkdirSync(join(directory, 'log'));
    const file = open({}, 'log/kontiki.log');
    for (let i = 0; i < 3; i++) await file.append(CHUNK);
    renameSync(join(directory, 'log'), join(directory, 'moved'));
    await new Promise((resolve) => setImmediate(resolve));
    for (let i = 0; i < 3; i++) await file.append(CHUNK);
    await file.close();
    expect(statSync(join(directory, 'moved/kontiki.log')).size).toBe(6 * CHUNK.length);
    expect(troubles).toHaveLength(1);
    expect(troubles[0]).toMatchObject({ code: 'ENOENT' });
  });
});
