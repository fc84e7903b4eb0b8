import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { rpc } from '../../src/index.js';
import { fromJson } from '../../src/json/index.js';
import { jsonValues } from '../../src/json/parse.js';

/** Bytes and numbers in JSON, compared with the rules of Go's `encoding/base64` and `protojson`. */
const PUT = 'etcdserverpb.PutRequest';
const RANGE = 'etcdserverpb.RangeRequest';

function encoded(type: string, text: string): Uint8Array | undefined {
  try {
    return fromJson(type, jsonValues(new TextEncoder().encode(text)).next().value);
  } catch {
    return undefined;
  }
}

const STANDARD = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
const URL_SAFE = `${STANDARD.slice(0, 62)}-_`;

/** Decodes one character after the other. */
function decodeAsGo(text: string): number[] | undefined {
  const alphabet = text.includes('-') || text.includes('_') ? URL_SAFE : STANDARD;
  const isPadded = text.length % 4 === 0;
  const characters = [...text].filter((character) => character !== '\n' && character !== '\r');
  let bits = '';
  let at = 0;
  for (; at < characters.length && characters[at] !== '='; at++) {
    const value = alphabet.indexOf(characters[at]!);
    if (value < 0) return undefined;
    bits += value.toString(2).padStart(6, '0');
  }
  const padding = characters.slice(at).join('');
  const missing = ['', undefined, '==', '='][at % 4];
  if (missing === undefined || padding !== (isPadded ? missing : '')) return undefined;
  return (bits.match(/.{8}/g) ?? []).map((byte) => Number.parseInt(byte, 2));
}

describe('bytes', () => {
  const valid = fc
    .tuple(fc.uint8Array({ maxLength: 9 }), fc.constantFrom('base64' as const, 'base64url' as const), fc.boolean())
    .map(([bytes, alphabet, isPadded]) => {
      const text = Buffer.from(bytes).toString(alphabet).replaceAll('=', '');
      return isPadded ? text.padEnd(Math.ceil(text.length / 4) * 4, '=') : text;
    });
  const odd = fc.string({ unit: fc.constantFrom(...'Aa9+/-_=\n\r .*'), maxLength: 12 });
  const edited = fc
    .tuple(valid, fc.nat(12), fc.constantFrom('\n', '\r\n', ' ', '\t', '=', '-', '+', '\u00a0', '%'))
    .map(([text, at, added]) => text.slice(0, at) + added + text.slice(at));

  it('are accepted and rejected as in Go', () =>
    fc.assert(
      fc.property(fc.oneof(valid, odd, edited), (text) => {
        const message = encoded(PUT, JSON.stringify({ value: text }));
        const got = message && [...rpc.PutRequest.decode(message).value];
        expect(got).toEqual(decodeAsGo(text));
      }),
      { numRuns: 2000 },
    ));

  it.each(['hello world', 'smFsy', 'YQ=', 'Y', 'YQ==\n', 'YQ== ', '_+==', 'YQ==YQ=='])('%j is invalid', (text) => {
    expect(encoded(PUT, JSON.stringify({ value: text }))).toBeUndefined();
  });
});

/** `digits · 10^exponent` as a fraction of integers. */
function numberAsGo(text: string): bigint | undefined {
  const [matched, sign, whole, fraction = '', exponent = '0'] =
    /^(-?)(0|[1-9]\d*)(?:\.(\d+))?(?:[eE]([+-]?\d+))?$/.exec(text) ?? [];
  if (matched === undefined) return undefined;
  const digits = BigInt(`${whole}${fraction}`) * (sign === '-' ? -1n : 1n);
  const shift = BigInt(exponent.replace('+', '')) - BigInt(fraction.length);
  if (shift >= 0n) return digits * 10n ** shift;
  const divisor = 10n ** -shift;
  return digits % divisor === 0n ? digits / divisor : undefined;
}

