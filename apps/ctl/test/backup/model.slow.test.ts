/*
 * The promise of backups, in random histories. `KONTIKI_HISTORIES=2000` runs that many in each kind of place, and
 * `KONTIKI_SEED` names the first one.
 */
import { describe, expect, it } from 'vitest';
import { runHistories } from './model/history.js';

const histories = Number(process.env['KONTIKI_HISTORIES'] ?? 20);
const firstSeed = Number(process.env['KONTIKI_SEED'] ?? Date.now() % 1e9);

describe.each(['directory', 'object storage'] as const)('a backup in %s', (kind) => {
  const options = { timeout: histories * 20_000 };
  it(`restores what the cluster had or refuses, in ${histories} histories`, options, async () => {
    expect(await runHistories(kind, firstSeed, histories)).toBeGreaterThanOrEqual(histories);
  });
});
