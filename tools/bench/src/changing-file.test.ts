import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { ChangingFile } from './changing-file.js';

let folder: string;
beforeEach(() => {
  vi.useFakeTimers();
  folder = mkdtempSync(join(tmpdir(), 'kontiki-changing-'));
});
afterEach(() => {
  vi.useRealTimers();
  rmSync(folder, { recursive: true });
});

describe('a changing file', () => {
  it('has content immediately, and is updated in place', () => {
    let made = 0;
    const file = new ChangingFile(join(folder, 'body'), () => Buffer.from(String(made++).padStart(8, '0')), true);
    expect(readFileSync(file.path, 'latin1')).toBe('00000000');
    vi.advanceTimersByTime(100);
    expect(file.changes).toBeGreaterThanOrEqual(3);
    expect(readFileSync(file.path, 'latin1')).toBe(String(made - 1).padStart(8, '0'));
    file.close();
    const { changes } = file;
    vi.advanceTimersByTime(100);
    expect(file.changes).toBe(changes);
  });

  it('is written once if its content does not vary', () => {
    const file = new ChangingFile(join(folder, 'body'), () => Uint8Array.of(65), false);
    vi.advanceTimersByTime(100);
    expect([file.changes, readFileSync(file.path, 'latin1')]).toEqual([0, 'A']);
    file.close();
  });
});
