import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parse, type Source } from './source.js';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));

/** The files of an entry point by condition. */
export interface EntryPoint {
  readonly '@kontiki/source'?: string;
  readonly require?: { readonly types: string; readonly default: string };
  readonly types?: string;
  readonly default?: string;
}

/** The fields of a package.json that the rules use. */
export interface Manifest {
  readonly name: string;
  readonly private?: boolean;
  readonly exports?: Readonly<Record<string, EntryPoint>>;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly peerDependencies?: Readonly<Record<string, string>>;
  readonly peerDependenciesMeta?: Readonly<Record<string, { readonly optional?: boolean }>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
}

/** The input of the rules. Paths are relative to the root, with `/` between parts. */
export interface Repository {
  readonly files: readonly string[];
  readonly sources: readonly Source[];
  /** By the folder of the package: `packages/raft`. */
  readonly manifests: ReadonlyMap<string, Manifest>;
  /** The dependencies of `tools/build`, which tools and tests may use. */
  readonly shared: ReadonlySet<string>;
  text(path: string): string;
}

/** Reads all files that git tracks or would track, and parses the TypeScript sources. */
export function readRepository(): Repository {
  const listed = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], {
    cwd: ROOT,
    encoding: 'utf8',
  });
  const paths = [...new Set(listed.split('\0'))].filter((path) => path !== '' && existsSync(join(ROOT, path))).sort();
  return createRepository(paths, (path) => readFileSync(join(ROOT, path), 'utf8'));
}

/** A repository of strings, for tests of the rules. */
export function inMemoryRepository(files: Readonly<Record<string, string>>): Repository {
  return createRepository(Object.keys(files), (path) => files[path]!);
}

function createRepository(files: readonly string[], text: (path: string) => string): Repository {
  const sources = files
    .filter((path) => /^(packages|apps|tools|examples)\/.*\.(ts|tsx|mts)$/.test(path))
    .map((path) => parse(path, text(path)));
  const manifests = new Map(
    files
      .filter((path) => /^[^/]+\/[^/]+\/package\.json$/.test(path))
      .map((path) => [path.slice(0, -'/package.json'.length), JSON.parse(text(path)) as Manifest]),
  );
  const { dependencies, devDependencies } = manifests.get('tools/build') ?? {};
  const shared = new Set(Object.keys({ ...dependencies, ...devDependencies }));
  return { files, sources, manifests, shared, text };
}

/** Splits a path into the folder of its package (`packages/raft`) and the rest. */
export function locate(path: string): { readonly folder: string; readonly rest: string } {
  const [kind, name, ...rest] = path.split('/');
  return { folder: `${kind}/${name}`, rest: rest.join('/') };
}
