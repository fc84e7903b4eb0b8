import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { MvccErrorCode } from '../src/index.js';

const reference = readFileSync(new URL('../docs/reference.md', import.meta.url), 'utf8');

describe('the reference', () => {
  it('has a line for every error code', () => {
    const codes: Record<MvccErrorCode, true> = {
      COMPACTED: true,
      FUTURE_REVISION: true,
      KEY_NOT_FOUND: true,
      LEASE_NOT_FOUND: true,
      EMPTY_RANGE: true,
      STALE: true,
      CORRUPT: true,
      POISONED: true,
      CLOSED: true,
    };
    const documented = [...reference.matchAll(/\n\| `([A-Z_]+)` +\|/g)].map(([, code]) => code);
    expect(documented.toSorted()).toEqual(Object.keys(codes).toSorted());
  });
});
