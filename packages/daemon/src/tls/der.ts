/**
 * The tags of DER, and the encoding of what certificates need. `der-cursor.ts` reads it.
 * @see ITU-T X.690
 */

export const Tag = {
  Boolean: 0x01,
  Integer: 0x02,
  BitString: 0x03,
  OctetString: 0x04,
  Null: 0x05,
  ObjectId: 0x06,
  Utf8String: 0x0c,
  UtcTime: 0x17,
  GeneralizedTime: 0x18,
  Sequence: 0x30,
  Set: 0x31,
} as const;

export function der(tag: number, ...parts: readonly Uint8Array[]): Buffer {
  const contents = Buffer.concat(parts);
  const digits: number[] = [];
  for (let rest = contents.length; rest > 0; rest = Math.floor(rest / 256)) digits.unshift(rest % 256);
  const length = contents.length < 0x80 ? [contents.length] : [0x80 + digits.length, ...digits];
  return Buffer.concat([Buffer.of(tag, ...length), contents]);
}

/** @param digits  big endian, unsigned */
export function derInteger(digits: Uint8Array): Buffer {
  let at = 0;
  while (at < digits.length - 1 && digits[at] === 0) at++;
  const positive = digits[at]! >= 0x80 ? [Buffer.of(0)] : [];
  return der(Tag.Integer, ...positive, digits.subarray(at));
}

/** @param id  in dotted form: `2.5.4.3` */
export function derObjectId(id: string): Buffer {
  const [first = 0, second = 0, ...rest] = id.split('.').map(Number);
  const bytes = [first * 40 + second];
  for (const part of rest) {
    const groups = [part % 128];
    for (let left = Math.floor(part / 128); left > 0; left = Math.floor(left / 128)) groups.unshift(128 + (left % 128));
    bytes.push(...groups);
  }
  return der(Tag.ObjectId, Buffer.from(bytes));
}

/** Until 2049 the year has two digits. @see RFC 5280 §4.1.2.5 */
export function derTime(ms: number): Buffer {
  const text = `${new Date(ms)
    .toISOString()
    .replace(/\.\d+Z$/, 'Z')
    .replace(/[-:T]/g, '')}`;
  const utc = text < '2050';
  return der(utc ? Tag.UtcTime : Tag.GeneralizedTime, Buffer.from(utc ? text.slice(2) : text, 'latin1'));
}
