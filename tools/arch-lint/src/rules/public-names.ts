import { posix } from 'node:path';
import ts from 'typescript';
import type { Finding } from '../finding.js';
import { APPS, PACKAGES } from '../package-rules.js';
import { locate, type Repository } from '../repository.js';
import type { Source } from '../source.js';

const RULE = 'public names';
const USER_PAGE = /^(?!.*(internals|decisions))((docs|examples)\/|(apps|packages)\/[^/]+\/(README\.md|docs\/))/;

/**
 * A published entry point exports only what a user page shows, what another library imports at run time, and types.
 * Any name that a source uses as a type passes, so the rule finds functions and constants, but not every spare type.
 */
export function publicNames(repository: Repository): Finding[] {
  const findings: Finding[] = [];
  const code = repository.files
    .filter((file) => USER_PAGE.test(file))
    .flatMap((file) => (/\.(md|m?[jt]s)$/.test(file) ? codeOf(file, repository.text(file)) : []));
  const needed = new Set(code.join(' ').match(/\w+/g));
  const sources = repository.sources.filter(({ path }) => /^(apps|packages)\/[^/]+\/src\/(?!.*\.test\.)/.test(path));
  for (const { path, tree, imports } of sources) {
    addTypes(tree, needed);
    if (!isLibrary(path, repository)) continue;
    for (const { specifier, line, names = [] } of imports.filter((each) => each.specifier.startsWith('@kontiki/'))) {
      for (const name of names) needed.add(name);
      if (!specifier.endsWith('/internal')) continue;
      const problem = `${specifier} is not published, and this package does not bundle it`;
      findings.push({ file: path, line, rule: RULE, problem, remedy: 'Export the name from a published entry point' });
    }
  }
  for (const source of sources.filter(({ path }) => isPublishedEntryPoint(path, repository))) {
    for (const names of exportsOf(source).filter((each) => !each.some((name) => needed.has(name)))) {
      const remedy = 'Export it from src/internal.ts or not at all, unless users need it: then document it';
      findings.push({ file: source.path, rule: RULE, problem: `no user page shows ${names.at(-1)}`, remedy });
    }
  }
  return findings;
}

function codeOf(file: string, text: string): readonly string[] {
  return file.endsWith('.md') ? (text.match(/```.*?```|`[^`\n]+`/gs) ?? []) : [text];
}

function addTypes(node: ts.Node, names: Set<string>): void {
  if (ts.isTypeReferenceNode(node) || ts.isTypeQueryNode(node) || ts.isExpressionWithTypeArguments(node)) {
    for (const name of node.getText().match(/\w+/g) ?? []) names.add(name);
  } else ts.forEachChild(node, (child) => addTypes(child, names));
}

/** Whether a file belongs to a published package that loads our other packages from their installations. */
function isLibrary(path: string, { manifests }: Repository): boolean {
  const { folder } = locate(path);
  const rules = (folder.startsWith('apps/') ? APPS : PACKAGES)[posix.basename(folder)];
  return manifests.get(folder)?.private !== true && rules?.bundled !== true;
}

function isPublishedEntryPoint(path: string, { manifests }: Repository): boolean {
  const { folder, rest } = locate(path);
  const entries = Object.values(manifests.get(folder)?.exports ?? {});
  return entries.some((entry) => entry['@kontiki/source'] === `./${rest}` && entry.types !== undefined);
}

/** For each export its names: both of `a as b`. */
function exportsOf({ tree }: Source): string[][] {
  return tree.statements.flatMap((statement) => {
    const clause = ts.isExportDeclaration(statement) ? statement.exportClause : undefined;
    if (clause !== undefined && ts.isNamedExports(clause))
      return clause.elements.map(({ name, propertyName = name }) => [propertyName.text, name.text]);
    const declared = /^export (?:async )?\w+ (\w+)/.exec(statement.getText());
    return declared === null ? [] : [declared.slice(1)];
  });
}
