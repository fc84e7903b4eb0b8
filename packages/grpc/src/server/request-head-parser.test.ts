import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Method } from '../method.js';
import { RequestHeadParser } from './request-head-parser.js';
import { parseRequestHeaders } from './request-headers.js';

const methods = new Map(['/a', '/b'].map((path) => [path, { path } as unknown as Method]));
/** The same objects each time, as from an HPACK table. */
const field = (name: string, ...values: string[]) => fc.constantFrom(...values.map((value) => ({ name, value })));
const mostly = <T>(usual: fc.Arbitrary<T>, rare: fc.Arbitrary<T>) =>
  fc.oneof({ arbitrary: usual, weight: 6 }, { arbitrary: rare, weight: 1 });
const timeout = mostly(field('grpc-timeout', '1S', '250m', '99999999u'), field('grpc-timeout', '1n', 'x', '1\nS'));
const last = mostly(timeout, fc.oneof(field('token', 'one', 'two', '\0'), field('grpc-encoding', 'gzip', '1S')));
const fields = fc
  .tuple(
    fc.tuple(
      field(':method', 'POST'),
      field(':scheme', 'http'),
      mostly(field(':path', '/a'), field(':path', '/b', '/c')),
    ),
    mostly(field('content-type', 'application/grpc'), field('content-type', 'text/plain')),
    fc.array(last, { maxLength: 2 }),
  )
  .map((parts) => parts.flat());

it('gives each head as if it were the first of its connection', () =>
  fc.assert(
    fc.property(fc.array(fields, { minLength: 10, maxLength: 30 }), (blocks) => {
      const parser = new RequestHeadParser(methods);
      expect(blocks.map((block) => parser.parse(block))).toEqual(
        blocks.map((block) => parseRequestHeaders(block, methods)),
      );
    }),
  ));
