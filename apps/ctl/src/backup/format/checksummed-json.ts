/*
 * `{"sha256":"…","record":{"format":…,…}}` in one line; the hash is that of the text of `record`.
 */
import { damaged } from '../errors.js';
import { sha256Hex } from '../hashes.js';
import { checkFormat, FORMAT } from './format-file.js';

export const MAX_JSON_BYTES: number = 1 << 20;

type Converter = (field: string, value: unknown) => unknown;

export function encodeJson(record: object, replacer?: Converter): Uint8Array {
  const text = JSON.stringify({ format: FORMAT, ...record }, replacer);
  return Buffer.from(`{"sha256":"${sha256Hex(text)}","record":${text}}\n`);
}

/** @throws BackupError `CORRUPT`; `MISMATCH` for a later format */
export function decodeJson<T>(name: string, bytes: Buffer, reviver?: Converter): T {
  const [, sha256, text] = /^\{"sha256":"([\da-f]{64})","record":(.*)\}\n$/.exec(bytes.toString()) ?? [];
  if (text === undefined || sha256Hex(text) !== sha256) throw damaged(name, 'its checksum is wrong');
  const { format, ...record } = JSON.parse(text, reviver) as { readonly format: number };
  checkFormat(name, format);
  return record as T;
}
