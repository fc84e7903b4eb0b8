import { readdirSync } from 'node:fs';
import { repositoryRoot } from '@kontiki-tools/harness';
import { describe, expect, it } from 'vitest';
import { exportedNames } from '../src/releases/exported-names.js';
import { ENDS, flags, kept, RELEASES, reopened } from '../src/releases/release.js';

let names: readonly string[] | undefined;

/** Data, exports and flags of each release still work with this build. */
describe.each(readdirSync(RELEASES))('release %s', (release) => {
  it.each(ENDS)('the data of a member that was %s opens whole', async (end) => {
    expect(await reopened(release, end)).toEqual(JSON.parse(kept(release, `${end}.json`)));
  });

  it.each([
    ['name that programs use', 'names.txt', () => (names ??= exportedNames(repositoryRoot))],
    ['flag', 'flags.txt', flags],
  ] as const)('every %s is still there', (_what, file, today) => {
    const present = new Set(today());
    expect(
      kept(release, file)
        .trim()
        .split('\n')
        .filter((name) => !present.has(name)),
    ).toEqual([]);
  });
});
