import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { ENDS, kept, RELEASES, reopened } from '../src/releases/release.js';

describe.each(readdirSync(RELEASES))('release %s', (release) => {
  it.each(ENDS)('the data of a member that was %s opens whole', async (end) => {
    expect(await reopened(release, end)).toEqual(JSON.parse(kept(release, `${end}.json`)));
  });
});
