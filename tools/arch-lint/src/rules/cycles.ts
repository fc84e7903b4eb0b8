import { posix } from 'node:path';
import type { Finding } from '../finding.js';
import { locate, type Repository } from '../repository.js';

/** An import of a file of the repository. */
interface Edge {
  readonly file: string;
  readonly line: number;
  readonly to: string;
}

type Graph = ReadonlyMap<string, readonly Edge[]>;

/** Files of a package must not import each other in a cycle, type imports included. */
export function cycles(repository: Repository): Finding[] {
  return findCycles(importsOf(repository), 'Move the shared part into a separate file, or pass it as an argument');
}

/** The same for the folders of sources, at every depth. A file beside folders counts as one of them. */
export function folderCycles(repository: Repository): Finding[] {
  const graph = new Map<string, Edge[]>();
  for (const edge of [...sourceImports(repository).values()].flat()) {
    const [from, to] = [edge.file.split('/'), edge.to.split('/')];
    const depth = from.findIndex((name, i) => name !== to[i]) + 1;
    const folder = from.slice(0, depth).join('/');
    const edges = graph.get(folder) ?? [];
    const target = to.slice(0, depth).join('/');
    if (!edges.some((each) => each.to === target)) graph.set(folder, [...edges, { ...edge, to: target }]);
  }
  return findCycles(graph, 'Move the shared part into a folder below both, or pass it as an argument');
}

/** The imports of the files below `src`, without those of tests. */
export function sourceImports(repository: Repository): Graph {
  const isSource = (path: string): boolean => locate(path).rest.startsWith('src/') && !/\.test(-d)?\.tsx?$/.test(path);
  return new Map([...importsOf(repository)].filter(([path]) => isSource(path)));
}

function importsOf({ sources }: Repository): Graph {
  const known = new Set(sources.map(({ path }) => path));
  return new Map(
    sources.map(({ path, imports }) => [
      path,
      imports.flatMap(({ specifier, line }) => {
        const to = specifier.startsWith('.') ? resolve(path, specifier, known) : undefined;
        return to === undefined ? [] : [{ file: path, line, to }];
      }),
    ]),
  );
}

function findCycles(graph: Graph, remedy: string): Finding[] {
  const findings: Finding[] = [];
  const done = new Set<string>();
  const currentPath: string[] = [];
  // Depth-first search: an import of something on the current path closes a cycle.
  const visit = (path: string): void => {
    currentPath.push(path);
    for (const { file, line, to } of graph.get(path) ?? []) {
      const from = currentPath.indexOf(to);
      if (from >= 0) {
        const round = [...currentPath.slice(from), to].map((each) => locate(each).rest);
        const problem = `these import each other: ${round.join(' → ')}`;
        findings.push({ file, line, rule: 'no cycles', problem, remedy });
      } else if (!done.has(to)) visit(to);
    }
    currentPath.pop();
    done.add(path);
  };
  for (const path of graph.keys()) if (!done.has(path)) visit(path);
  return findings;
}

/** The source file of a relative import; undefined if there is none. */
function resolve(from: string, specifier: string, known: ReadonlySet<string>): string | undefined {
  const path = posix.join(posix.dirname(from), specifier);
  const stem = path.replace(/\.(js|mjs|ts|mts|tsx)$/, '');
  return [path, `${stem}.ts`, `${stem}.tsx`, `${stem}.mts`].find((candidate) => known.has(candidate));
}
