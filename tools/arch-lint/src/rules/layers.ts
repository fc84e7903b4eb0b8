import type { Finding } from '../finding.js';
import { APPS, isIn, PACKAGES } from '../package-rules.js';
import { locate, type Repository } from '../repository.js';
import { sourceImports } from './cycles.js';

const RULE = 'layers';

/** In a package with layers, every file belongs to one, and imports only from its own folder and from lower layers. */
export function layers(repository: Repository): Finding[] {
  const findings: Finding[] = [];
  for (const [file, imports] of sourceImports(repository)) {
    const own = placeOf(file);
    if (own === undefined) continue;
    if (own.layer < 0) {
      const remedy = 'Move it into a layer, or add one in tools/arch-lint/src/package-rules.ts and ARCHITECTURE.md';
      findings.push({ file, rule: RULE, problem: `${own.name} belongs to no layer`, remedy });
      continue;
    }
    for (const { to, line } of imports) {
      const other = placeOf(to);
      if (other === undefined || other.name === own.name || other.layer < own.layer) continue;
      const remedy = 'Declare the interface that is needed where it is used, and pass the object in from above';
      findings.push({ file, line, rule: RULE, problem: `${other.name} is not below ${own.name}`, remedy });
    }
  }
  return findings;
}

/** The entry of `src` that holds a file, and the number of its layer or -1; undefined if its package has no layers. */
function placeOf(path: string): { readonly name: string; readonly layer: number } | undefined {
  const { folder, rest } = locate(path);
  const [kind, packageName] = folder.split('/') as [string, string];
  const all = (kind === 'apps' ? APPS : PACKAGES)[packageName]?.layers;
  const name = /^src\/([^/]+\/?)/.exec(rest)?.[1];
  if (all === undefined || name === undefined) return undefined;
  return { name, layer: all.findIndex((layer) => isIn(name, layer)) };
}
