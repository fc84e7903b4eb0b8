import { runInNewContext } from 'node:vm';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  ArgumentChecker,
  BYTES,
  FLAG,
  findMisspelt,
  findUnknownOption,
  isBytes,
  required,
  secret,
  TEXT,
} from '../index.js';

const NAMES = { tls: true, timeoutMs: true } as const;

it.each<readonly [unknown, string | undefined]>([
  [undefined, undefined],
  [{ tls: false, other: undefined }, undefined],
  [{ tsl: {} }, 'open has no option "tsl": did you mean "tls"?'],
  [{ TimeOut: 1 }, 'open has no option "TimeOut": did you mean "timeoutMs"?'],
  [{ ttl: 1 }, 'open has no option "ttl": the options are tls, timeoutMs'],
  [{ constructor: 1 }, 'open has no option "constructor": the options are tls, timeoutMs'],
  [5000, 'open: options must be an object, not a number'],
])('the problem of the options %o is %s', (options, problem) => {
  expect(findUnknownOption('open', options, NAMES)).toBe(problem);
});

const checker = new ArgumentChecker((message) => new RangeError(message));
const TABLE = { key: required(BYTES), password: secret(TEXT), sync: FLAG, context: true } as const;

it.each<readonly [unknown, string]>([
  [undefined, 'open needs an object with the options key'],
  [{ kye: 'a' }, 'open has no option "kye": did you mean "key"?'],
  [{ key: 'a', sync: 'false' }, 'open: sync must be true or false, not "false"'],
  [{ key: 'a', password: 1234 }, 'open: password must be a string, not a number'],
  [AbortSignal.abort(), 'open has no option "signal": pass it inside an object, as in { signal }'],
  [runInNewContext('new Map()'), 'open: options is a Map: use Object.fromEntries'],
  [runInNewContext('Promise.resolve({})'), 'open: options is a promise: await it first'],
  [
    runInNewContext('({ key: Promise.resolve() })'),
    'open: key must be a string or a Uint8Array, not a promise. Await it first',
  ],
])('refuses %o with the error of the package', (options, message) => {
  expect(() => checker.options('open', options, TABLE)).toThrow(new RangeError(message));
});

it('accepts every value of the right kind, from any realm', () => {
  const foreign = runInNewContext('(options) => ({ ...options, key: Uint8Array.from(options.key) })');
  const valid = fc.record(
    { key: fc.uint8Array(), password: fc.string(), sync: fc.boolean(), context: fc.anything() },
    { requiredKeys: ['key'] },
  );
  fc.assert(
    fc.property(valid, (options) => {
      expect(() => checker.options('open', options, TABLE)).not.toThrow();
      expect(() => checker.options('open', foreign(options), TABLE)).not.toThrow();
    }),
  );
  expect([new Int8Array(), new DataView(new ArrayBuffer(0)), [1], null].filter(isBytes)).toEqual([]);
});

it('suggests the closest name, wherever it is in the list', () => {
  fc.assert(
    fc.property(fc.shuffledSubarray(['maxBytes', 'maxByte', 'minBytes'], { minLength: 3 }), (names) => {
      expect(findMisspelt('maxBytess', names)).toBe('maxBytes');
    }),
  );
});
