/* Converts between the keys and values of a caller and bytes, with the encodings of `abstract-level`. */
import { checker } from '../options.js';
import type { Requirement } from './write.js';

export interface Encoding<T> {
  readonly format: string;
  readonly commonName?: string;
  encode(data: T): unknown;
  decode(data: never): T;
}

/** A key has this value, compared in its encoded form, where undefined means that it is absent; or it exists, or does not. */
export type Condition<K, V> =
  { readonly key: K; readonly value: V | undefined } | { readonly key: K; readonly exists: boolean };

export function encode<T>(encoding: Encoding<T>, data: T, name: 'key' | 'value'): Uint8Array {
  if (data !== undefined && data !== null) return bytesOf(strict(encoding).encode(data));
  throw Object.assign(new TypeError(`a ${name} must not be ${data}`), { code: `LEVEL_INVALID_${name.toUpperCase()}` });
}

const strictEncodings: WeakMap<object, object> = new WeakMap();
const LOST_OBJECT =
  'the encoding utf8 would store this object as [object Object]: pass text or bytes, or set valueEncoding (for a key, ' +
  "keyEncoding) to 'json'. A sublevel does not inherit that option";

/** The same encoding, except that `utf8` refuses an object whose content it would lose. Always the same object for it. */
export function strict<E extends Pick<Encoding<never>, 'commonName' | 'encode'>>(encoding: E): E {
  if (encoding.commonName !== 'utf8') return encoding;
  const known = strictEncodings.get(encoding);
  if (known !== undefined) return known as E;
  const checked: E = Object.create(encoding);
  checked.encode = (data) => {
    if (!ArrayBuffer.isView(data) && lacksText(data)) throw levelError('LEVEL_INVALID_VALUE', LOST_OBJECT);
    return encoding.encode(data);
  };
  strictEncodings.set(encoding, checked).set(checked, checked);
  return checked;
}

/** Whether the value, or an element of it, converts only to the name of its class. */
function lacksText(data: unknown): boolean {
  if (Array.isArray(data)) return data.some(lacksText);
  return typeof data === 'object' && data !== null && String(data) === Object.prototype.toString.call(data);
}

export function decode<T>(encoding: Encoding<T>, bytes: Uint8Array): T {
  const buffer = bufferOf(bytes);
  try {
    return encoding.decode((encoding.format === 'utf8' ? buffer.toString() : buffer) as never);
  } catch (cause) {
    throw levelError('LEVEL_DECODE_ERROR', 'the stored data does not have the requested encoding', { cause });
  }
}

export function bytesOf(encoded: unknown): Uint8Array {
  if (typeof encoded === 'string') return Buffer.from(encoded);
  if (ArrayBuffer.isView(encoded)) return bufferOf(encoded);
  throw new TypeError(`the encoding of the store must return text or bytes, not ${typeof encoded}`);
}

/** Does not copy the bytes. */
export function bufferOf(bytes: ArrayBufferView): Buffer {
  return Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

export const CONDITION_FIELDS: Readonly<Record<string, true>> = { key: true, value: true, exists: true };

/** @param fields  those that the caller supports. With another one ignored, the condition could be about another record. */
export function requirementOf<K, V>(
  condition: Condition<K, V>,
  keys: Encoding<K>,
  values: Encoding<V>,
  fields: Readonly<Record<string, true>> = CONDITION_FIELDS,
): Requirement {
  checker.options('a condition', condition, fields);
  const key = encode(keys, condition.key, 'key');
  if ('value' in condition && !('exists' in condition)) {
    return { key, value: condition.value === undefined ? undefined : encode(values, condition.value, 'value') };
  }
  if ('value' in condition || typeof condition.exists !== 'boolean') {
    throw new TypeError('a condition must have either a value, or exists: true or false');
  }
  return { key, value: condition.exists || undefined };
}

/** An error with a code in the style of `abstract-level`. */
export function levelError(code: `LEVEL_${string}`, message: string, options?: ErrorOptions): Error {
  return Object.assign(new Error(message, options), { code });
}

export function iteratorAborted(): Error {
  return Object.assign(levelError('LEVEL_ABORTED', 'the iterator was aborted'), { name: 'AbortError' });
}
