import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { parseAllDocuments } from 'yaml';

/**
 * The dependencies of a package by name: a version, `link:` and the path of a package of this repository, or another
 * name and its version.
 */
type Wanted = Readonly<Record<string, string>>;

/** The used parts of `pnpm-lock.yaml`, version 9. */
export interface Lockfile {
  /** The packages of this repository, by folder. */
  readonly importers: Readonly<
    Record<
      string,
      Readonly<
        Partial<Record<'dependencies' | 'optionalDependencies', Readonly<Record<string, { readonly version: string }>>>>
      >
    >
  >;
  /** The external packages and their origin. */
  readonly packages: Readonly<
    Record<
      string,
      {
        readonly resolution: Readonly<Record<string, string>>;
        readonly peerDependencies?: Wanted;
        readonly peerDependenciesMeta?: Readonly<Record<string, { readonly optional?: boolean }>>;
      }
    >
  >;
  /** The dependencies of each external package, for each set of peer dependencies: `name@version(peer@version)`. */
  readonly snapshots: Readonly<
    Record<string, { readonly dependencies?: Wanted; readonly optionalDependencies?: Wanted }>
  >;
}

/** A runtime dependency. */
export interface Installed {
  /** Undefined for packages of this repository. */
  readonly lock: { readonly name: string; readonly version: string; readonly integrity: string } | undefined;
  /** The ids of its dependencies, by the name under which they are imported. */
  readonly needs: ReadonlyMap<string, string>;
}

export function readLockfile(root: string): Lockfile {
  // The first document locks pnpm itself.
  const documents = parseAllDocuments(readFileSync(join(root, 'pnpm-lock.yaml'), 'utf8'));
  return documents.at(-1)!.toJS() as Lockfile;
}

/**
 * Returns a package of this repository with all its runtime dependencies.
 *
 * @param folder  of the package, relative to the root
 * @returns by id: the folder of a package of this repository, or `name@version`
 */
export function runtimeTree(lockfile: Lockfile, folder: string): ReadonlyMap<string, Installed> {
  const tree = new Map<string, Installed>();
  const waiting = [folder];
  for (let id = waiting.pop(); id !== undefined; id = waiting.pop()) {
    if (tree.has(id)) continue;
    const installed = lockfile.importers[id] === undefined ? foreign(lockfile, id) : ours(lockfile, id);
    tree.set(id, installed);
    waiting.push(...installed.needs.values());
  }
  return tree;
}

function ours({ importers, snapshots }: Lockfile, folder: string): Installed {
  const { dependencies, optionalDependencies } = importers[folder]!;
  const needs = Object.entries({ ...dependencies, ...optionalDependencies }).map(([name, { version }]) => {
    const link = /^link:(.*)/.exec(version)?.[1];
    return [name, link === undefined ? idOf(snapshots, name, version) : posix.join(folder, link)] as const;
  });
  return { lock: undefined, needs: new Map(needs) };
}

function foreign({ packages, snapshots }: Lockfile, id: string): Installed {
  const [, key, name, version] = /^((@?[^@]+)@([^(]+))/.exec(id) ?? [];
  const { dependencies, optionalDependencies } = snapshots[id] ?? {};
  const integrity = packages[key ?? '']?.resolution['integrity'];
  if (integrity === undefined) throw new Error(`pnpm-lock.yaml does not say where ${id} comes from`);
  const needs = Object.entries({ ...dependencies, ...optionalDependencies });
  return {
    lock: { name: name!, version: version!, integrity },
    needs: new Map(needs.map(([wanted, at]) => [wanted, idOf(snapshots, wanted, at)])),
  };
}

/** A package may be installed under an alias. */
function idOf(snapshots: Lockfile['snapshots'], name: string, version: string): string {
  const id = `${name}@${version}`;
  return id in snapshots ? id : version;
}
