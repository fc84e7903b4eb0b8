import { readFileSync } from 'node:fs';
import type { WalErrorCode } from '@kontiki/wal';
import { expect, it } from 'vitest';

const reference = readFileSync(new URL('../docs/reference.md', import.meta.url), 'utf8');

it('names every error code', () => {
  const codes: Record<WalErrorCode, true> = {
    WAL_CORRUPT: true,
    WAL_MISSING: true,
    WAL_EXISTS: true,
    WAL_NO_SPACE: true,
    WAL_POISONED: true,
    WAL_CLOSED: true,
  };
  const documented = [...reference.matchAll(/^- `(WAL_\w+)`:/gm)].map(([, code]) => code);
  expect(documented.sort()).toEqual(Object.keys(codes).sort());
});
