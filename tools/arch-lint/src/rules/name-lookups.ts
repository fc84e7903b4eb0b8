import ts from 'typescript';
import type { Finding } from '../finding.js';
import type { Repository } from '../repository.js';
import { isTest, lineOf } from '../source.js';

const RESOLVERS = /^packages\/std\/src\/adapters\/(system-resolver|srv-lookup)\.ts$/;
const NETWORK_MODULE = /'node:(net|tls|https?|http2)'/;
const CONNECTING = new Set(['connect', 'createConnection', 'request', 'get']);

/**
 * Only `systemResolver` may call `getaddrinfo`: lookups that bypass it can occupy all of Node's lookup threads.
 * A call that connects must name `lookup` or an `agent` in its arguments, or be for a Unix socket.
 */
export function nameLookups(repository: Repository): Finding[] {
  return repository.sources
    .filter(({ path }) => /^(apps|packages)\/[^/]+\/src\//.test(path) && !isTest(path) && !RESOLVERS.test(path))
    .flatMap(({ path, tree }) =>
      bypassesIn(tree).map((node) => ({
        file: path,
        line: lineOf(tree, node),
        rule: 'host names are resolved by systemResolver',
        problem: ts.isCallExpression(node) ? 'it connects without the option `lookup`' : 'it imports node:dns',
        remedy: 'Use systemResolver of @kontiki/std/node, and pass its `lookup` to each connection',
      })),
    );
}

function bypassesIn(tree: ts.SourceFile): ts.Node[] {
  const found: ts.Node[] = [];
  const connectors = new Set<string>();
  const visit = (node: ts.Node): void => {
    if (ts.isImportDeclaration(node) && /^import (?!type ).*'node:dns/s.test(node.getText())) found.push(node);
    else if (ts.isImportSpecifier(node) || ts.isBindingElement(node)) {
      const connects = CONNECTING.has((node.propertyName ?? node.name).getText());
      if (connects && NETWORK_MODULE.test(node.parent.parent.parent.getText())) connectors.add(node.name.getText());
    } else if (ts.isCallExpression(node) && connectors.has(calleeOf(node.expression))) {
      if (!node.arguments.some((each) => /\b(lookup|agent)\b|^\{ path \}$/.test(each.getText()))) found.push(node);
    }
    ts.forEachChild(node, visit);
  };
  visit(tree);
  return found;
}

/** For `(custom ?? connect)` returns `connect`. */
function calleeOf(node: ts.Expression): string {
  if (ts.isParenthesizedExpression(node)) return calleeOf(node.expression);
  if (ts.isBinaryExpression(node)) return calleeOf(node.right);
  return ts.isIdentifier(node) ? node.text : '';
}
