import { posix } from 'node:path';
import type { Finding } from '../finding.js';
import { locate, type Repository } from '../repository.js';
import { parse } from '../source.js';

/** A relative import must not lead into another workspace package: pnpm and turbo see only dependencies by name. */
export function relativeImports(repository: Repository): Finding[] {
  const scripts = repository.files
    .filter((path) => /\.[cm]?js$/.test(path) && repository.manifests.has(locate(path).folder))
    .map((path) => parse(path, repository.text(path)));
  return [...repository.sources, ...scripts].flatMap(({ path, imports }) =>
    imports.flatMap(({ specifier, line }) => {
      if (!specifier.startsWith('.')) return [];
      const { folder } = locate(posix.join(posix.dirname(path), specifier));
      const other = repository.manifests.get(folder);
      if (other === undefined || folder === locate(path).folder) return [];
      const remedy = `Import ${other.name}, and export missing symbols there`;
      return [{ file: path, line, rule: 'relative imports', problem: `${specifier} is a file of ${folder}`, remedy }];
    }),
  );
}
