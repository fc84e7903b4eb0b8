import { asBuffer } from '../text.js';

/** What Go's `encoding/json` is given. Bytes become base64. A field that is undefined is left out. */
export type GoValue =
  | string
  | number
  | bigint
  | boolean
  | null
  | Uint8Array
  | readonly GoValue[]
  | { readonly [name: string]: GoValue | undefined };

/**
 * Writes text as Go does: numbers of 64 bits are numbers, and `<`, `>` and `&` are safe within HTML. It comes in pieces,
 * because a response can be longer than the longest string.
 */
export function writeGoJson(value: GoValue, write: (piece: string) => void): void {
  if (typeof value === 'string') write(text(value));
  else if (value === null || typeof value !== 'object') write(String(value));
  else if (value instanceof Uint8Array) write(`"${asBuffer(value).toString('base64')}"`);
  else if (isList(value)) {
    write('[');
    for (const [i, item] of value.entries()) {
      if (i > 0) write(',');
      writeGoJson(item, write);
    }
    write(']');
  } else {
    let separator = '';
    write('{');
    for (const [name, field] of Object.entries(value)) {
      if (field === undefined) continue;
      write(`${separator}${text(name)}:`);
      writeGoJson(field, write);
      separator = ',';
    }
    write('}');
  }
}

/** The fields that are neither zero nor empty: Go's `omitempty`. */
export function omitEmpty(fields: { readonly [name: string]: GoValue | undefined }): { [name: string]: GoValue } {
  const kept: { [name: string]: GoValue } = {};
  for (const [name, value] of Object.entries(fields)) {
    const isEmpty = value === undefined || value === null || value === '' || value === false;
    const isZero =
      value === 0 || value === 0n || ((isList(value) || value instanceof Uint8Array) && value.length === 0);
    if (!isEmpty && !isZero) kept[name] = value;
  }
  return kept;
}

function isList(value: GoValue | undefined): value is readonly GoValue[] {
  return Array.isArray(value);
}

function text(value: string): string {
  if (/^\w*$/.test(value)) return `"${value}"`;
  const json = JSON.stringify(value.replace(/\p{Surrogate}/gu, '\ufffd'));
  return json.replace(/[<>&\u2028\u2029]/g, (each) => `\\u${each.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
