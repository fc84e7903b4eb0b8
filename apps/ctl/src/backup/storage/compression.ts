/*
 * gzip, which every system can open. Each chunk becomes a gzip member of its own; a file of several is one valid gzip file.
 */
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { promisify } from 'node:util';
import { constants, createGunzip, deflateRaw, gzip } from 'node:zlib';
import { damaged } from '../errors.js';

export const COMPRESSED_SUFFIX = '.gz';
/** Compressing takes most of the time of a full snapshot. Level 4 takes half as long again, for a tenth of the size at best. */
const LEVEL = 1;
/** Of the four threads of Node's pool, one stays for files. */
const CONCURRENT_CHUNKS = 3;
const CHUNK_BYTES = 256 << 10;
/** Room for headers, so that data that does not shrink needs no second output buffer. */
const OVERHEAD_BYTES = 1 << 10;
/** A chunk is judged by the beginning of each part, and by its end. The end is as long as gzip's window, to show repeated values. */
const PART_BYTES = 256 << 10;
const HEAD_BYTES = 4 << 10;
const TAIL_BYTES = 32 << 10;
/** Encrypted or compressed values take longest to compress. Chunks that would keep more of their size are only stored. */
const MAX_SIZE_RATIO = 0.85;

/** The port for compressing: it must return one gzip member. */
export type Compress = (chunk: Uint8Array) => Promise<Uint8Array>;

export const compress: Compress = async (chunk) => {
  const level = (await isCompressible(chunk)) ? LEVEL : constants.Z_NO_COMPRESSION;
  return promisify(gzip)(chunk, { level, chunkSize: chunk.length + OVERHEAD_BYTES });
};

async function isCompressible(chunk: Uint8Array): Promise<boolean> {
  if (chunk.length <= TAIL_BYTES) return true;
  for (let at = 0; at + HEAD_BYTES <= chunk.length; at += PART_BYTES) {
    if (entropyOf(chunk.subarray(at, at + HEAD_BYTES)) <= MAX_SIZE_RATIO) return true;
  }
  const options = { level: LEVEL, chunkSize: TAIL_BYTES + OVERHEAD_BYTES };
  return (await promisify(deflateRaw)(chunk.subarray(-TAIL_BYTES), options)).length <= MAX_SIZE_RATIO * TAIL_BYTES;
}

/** The share of its size that a sample keeps if each byte is coded by its frequency. Costs far less than a trial. */
function entropyOf(sample: Uint8Array): number {
  const counts = new Uint32Array(256);
  for (let i = 0; i < sample.length; i++) counts[sample[i]!]!++;
  const bits = counts.reduce((sum, count) => (count === 0 ? sum : sum + count * Math.log2(sample.length / count)), 0);
  return bits / (8 * sample.length);
}

/** Compresses several chunks at a time, and keeps their order. The chunks must not change. */
export async function* compressAll(
  chunks: AsyncIterable<Uint8Array>,
  compressOne: Compress,
): AsyncGenerator<Uint8Array, void, undefined> {
  const running: Promise<Uint8Array>[] = [];
  for await (const chunk of chunks) {
    running.push(compressOne(chunk));
    // Its error is thrown when its turn comes.
    running.at(-1)!.catch(() => {});
    if (running.length === CONCURRENT_CHUNKS) yield await running.shift()!;
  }
  for (const member of running) yield await member;
}

export function isCompressed(front: Uint8Array): boolean {
  return front[0] === 0x1f && front[1] === 0x8b;
}

/** Reads `compressed` to its end. @throws BackupError `CORRUPT`; what `compressed` throws */
export async function* decompress(
  name: string,
  compressed: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array, void, undefined> {
  const input = compressed[Symbol.asyncIterator]();
  let failure: { readonly error: unknown } | undefined;
  const next = (): Promise<IteratorResult<Uint8Array>> =>
    input.next().catch((error: unknown) => {
      failure = { error };
      throw error;
    });
  const gunzip = createGunzip({ chunkSize: CHUNK_BYTES });
  // Its errors reach the reader of `gunzip` too.
  pipeline(Readable.from({ [Symbol.asyncIterator]: () => ({ next }) }, { objectMode: false }), gunzip).catch(() => {});
  try {
    yield* gunzip;
    // zlib ends at a damaged header as at the end of the file. The caller's checksum needs the rest.
    while ((await next()).done !== true);
  } catch (error) {
    failure ??= { error: damaged(name, `it cannot be decompressed (${(error as Error).message})`) };
  } finally {
    await input.return?.();
  }
  if (failure !== undefined) throw failure.error;
}

/** For a file that may be either. A database begins with zeros. */
export async function* decompressIfNeeded(
  name: string,
  chunks: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array, void, undefined> {
  const input = chunks[Symbol.asyncIterator]();
  const first = await input.next();
  if (first.done === true) return;
  const all = async function* (): AsyncGenerator<Uint8Array, void, undefined> {
    yield first.value;
    yield* { [Symbol.asyncIterator]: () => input };
  };
  yield* isCompressed(first.value) ? decompress(name, all()) : all();
}
