import { type Verified, verify } from './verify.js';

const USAGE =
  'usage: kontikid audit verify [--after=HASH] FILE...   (one log, its files in order; HASH is the last one before them)';

/** Runs `kontikid audit`. @returns the exit code */
export async function auditCommand(
  [verb, ...words]: readonly string[],
  print: (line: string) => void,
): Promise<number> {
  const afterHash = /^--after=([\w-]{43})$/.exec(words[0] ?? '')?.[1];
  const paths = afterHash === undefined ? words : words.slice(1);
  if (verb !== 'verify' || paths.length === 0 || paths.some((path) => /^--after(=|$)/.test(path))) {
    print(USAGE);
    return 2;
  }
  let verified: Verified;
  try {
    verified = await verify(paths, afterHash);
  } catch (error) {
    print((error as Error).message);
    return 1;
  }
  const { lines, first, unchecked, last, broken } = verified;
  if (broken !== undefined) {
    print(`${broken.path}:${broken.line} does not follow on line ${last.number}: a line was changed, added or removed`);
    return 1;
  }
  if (lines > 0) print(`lines ${first} to ${last.number} are unchanged; the last hash is ${last.hash}`);
  if (unchecked !== undefined) {
    print(`line ${unchecked} was NOT checked: add the file before it, or the last hash of that file as --after=HASH`);
    return lines > 0 ? 0 : 1;
  }
  if (lines === 0) print('no lines');
  return 0;
}
