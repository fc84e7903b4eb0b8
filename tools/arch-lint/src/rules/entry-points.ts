import { posix } from 'node:path';
import ts from 'typescript';
import type { Finding } from '../finding.js';
import type { EntryPoint, Manifest, Repository } from '../repository.js';
import { lineOf, type Source } from '../source.js';

const RULE = 'entry points';

/**
 * Entry points must export each symbol by name, without `export *` (`export * as` is allowed). Every entry point in a manifest must
 * have a source that exists and is built. Other packages may be imported by their entry points only.
 */
export function entryPoints(repository: Repository): Finding[] {
  const findings: Finding[] = [];
  for (const [folder, manifest] of repository.manifests) findings.push(...exportsOf(folder, manifest, repository));
  const owners = new Map(
    [...repository.manifests].flatMap(([folder, manifest]) =>
      Object.values(manifest.exports ?? {}).map((entry) => [posix.join(folder, sourceOf(entry)), manifest] as const),
    ),
  );
  for (const source of repository.sources) {
    const owner = owners.get(source.path);
    if (owner !== undefined) findings.push(...checkEntryPoint(source, owner));
    findings.push(...deepImports(source, repository));
  }
  return findings;
}

function exportsOf(folder: string, manifest: Manifest, repository: Repository): Finding[] {
  const findings: Finding[] = [];
  const file = `${folder}/package.json`;
  const built = `${folder}/tsup.config.ts`;
  for (const [name, entry] of Object.entries(manifest.exports ?? {})) {
    const source = sourceOf(entry);
    const fail = (problem: string, remedy: string): void => {
      findings.push({ file, rule: RULE, problem: `the entry point "${name}" ${problem}`, remedy });
    };
    if (source === '') {
      fail('has no "@kontiki/source"', 'Add its source as the first condition, as in the other packages');
      continue;
    }
    if (!repository.files.includes(posix.join(folder, source))) {
      fail(`refers to ${source}, which does not exist`, 'Write that file or remove the entry point');
    }
    // Tools run from their sources, and private packages are bundled from theirs. `./internal` is used in these ways only.
    if (manifest.private || name === './internal') continue;
    const expected = JSON.stringify(conditionsOf(source));
    if (JSON.stringify(entry) !== expected) {
      fail(`does not refer to the build output of ${source}`, `It must be ${expected}`);
    }
    if (repository.files.includes(built) && !repository.text(built).includes(`'${source.slice(2)}'`)) {
      fail(`refers to ${source}, which ${built} does not build`, 'Add it to the entries there');
    }
  }
  return findings;
}

function checkEntryPoint({ path, tree }: Source, owner: Manifest): Finding[] {
  const findings: Finding[] = [];
  for (const statement of tree.statements) {
    if (ts.isExportDeclaration(statement) && statement.exportClause === undefined) {
      const line = lineOf(tree, statement);
      const remedy = 'Export each symbol by name';
      findings.push({ file: path, line, rule: RULE, problem: 'an entry point contains "export *"', remedy });
    }
  }
  if (!owner.private && !tree.text.includes('@packageDocumentation')) {
    const remedy = 'Add a comment with a description of the package and that tag';
    findings.push({ file: path, rule: RULE, problem: 'an entry point has no @packageDocumentation', remedy });
  }
  return findings;
}

/** Imports of other files of a package than its entry points. */
function deepImports({ path, imports }: Source, repository: Repository): Finding[] {
  const findings: Finding[] = [];
  for (const { specifier, line } of imports) {
    const at = { file: path, line, rule: RULE };
    for (const [other, manifest] of repository.manifests) {
      if (specifier !== manifest.name && !specifier.startsWith(`${manifest.name}/`)) continue;
      const name = `.${specifier.slice(manifest.name.length)}`;
      if (manifest.exports?.[name] !== undefined) continue;
      const exportedNames = Object.keys(manifest.exports ?? {}).map((each) => manifest.name + each.slice(1));
      const remedy =
        exportedNames.length > 0 ? `Its entry points are ${exportedNames.join(', ')}` : 'It has no entry points';
      findings.push({ ...at, problem: `${specifier} is not an entry point of ${other}`, remedy });
    }
  }
  return findings;
}

function sourceOf(entry: EntryPoint | string): string {
  return typeof entry === 'string' ? entry : (entry['@kontiki/source'] ?? '');
}

/** The conditions of an entry point, in their order. `tools/build/src/entry-points.mjs` makes the files for CommonJS. */
function conditionsOf(source: string): EntryPoint {
  const files = (folder: string): { types: string; default: string } => {
    const stem = source.replace(/^\.\/src\//, folder).replace(/\.ts$/, '');
    return { types: `${stem}.d.ts`, default: `${stem}.js` };
  };
  return { '@kontiki/source': source, require: files('./dist/commonjs/'), ...files('./dist/') };
}
