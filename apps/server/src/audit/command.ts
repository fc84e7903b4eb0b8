import { describeFile } from './file-list.js';
import { type Verified, verify } from './verify.js';

const USAGE =
  'usage: kontikid audit verify [--after=HASH] FILE...   (the files of one log; HASH is the last one before them)';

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
    verified = await verify(await inOrder(paths), afterHash);
  } catch (error) {
    print((error as Error).message);
    return 1;
  }
  const { lines, first, unchecked, expired, last, broken } = verified;
  if (broken !== undefined) {
    print(`${broken.path}:${broken.line} does not follow on line ${last.number}: a line was changed, added or removed`);
    const next = broken.line === 1 ? await describeFile(broken.path).catch(() => undefined) : undefined;
    if (next !== undefined && next.first.number > last.number + 1) {
      print(
        `lines ${last.number + 1} to ${next.first.number - 1} are MISSING before that file: add their files. ` +
          'Those that the member has rotated have a time in their names',
      );
    }
    return 1;
  }
  if (lines > 0) print(`lines ${first} to ${last.number} are unchanged; the last hash is ${last.hash}`);
  if (expired !== undefined) print(`lines up to ${expired} have expired, as the log records`);
  if (expired !== undefined && unchecked !== undefined) {
    const remedy = 'add their files, or the last hash of those as --after=HASH';
    print(`lines ${expired + 1} to ${unchecked - 1} are MISSING, and have not expired: ${remedy}`);
    return 1;
  }
  if (unchecked !== undefined) {
    print(`line ${unchecked} was NOT checked: add the file before it, or the last hash of that file as --after=HASH`);
    return lines > 0 ? 0 : 1;
  }
  if (lines === 0) print('no lines');
  return 0;
}

/** A shell lists logrotate's files newest first. Pipes and files without audit lines keep their places. */
async function inOrder(paths: readonly string[]): Promise<readonly string[]> {
  const numbers = new Map<string, number>();
  for (const path of paths) {
    // The verification reports a file that cannot be read.
    const file = await describeFile(path).catch(() => undefined);
    if (file !== undefined) numbers.set(path, file.first.number);
  }
  const sorted = paths.filter((path) => numbers.has(path)).sort((a, b) => numbers.get(a)! - numbers.get(b)!);
  return paths.map((path) => (numbers.has(path) ? sorted.shift()! : path));
}
