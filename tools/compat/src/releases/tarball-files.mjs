import { createHash } from 'node:crypto';
import { gunzipSync } from 'node:zlib';

const BLOCK = 512;

/**
 * Lists what differs between two packed packages.
 *
 * @param {Uint8Array} expected
 * @param {Uint8Array} actual
 * @returns {string[]} the paths of files that differ or that only one of them has. A path that both have with the same content differs in its
 *   other fields, such as its mode
 */
export function differentFiles(expected, actual) {
  const [before, after] = [filesOf(expected), filesOf(actual)];
  const paths = new Set([...before.keys(), ...after.keys()]);
  return [...paths].filter((path) => before.get(path) !== after.get(path)).sort();
}

/** A hash of each file with its header, by path. pnpm writes neither links nor paths that need more than one header. */
function filesOf(tarball) {
  const archive = gunzipSync(tarball);
  const files = new Map();
  for (let position = 0; archive[position] !== 0 && position < archive.length; ) {
    const text = (from, to) => archive.toString('latin1', position + from, position + to).replace(/\0.*$/s, '');
    const end = position + BLOCK + Number.parseInt(text(124, 136), 8);
    const path = [text(345, 500), text(0, 100)].filter((part) => part !== '').join('/');
    files.set(path, createHash('sha256').update(archive.subarray(position, end)).digest('hex'));
    position = Math.ceil(end / BLOCK) * BLOCK;
  }
  return files;
}
