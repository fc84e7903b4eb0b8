/*
 * The header of a version is all of it but the value, so the index of a store can be built from the headers alone:
 *
 *   ordinal within the page, 1 byte | main revision | sub revision | whether it is a tombstone, 1 byte | length of the KeyValue |
 *   length of the rest | KeyValue without its value
 *
 * A page is one record with the headers of a few consecutive ordinals, in their order, without those that were dropped.
 */
import { viewOf } from '@kontiki/std';
import { withoutValue } from '../codec.js';
import { HEADERS, type LevelOperation, ordinalKey, pageOf, VERSION } from './level-keys.js';
import {
  decodeVersion,
  type LevelRecords,
  putBoundary,
  putNextOrdinal,
  type StoredVersion,
  type Totals,
} from './level-records.js';

const PREFIX_BYTES = 22;
/** Size of one batch of {@link buildHeaders}. */
const BATCH_BYTES = 256 * 1024;

/** A version whose KeyValue has no value. */
export interface Header extends StoredVersion {
  /** Of the whole KeyValue. */
  readonly length: number;
}

export function headerOf({ ordinal, main, sub, tombstone, bytes }: StoredVersion): Header {
  return { ordinal, main, sub, tombstone, bytes: fieldsOf(bytes), length: bytes.length };
}

function fieldsOf(bytes: Uint8Array): Uint8Array {
  try {
    // A view would retain the value.
    return withoutValue(bytes).slice();
  } catch {
    // A log takes any bytes. A store reports that they are no KeyValue when it reads this header.
    return bytes;
  }
}

/** Deletes a page without headers. */
export function writePage(page: number, headers: readonly Header[]): LevelOperation {
  const key = ordinalKey(HEADERS, page);
  if (headers.length === 0) return { type: 'del', key };
  const value = new Uint8Array(headers.reduce((sum, { bytes }) => sum + PREFIX_BYTES + bytes.length, 0));
  const view = viewOf(value);
  let at = 0;
  for (const { ordinal, main, sub, tombstone, length, bytes } of headers) {
    value[at] = ordinal - page;
    view.setFloat64(at + 1, main);
    view.setUint32(at + 9, sub);
    value[at + 13] = Number(tombstone);
    view.setUint32(at + 14, length);
    view.setUint32(at + 18, bytes.length);
    value.set(bytes, at + PREFIX_BYTES);
    at += PREFIX_BYTES + bytes.length;
  }
  return { type: 'put', key, value };
}

export function decodePage(page: number, value: Uint8Array): Header[] {
  const { buffer, byteOffset } = value;
  const view = viewOf(value);
  const headers: Header[] = [];
  for (let at = 0; at < value.length;) {
    const bytes = new Uint8Array(buffer, byteOffset + at + PREFIX_BYTES, view.getUint32(at + 18));
    headers.push({
      ordinal: page + value[at]!,
      main: view.getFloat64(at + 1),
      sub: view.getUint32(at + 9),
      tombstone: value[at + 13] === 1,
      bytes,
      length: view.getUint32(at + 14),
    });
    at += PREFIX_BYTES + bytes.length;
  }
  return headers;
}

/**
 * Replaces missing or outdated headers by those of the versions, in constant memory. It changes no other data, and only its last
 * batch marks the headers as complete: after a crash before that, the next open begins again.
 */
export async function buildHeaders(records: LevelRecords, next: number): Promise<Totals> {
  for await (const pages of records.all(HEADERS)) await records.write(pages.map(([key]) => ({ type: 'del', key })));
  let batch: LevelOperation[] = [];
  let batchBytes = 0;
  let page = 0;
  let headers: Header[] = [];
  let bytes = 0;
  for await (const chunk of records.all(VERSION)) {
    for (const header of chunk.map(decodeVersion).map(headerOf)) {
      if (pageOf(header.ordinal) !== page) {
        batch.push(writePage(page, headers));
        [page, headers] = [pageOf(header.ordinal), []];
      }
      headers.push(header);
      batchBytes += PREFIX_BYTES + header.bytes.length;
      bytes += header.length;
    }
    if (batchBytes < BATCH_BYTES) continue;
    await records.write(batch);
    [batch, batchBytes] = [[], 0];
  }
  const totals = { bytes, garbageBytes: 0 };
  await records.write([...batch, writePage(page, headers), putBoundary(), putNextOrdinal(next, totals)]);
  return totals;
}
