import { createReadStream } from 'node:fs';
import { pipeline } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { expiryOf } from './expiry.js';
import { CHAIN_START, type ChainPosition, isValidSuccessor, positionOf } from './hash-chain.js';

export interface Verified {
  /** Number of lines that were checked and are unchanged. */
  readonly lines: number;
  /** The number of the first of them. */
  readonly first: number;
  /** The number of the first line of the first file, if that could not be checked: its hash depends on the line before it. */
  readonly unchecked: number | undefined;
  /** The last line before the first file whose expiry is recorded. */
  readonly expired: number | undefined;
  readonly last: ChainPosition;
  /** The first line that does not match the hash chain: a line was changed, added or removed there. */
  readonly broken: { readonly path: string; readonly line: number } | undefined;
}

/** Longer than any line that a release has written. */
const MAX_LINE_LENGTH = 8 * 1024 * 1024;

/**
 * Checks the hash chain of the files of one log, given in order. Lines removed at the end can only be detected by comparing the
 * last hash with a recorded one.
 *
 * @param afterHash  of the line before the first file. Without it or a recorded expiry, lines removed before that file cannot be detected
 */
export async function verify(paths: readonly string[], afterHash?: string): Promise<Verified> {
  let lines = 0;
  let unchecked: { readonly number: number; readonly text: string; readonly path: string } | undefined;
  let expired: ChainPosition | undefined;
  let last: ChainPosition = CHAIN_START;
  const result = (broken?: Verified['broken']): Verified => ({
    lines,
    first: last.number - lines + 1,
    unchecked: unchecked?.number,
    expired: expired?.number,
    last,
    broken,
  });
  for (const path of paths) {
    let lineNumber = 0;
    for await (const line of linesOf(path)) {
      lineNumber++;
      const position = positionOf(line);
      if (position === undefined) return result({ path, line: lineNumber });
      if (last === CHAIN_START && afterHash !== undefined) last = { number: position.number - 1, hash: afterHash };
      if (last === CHAIN_START && position.number > 1) unchecked = { number: position.number, text: line, path };
      else if (isValidSuccessor(line, last)) lines++;
      else return result({ path, line: lineNumber });
      last = position;
      const expiry = expiryOf(line);
      if (expiry !== undefined && expiry.number < (unchecked?.number ?? 0)) expired = expiry;
    }
  }
  if (expired !== undefined && unchecked?.number === expired.number + 1) {
    if (!isValidSuccessor(unchecked.text, expired))
      return { ...result({ path: unchecked.path, line: 1 }), last: expired };
    unchecked = undefined;
    lines++;
  }
  return result();
}

/** @throws Error if the file cannot be read. `readline` would leave that error unhandled, which ends the process. */
async function* linesOf(path: string): AsyncGenerator<string> {
  const file = createReadStream(path);
  const input = path.endsWith('.gz') ? pipeline(file, createGunzip(), () => undefined) : file;
  let rest = '';
  try {
    for await (const text of input.setEncoding('utf8')) {
      const lines = `${rest}${text}`.split(/\r?\n/);
      rest = lines.pop()!;
      yield* lines;
      if (rest.length > MAX_LINE_LENGTH) throw new Error('it has a line that is too long for an audit log');
    }
  } catch (cause) {
    throw new Error(`cannot read ${path}: ${(cause as Error).message}`, { cause });
  } finally {
    // On Windows, an open file can keep its directory from being removed.
    if (!file.closed) await new Promise<void>((resolve) => file.destroy().once('close', resolve));
  }
  if (rest !== '') yield rest;
}
