import ts from 'typescript';
import type { Finding } from '../finding.js';
import type { Repository } from '../repository.js';
import { isTest, lineOf } from '../source.js';

/** An ES import reads every export of a module of Node. Those of `node:http` load all of `fetch`, at each start. */
export function costlyImports(repository: Repository): Finding[] {
  return repository.sources
    .filter(({ path }) => /^(apps|packages)\/[^/]+\/src\//.test(path) && !isTest(path))
    .flatMap(({ path, tree }) =>
      tree.statements.filter(importsHttp).map((node) => ({
        file: path,
        line: lineOf(tree, node),
        rule: 'programs do not load fetch',
        problem: 'it imports node:http',
        remedy: "Use process.getBuiltinModule('node:http'), and `import type`",
      })),
    );
}

function importsHttp(node: ts.Node): boolean {
  return ts.isImportDeclaration(node) && /^import (?!type ).*'node:http'/s.test(node.getText());
}
