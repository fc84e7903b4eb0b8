import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type * as grpc from '../src/index.js';

const readme = readFileSync(new URL('../README.md', import.meta.url), 'utf8');

it('lists every error code', () => {
  const codes: Record<grpc.GrpcErrorCode, true> = {
    GRPC_BAD_OPTION: true,
    GRPC_MISUSED: true,
    GRPC_NO_SERVER: true,
  };
  const documented = [...readme.matchAll(/^- `(GRPC_\w+)`:/gm)].map(([, code]) => code);
  expect(documented.sort()).toEqual(Object.keys(codes).sort());
});