describe('numbers', () => {
  const near = (value: bigint): fc.Arbitrary<string> => fc.bigInt(value - 3n, value + 3n).map(String);
  const edges = fc.oneof(
    near(0n),
    near(2n ** 31n),
    near(2n ** 53n),
    near(2n ** 63n),
    near(-(2n ** 63n)),
    near(2n ** 64n),
  );
  const composed = fc
    .tuple(
      fc.constantFrom('', '-'),
      fc.nat(2000),
      fc.constantFrom('', '.0', '.5', '.50', '.025', '.'),
      fc.integer({ min: -4, max: 9 }),
    )
    .map(([sign, whole, fraction, exponent]) => `${sign}${whole}${fraction}${exponent === 9 ? '' : `e${exponent}`}`);
  const odd = fc.string({ unit: fc.constantFrom(...'0123-+.eE x'), minLength: 1, maxLength: 5 });

  it.each<[type: string, read: (message: Uint8Array) => bigint, field: string, min: bigint, end: bigint]>([
    ['int64', (message) => rpc.LeaseRevokeRequest.decode(message).ID, 'LeaseRevokeRequest.ID', -(2n ** 63n), 2n ** 63n],
    ['uint64', (message) => rpc.MemberRemoveRequest.decode(message).ID, 'MemberRemoveRequest.ID', 0n, 2n ** 64n],
    [
      'enum',
      (message) => BigInt(rpc.RangeRequest.decode(message).sortOrder),
      'RangeRequest.sort_order',
      -(2n ** 31n),
      2n ** 31n,
    ],
  ])('of %s are taken and refused as by Go, with quotes and without', (type, read, field, min, end) =>
    fc.assert(
      fc.property(fc.oneof(edges, composed, odd), (text) => {
        const [message, name] = field.split('.');
        const got = (written: string): bigint | undefined => {
          const bytes = encoded(`etcdserverpb.${message}`, `{"${name}":${written}}`);
          return bytes && read(bytes);
        };
        const wanted = (written: string): bigint | undefined => {
          const number = numberAsGo(written);
          return number !== undefined && number >= min && number < end ? number : undefined;
        };
        // Whitespace is allowed between JSON values, but not within quotes.
        expect(got(text)).toEqual(wanted(text.trim()));
        // Text in quotes is the name of an enum value.
        if (type !== 'enum') expect(got(JSON.stringify(text))).toEqual(wanted(text));
      }),
      { numRuns: 1000 },
    ),
  );

  it('of a million digits are rejected immediately', () => {
    for (const text of [`0.${'0'.repeat(1_000_000)}1`, '1'.repeat(1_000_000), `1${'0'.repeat(1_000_000)}e-3`]) {
      expect(encoded(RANGE, `{"limit":${text}}`)).toBeUndefined();
    }
  });
});

describe('fields', () => {
  it.each([
    ['twice', '{"key":"YQ==","key":"YQ=="}'],
    ['in two spellings', '{"range_end":"YQ==","rangeEnd":"YQ=="}'],
    ['twice, once null', '{"key":null,"key":"YQ=="}'],
    ['with text for a boolean', '{"keys_only":"true"}'],
    ['with a number for a boolean', '{"keys_only":1}'],
    ['with text that is not UTF-8', Uint8Array.of(0x7b, 0x22, 0x78, 0x22, 0x3a, 0x22, 0xff, 0x22, 0x7d)],
  ])('%s are refused', (_what, text) => {
    const bytes = typeof text === 'string' ? new TextEncoder().encode(text) : text;
    expect(() => fromJson(RANGE, jsonValues(bytes).next().value)).toThrow();
  });

  it('ignores unknown fields, also duplicate ones', () => {
    expect(encoded(RANGE, '{"x":0.12345678901234567,"x":[null,{"x":1e999}],"key":"YQ=="}')).toEqual(
      encoded(RANGE, '{"key":"YQ=="}'),
    );
  });
});
