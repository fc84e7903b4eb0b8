import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');

it('the docs explain each error code', () => {
  const [, type = ''] = /export type EtcdErrorCode =([^;]+);/.exec(read('../src/errors.ts')) ?? [];
  const codes = [...type.matchAll(/'(\w+)'/g)].map(([, code]) => code);
  expect(codes.length).toBeGreaterThan(20);
  const documented = [...read('../docs/errors.md').matchAll(/^\| `([A-Z_]+)` /gm)].map(([, code]) => code);
  expect(documented).toEqual(codes);
});
