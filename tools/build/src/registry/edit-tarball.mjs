// @ts-check
import { isUtf8 } from 'node:buffer';
import { gunzipSync, gzipSync } from 'node:zlib';

const BLOCK = 512;
/** Offsets of the fields of a ustar header. */
const [SIZE, CHECKSUM, TYPE, PREFIX] = [124, 148, 156, 345];

/**
 * Edits the text files of a tarball that pnpm has packed. Binary files, the order, modes and times stay as they are, so
 * the result is as reproducible as the input.
 *
 * @param {Buffer} tarball
 * @param {(path: string, text: string) => string} edit
 * @returns {Buffer}
 */
export function editTarball(tarball, edit) {
  const tar = gunzipSync(tarball);
  const parts = [];
  let offset = 0;
  while (tar[offset]) {
    const header = tar.subarray(offset, offset + BLOCK);
    /** @type {(start: number, length: number) => string} */
    const field = (start, length) => header.toString('utf8', start, start + length).replace(/\0.*/s, '');
    const path = [field(PREFIX, 155), field(0, 100)].filter(Boolean).join('/');
    if (field(TYPE, 1) !== '0') throw new Error(`${path}: publish only regular files with short ASCII names`);
    const size = Number.parseInt(field(SIZE, 12), 8);
    const original = tar.subarray(offset + BLOCK, offset + BLOCK + size);
    const content = isUtf8(original) ? Buffer.from(edit(path, original.toString())) : original;
    setSize(header, content.length);
    parts.push(header, content, Buffer.alloc(paddingOf(content.length)));
    offset += BLOCK + size + paddingOf(size);
  }
  return gzipSync(Buffer.concat([...parts, tar.subarray(offset)]));
}

/**
 * @param {Buffer} header
 * @param {number} size
 */
function setSize(header, size) {
  header.write(`${size.toString(8).padStart(11, '0')} `, SIZE);
  header.fill(' ', CHECKSUM, CHECKSUM + 8);
  const checksum = header.reduce((sum, byte) => sum + byte, 0);
  header.write(`${checksum.toString(8).padStart(6, '0')} \0`, CHECKSUM);
}

/** @param {number} size */
function paddingOf(size) {
  return (BLOCK - (size % BLOCK)) % BLOCK;
}
