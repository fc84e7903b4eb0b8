import { Authority } from '@kontiki-tools/harness';
import * as fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { revokedSerials, serialOf } from './revocations.js';

const pem = (list: Uint8Array): string =>
  `-----BEGIN X509 CRL-----\n${Buffer.from(list).toString('base64')}\n-----END X509 CRL-----\n`;

describe('a revocation list', () => {
  let authority: Authority;
  beforeAll(async () => {
    authority = await Authority.create('test root');
  });

  it('is read from DER and from PEM with several lists', async () => {
    const one = await authority.revocationList(['0a', '7fffffffffffffffffffffffffffffff']);
    const other = await authority.revocationList(['0b']);
    const none = await authority.revocationList([]);
    expect([...revokedSerials(one)]).toEqual(['A', '7FFFFFFFFFFFFFFFFFFFFFFFFFFFFFFF']);
    expect([...revokedSerials(Buffer.from(`${pem(other)}\ntext between\n${pem(one)}`))]).toHaveLength(3);
    expect(revokedSerials(none).size).toBe(0);
  });

  it('in DER counts whatever follows it, and so does a second list', async () => {
    const [one, other] = [await authority.revocationList(['0a']), await authority.revocationList(['0b'])];
    await fc.assert(
      fc.property(fc.uint8Array(), fc.constantFrom('', '\n', '\r\n'), (rest, between) => {
        expect([...revokedSerials(Buffer.concat([one, rest]))]).toEqual(['A']);
        expect([...revokedSerials(Buffer.concat([one, Buffer.from(between), other, rest]))]).toEqual(['A', 'B']);
      }),
    );
  });

  it('contains the serial numbers of issued certificates', async () => {
    const { serial } = await authority.issue();
    expect(revokedSerials(await authority.revocationList([serial])).has(serialOf(serial))).toBe(true);
  });

  it('is rejected if it is truncated', async () => {
    const list = await authority.revocationList(['0a', '0b', '0c']);
    await fc.assert(
      fc.property(fc.nat(list.length - 1), (length) => {
        expect(() => revokedSerials(list.subarray(0, length))).toThrow();
      }),
    );
    const text = pem(list);
    expect(() => revokedSerials(Buffer.from(text.slice(0, text.length / 2)))).toThrow('is truncated');
    expect(() => revokedSerials(Buffer.from(authority.certificate))).toThrow('contains no');
    expect(() => revokedSerials(Buffer.from('0a\n0b\n'))).toThrow();
  });

  it('is rejected with an error about the list if it consists of random bytes', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => {
        try {
          revokedSerials(bytes);
        } catch (error) {
          expect((error as Error).message).toMatch(/DER|list/);
        }
      }),
    );
  });
});
