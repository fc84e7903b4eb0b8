import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { checkJsonLimits } from '../src/json-limits.js';
import { MAX_KEYS } from '../src/limits.js';

const CODES: readonly (readonly [RegExp, RegExp])[] = [
  [/dense/, /dense$/],
  [/escapes/, /parts$/],
  [/size/, /Size$/],
  [/depth/, /deep$/],
  [/keys|defaults/, /keyCount$/],
  [/values|parent|aliases|merges/, /expanded$/],
  [/mistakes/, /yaml$/],
  [/parts|lines|number/, /(?:parts|lines|number)$/],
];

it('refuses files past each limit under a heap of 256 MB', () => {
  const script = fileURLToPath(new URL('limits-main.ts', import.meta.url));
  const args = ['--max-old-space-size=256', '--conditions=@kontiki/source', '--import', 'tsx', script];
  const rows = execFileSync(process.execPath, args, { encoding: 'utf8' }).trimEnd().split('\n');
  expect(rows.length).toBeGreaterThan(30);
  for (const [name, code] of rows.map((row) => row.split('\t')))
    expect(code, name).toMatch(CODES.find(([names]) => names.test(name!))![1]);
});

it('lets JSON pass that has as many keys as the limit', () => {
  checkJsonLimits(`{"a": {${'"b": {"c": "\\":,[{"}, '.repeat(MAX_KEYS - 1)} /* "d": 1, */ "e": [{"f": 1}, 2]}}`);
  checkJsonLimits(`{"kontiki-export": 1, "revision": 1, "keys": [${'{"key": "a", "value": "b"},'.repeat(MAX_KEYS)}]}`);
});
