/**
 * The subset of DER that certificates and revocation lists need.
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

export interface Element {
  readonly tag: number;
  readonly contents: Uint8Array;
}

/** Decodes a sequence of values. @throws Error if the bytes are malformed or truncated */
export function readDer(bytes: Uint8Array): readonly Element[] {
  const elements: Element[] = [];
  for (let at = 0; at < bytes.length;) {
    const { element, end } = readElement(bytes, at);
    elements.push(element);
    at = end;
  }
  return elements;
}

/** Decodes the value at an offset. @throws Error if it is malformed or truncated */
export function readElement(bytes: Uint8Array, start: number): { readonly element: Element; readonly end: number } {
  let length = bytes[start + 1] ?? Number.NaN;
  let at = start + 2;
  if (length >= 0x80) {
    const digits = length - 0x80;
    // 0 is the indefinite form, which DER does not allow; more than 4 is longer than any file.
    if (digits === 0 || digits > 4) throw new Error('malformed DER: invalid length');
    length = 0;
    for (let i = 0; i < digits; i++) length = length * 256 + (bytes[at++] ?? Number.NaN);
  }
  const end = at + length;
  if (!(end <= bytes.length)) throw new Error('malformed DER: truncated');
  return { element: { tag: bytes[start]!, contents: bytes.subarray(at, end) }, end };
}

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
