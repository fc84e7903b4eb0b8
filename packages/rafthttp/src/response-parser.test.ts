import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { chunkOf } from './endless-response.js';
import { type ResponseHead, ResponseParser } from './response-parser.js';

/** Parses `text`, of which each part ends at one of the positions. */
function parse(bytes: Uint8Array, splits: readonly number[] = []) {
  const read: { head?: ResponseHead; body: number[]; ended: number; complete: boolean } = {
    body: [],
    ended: 0,
    complete: false,
  };
  const parser = new ResponseParser({
    onHead: (head) => {
      expect(read.head).toBeUndefined();
      read.head = head;
    },
    onBody: (part) => void read.body.push(...part),
    onEnd: () => void read.ended++,
  });
  let start = 0;
  for (const end of [...splits.map((at) => at % (bytes.length + 1)).sort((a, b) => a - b), bytes.length]) {
    parser.push(bytes.subarray(start, end));
    start = end;
  }
  read.complete = parser.end();
  return read;
}

const text = (...lines: string[]): Uint8Array => Buffer.from(lines.join('\r\n'), 'latin1');

it('reads what the other side writes, split at any position', async () => {
  const chunks = fc.array(fc.uint8Array({ minLength: 1, maxLength: 40 }), { maxLength: 8 });
  const ends = fc.constantFrom('', '0\r\n\r\n', '0;x=y\r\nTrailer: 1\r\nA: b\r\n\r\n');
  await fc.assert(
    fc.property(chunks, ends, fc.array(fc.nat()), (bodies, end, splits) => {
      const head = text('HTTP/1.1 200 OK', 'Transfer-Encoding: chunked', 'X-One:  two ', '', '');
      const bytes = Buffer.concat([head, ...bodies.map(chunkOf), Buffer.from(end)]);
      const read = parse(bytes, splits);
      expect(read.head).toEqual({ statusCode: 200, headers: { 'transfer-encoding': 'chunked', 'x-one': 'two' } });
      expect(read.body).toEqual(bodies.flatMap((body) => [...body]));
      expect([read.ended, read.complete]).toEqual(end === '' ? [0, false] : [1, true]);
    }),
  );
});

describe('the end of a response', () => {
  it.each([
    ['by its length', text('HTTP/1.1 404 Not Found', 'Content-Length: 3', '', 'abcdef'), 'abc', 1, true],
    ['cut short', text('HTTP/1.1 404 Not Found', 'Content-Length: 9', '', 'abc'), 'abc', 0, false],
    ['by the connection', text('HTTP/1.0 500 Error', '', 'abc'), 'abc', 1, true],
    ['without a body', text('HTTP/1.1 204 No Content', '', ''), '', 1, true],
    ['of a length of 0', text('HTTP/1.1 200 OK', 'Content-Length: 0', '', ''), '', 1, true],
    ['after an interim one', text('HTTP/1.1 100 Continue', '', 'HTTP/1.1 200 OK', '', 'a'), 'a', 1, true],
    ['in the headers', text('HTTP/1.1 200 OK', 'A: b'), '', 0, false],
  ])('%s', (_, bytes, body, ended, complete) => {
    const read = parse(bytes);
    expect([Buffer.from(read.body).toString(), read.ended, read.complete]).toEqual([body, ended, complete]);
  });
});

const chunked = (...lines: string[]): Uint8Array => text('HTTP/1.1 200 OK', 'Transfer-Encoding: chunked', '', ...lines);

it.each([
  ['the response is not HTTP/1.1', text('SSH-2.0-OpenSSH', '', '')],
  ['malformed header', text('HTTP/1.1 200 OK', 'no colon', '', '')],
  ['malformed Content-Length', text('HTTP/1.1 200 OK', 'Content-Length: -1', '', '')],
  ['the headers are too long', text('HTTP/1.1 200 OK', `A: ${'b'.repeat(20_000)}`)],
  ['malformed chunk', chunked('x', '')],
  ['malformed chunk', chunked('', '')],
  ['malformed chunk', chunked('1', 'ab')],
  ['malformed chunk', chunked('1111111111111', '')],
  ['malformed chunk', chunked(`1;${'a'.repeat(2000)}`)],
])('refuses: %s', (reason, bytes) => {
  expect(() => parse(bytes)).toThrow(reason);
});
