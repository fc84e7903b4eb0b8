import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { AuthErrorCode } from '../src/index.js';

const reference = readFileSync(new URL('../docs/reference.md', import.meta.url), 'utf8');

describe('the reference', () => {
  it('has a line for every error code', () => {
    const codes: Record<AuthErrorCode, true> = {
      ROOT_USER_MISSING: true,
      ROOT_ROLE_MISSING: true,
      USER_EXISTS: true,
      USER_NOT_FOUND: true,
      USER_EMPTY: true,
      ROLE_EXISTS: true,
      ROLE_NOT_FOUND: true,
      ROLE_EMPTY: true,
      ROLE_NOT_GRANTED: true,
      PERMISSION_NOT_GRANTED: true,
      INVALID_MANAGEMENT: true,
      NOT_ENABLED: true,
      AUTHENTICATION_FAILED: true,
      INVALID_TOKEN: true,
      TRY_LATER: true,
      ANONYMOUS: true,
      OLD_REVISION: true,
      DENIED: true,
    };
    for (const each of Object.keys(codes)) expect(reference).toMatch(new RegExp(`\\n\\| \`${each}\` +\\|`));
  });
});
