import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { LeaseErrorCode } from '../src/index.js';

const reference = readFileSync(new URL('../docs/reference.md', import.meta.url), 'utf8');

describe('the reference', () => {
  it('has a line for every error code', () => {
    const codes: Record<LeaseErrorCode, true> = {
      INVALID_ID: true,
      EXISTS: true,
      TTL_TOO_LARGE: true,
      NOT_FOUND: true,
      NOT_PRIMARY: true,
      EXPIRED: true,
    };
    for (const each of Object.keys(codes)) expect(reference).toMatch(new RegExp(`\\n\\| \`${each}\` +\\|`));
  });
});
