import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { LONGEST } from '../src/vitest/longest-first.mjs';

it('names files that exist', () => {
  const root = join(import.meta.dirname, '../../..');
  expect(LONGEST.filter((name) => !existsSync(join(root, name)))).toEqual([]);
});
