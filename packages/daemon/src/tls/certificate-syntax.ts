/* What etcd requires of the names, dates and key of a certificate. Each check throws an Error that names the flaw. */
import { isUtf8 } from 'node:buffer';
import type { X509Certificate } from 'node:crypto';
import { toLatin1 } from '@kontiki/std';
import { Tag } from './der.js';
import { DerCursor, demand, type Element } from './der-cursor.js';

const Text = { Numeric: 0x12, Printable: 0x13, Teletex: 0x14, Ascii: 0x16, Bmp: 0x1e } as const;
const Key = { Rsa: '1.2.840.113549.1.1.1', Ec: '1.2.840.10045.2.1', Ed25519: '1.3.101.112' } as const;
/** P-224, P-256, P-384 and P-521. */
const CURVES: readonly string[] = ['1.3.132.0.33', '1.2.840.10045.3.1.7', '1.3.132.0.34', '1.3.132.0.35'];
const UNCOMPRESSED = 4;

export function checkName(name: DerCursor): void {
  for (const part of name.each(Tag.Set)) {
    for (const attribute of part.each()) {
      attribute.objectId();
      demand(isText(attribute.next()), 'invalid string in the subject or issuer');
    }
  }
}

function isText({ tag, contents }: Element): boolean {
  switch (tag) {
    case Tag.Utf8String:
      return isUtf8(contents);
    case Text.Printable:
      return /^[a-z\d &'()*+,./:=?-]*$/i.test(toLatin1(contents));
    case Text.Numeric:
      return /^[\d ]*$/.test(toLatin1(contents));
    case Text.Ascii:
      return contents.every((byte) => byte < 0x80);
    case Text.Bmp:
      return (
        contents.length % 2 === 0 &&
        !/[\ud800-\udfff\ufdd0-\ufdef\ufffe\uffff]/.test(Buffer.from(contents).swap16().toString('utf16le'))
      );
    default:
      return tag === Text.Teletex;
  }
}

export function checkValidity(validity: DerCursor, x509: X509Certificate): void {
  demand(isTime(validity.next(), x509.validFrom) && isTime(validity.next(), x509.validTo), 'invalid date');
}

/** @param printed  by OpenSSL, which checks the calendar */
function isTime({ tag, contents }: Element, printed: string): boolean {
  const digits = /^(\d+)(?:Z|[+-](?!0000)\d{4})$/.exec(toLatin1(contents))?.[1]?.length;
  const hasLength = tag === Tag.UtcTime ? digits === 10 || digits === 12 : tag === Tag.GeneralizedTime && digits === 14;
  return hasLength && /\d/.test(printed);
}

export function checkKey(info: DerCursor, x509: X509Certificate): void {
  const algorithm = info.enter();
  const type = algorithm.objectId();
  const bits = info.bitString();
  if (type === Key.Rsa) {
    const numbers = new DerCursor(bits.subarray(1), true).enter();
    demand(algorithm.optional(Tag.Null) !== undefined && numbers.integer() > 0n && numbers.int64() > 0, 'invalid key');
  } else if (type === Key.Ec) {
    demand(algorithm.isAt(Tag.ObjectId) && CURVES.includes(algorithm.objectId()), 'unsupported elliptic curve');
    demand(bits[1] === UNCOMPRESSED, 'compressed key');
  } else if (type !== Key.Ed25519) return;
  // Node throws if OpenSSL cannot decode the key, such as a point outside its curve.
  demand(bits[0] === 0 && x509.publicKey.type === 'public', 'invalid key');
}
