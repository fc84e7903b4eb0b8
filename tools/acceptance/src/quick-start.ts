import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { repositoryRoot } from '@kontiki-tools/harness';

/** The first example of a package's README. */
export interface QuickStart {
  /** The package's folder below `packages`, or `server`. */
  readonly name: string;
  /** The packages that the command above it installs. */
  readonly installs: readonly string[];
  readonly code: string;
  /** What the code prints. */
  readonly output: string;
}

const EXAMPLE =
  /```sh\nnpm install (?<packages>.+)\n```\n\n(?:[^`\n]+\n\n)?```ts\n(?<code>[\s\S]*?)```\n\n```text\n(?<output>[\s\S]*?)```\n/;
const AT_THE_BEGINNING = new RegExp(`^# \\S+\\n\\n(?:(?:[^\\n]+\\n)+\\n){1,2}${EXAMPLE.source}`);

/** @throws Error if the README does not begin with a sentence, an install command, an example and its output */
export function readQuickStart(name: string): QuickStart {
  return parseQuickStart(name, join(repositoryRoot, name === 'server' ? 'apps' : 'packages', name, 'README.md'));
}

/** Like {@link readQuickStart}, for a README at any path. */
export function parseQuickStart(name: string, path: string): QuickStart {
  // The server's begins with its commands.
  const pattern = name === 'server' ? EXAMPLE : AT_THE_BEGINNING;
  const found = pattern.exec(readFileSync(path, 'utf8'))?.groups;
  if (found === undefined) {
    throw new Error(`${path} does not begin with a sentence, "npm install …", an example and its output`);
  }
  const installs = found['packages']!.split(' ')
    .filter((word) => !word.startsWith('-'))
    .flatMap(packagesOf);
  return { name, installs, code: found['code']!, output: found['output']! };
}

/** The packages that an argument of `npm install` names. In the repository, it is a pattern for their tarballs. */
function packagesOf(argument: string): readonly string[] {
  if (!argument.endsWith('.tgz')) return [argument];
  const libraries = /\/kontiki-\{?([a-z,]+)/.exec(argument)?.[1];
  return libraries?.split(',').map((library) => `@kontiki/${library}`) ?? ['kontiki'];
}

/** The further examples of a package's README. Each must be a whole ES module. */
export function readTasks(name: string): readonly Pick<QuickStart, 'name' | 'code' | 'output'>[] {
  const readme = readFileSync(join(repositoryRoot, 'packages', name, 'README.md'), 'utf8');
  return [...readme.matchAll(/```[jt]s\n([\s\S]*?)```\n(?:\n```text\n([\s\S]*?)```)?/g)]
    .map(([, code, output = ''], n) => ({ name: `${name}-${n}`, code: code!, output }))
    .slice(1);
}
