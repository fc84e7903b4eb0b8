import { isBuiltin } from 'node:module';
import ts from 'typescript';
import type { Finding } from '../finding.js';
import { APPS, isIn, PACKAGES } from '../package-rules.js';
import { locate, type Repository } from '../repository.js';
import { isTest, lineOf, type Source } from '../source.js';
import { sourceImports } from './cycles.js';

const RULE = 'only drivers and adapters perform I/O';

/** Globals for I/O, clocks and randomness, with the alternative for each. */
const GLOBALS: Readonly<Record<string, string>> = {
  Date: 'Take `now` as an argument, or a Clock',
  performance: 'Take `nowMs` as an argument, or a Clock',
  setTimeout: 'Count ticks, or take a Clock in a driver',
  setInterval: 'Count ticks, or take a Clock in a driver',
  setImmediate: 'Count ticks, or take a Clock in a driver',
  crypto: 'Take a Random',
  process: 'Take the values you need as arguments',
  console: 'Take a Logger',
  fetch: 'Declare a port and implement it in an adapter',
};

/** Members of other globals. */
const MEMBERS: Readonly<Record<string, string>> = {
  'Math.random': 'Take a Random',
  'AbortSignal.timeout': 'Take a Clock and abort a controller of your own',
};

/** What needs no I/O in the modules of Node, and in our adapters for it. */
const PURE: Readonly<Record<string, readonly string[]>> = {
  'node:buffer': ['isUtf8'],
  'node:net': ['isIP', 'isIPv4', 'isIPv6'],
  'node:crypto': ['createHash', 'X509Certificate'],
  'node:path': ['posix'],
  'node:url': ['domainToASCII'],
  'node:util': ['isDeepStrictEqual'],
  '@kontiki/auth/node': ['SimpleTokens', 'JwtTokens', 'JwtAlgorithm', 'JWT_ALGORITHMS'],
};
const ADAPTERS = /^@kontiki\/\w+\/node$/;

/** Time, randomness, files, sockets and the process must be accessed through ports, except in the files of `ioAllowed`. */
export function ioBoundaries(repository: Repository): Finding[] {
  const isListed = (path: string, list: 'ioAllowed' | 'pure'): boolean | undefined => {
    const { folder, rest } = locate(path);
    const [kind, name] = folder.split('/') as [string, string];
    const rules = kind === 'packages' ? PACKAGES[name] : kind === 'apps' ? APPS[name] : undefined;
    if (rules === undefined || !rest.startsWith('src/') || isTest(rest)) return undefined;
    return isIn(rest.slice('src/'.length), rules[list] ?? []);
  };
  const imports = sourceImports(repository);
  const pure = new Set(repository.sources.map(({ path }) => path).filter((path) => isListed(path, 'pure')));
  // The loop also visits the files that it adds.
  for (const path of pure) for (const { to } of imports.get(path) ?? []) pure.add(to);
  return repository.sources
    .filter(({ path }) => pure.has(path) || isListed(path, 'ioAllowed') === false)
    .flatMap((source) => [...modules(source), ...globals(source)]);
}

function modules({ path, imports }: Source): Finding[] {
  return imports
    .filter(({ specifier }) => isBuiltin(specifier) || ADAPTERS.test(specifier))
    .filter(({ specifier, names }) => !names?.every((name) => PURE[specifier]?.includes(name)))
    .map(({ specifier, line }) => {
      const remedy = 'Declare a port and implement it in a file under adapters/, or in one of `ioAllowed`';
      return { file: path, line, rule: RULE, problem: `${specifier} is imported in a core`, remedy };
    });
}

function globals({ path, tree }: Source): Finding[] {
  const findings: Finding[] = [];
  const scopes = declarations(tree);
  const add = (node: ts.Node, name: string, remedy: string): void => {
    findings.push({ file: path, line: lineOf(tree, node), rule: RULE, problem: `${name} is used in a core`, remedy });
  };
  const visit = (node: ts.Node): void => {
    // Types do not exist at run time.
    if (ts.isTypeNode(node) && !ts.isExpressionWithTypeArguments(node)) return;
    if (ts.isPropertyAccessExpression(node) || ts.isElementAccessExpression(node)) {
      const object = node.expression;
      const member = ts.isPropertyAccessExpression(node) ? node.name : node.argumentExpression;
      const name = ts.isIdentifier(member) || ts.isStringLiteralLike(member) ? member.text : '';
      if (ts.isIdentifier(object) && isFree(object, scopes)) {
        const whole = `${object.text}.${name}`;
        if (Object.hasOwn(MEMBERS, whole)) add(node, whole, MEMBERS[whole]!);
        if (object.text === 'globalThis' && Object.hasOwn(GLOBALS, name)) add(node, whole, GLOBALS[name]!);
      }
    }
    if (ts.isIdentifier(node) && Object.hasOwn(GLOBALS, node.text) && isReference(node) && isFree(node, scopes)) {
      add(node, node.text, GLOBALS[node.text]!);
    }
    ts.forEachChild(node, visit);
  };
  visit(tree);
  return findings;
}

/** All names declared in the file, with the scopes of their declarations. */
function declarations(tree: ts.SourceFile): ReadonlyMap<string, ReadonlySet<ts.Node>> {
  const scopes = new Map<string, Set<ts.Node>>();
  const visit = (node: ts.Node): void => {
    const name = (node as Partial<ts.NamedDeclaration>).name;
    if (isDeclaration(node) && name !== undefined && ts.isIdentifier(name)) {
      let scope = node.parent;
      while (!ts.isSourceFile(scope) && !ts.isBlock(scope) && !ts.isFunctionLike(scope) && !isLoop(scope))
        scope = scope.parent;
      scopes.set(name.text, (scopes.get(name.text) ?? new Set()).add(scope));
    }
    ts.forEachChild(node, visit);
  };
  visit(tree);
  return scopes;
}

function isDeclaration(node: ts.Node): boolean {
  return (
    ts.isVariableDeclaration(node) ||
    ts.isParameter(node) ||
    ts.isBindingElement(node) ||
    ts.isFunctionDeclaration(node) ||
    ts.isClassDeclaration(node) ||
    ts.isImportSpecifier(node) ||
    ts.isImportClause(node) ||
    ts.isNamespaceImport(node)
  );
}

function isLoop(node: ts.Node): boolean {
  return ts.isForStatement(node) || ts.isForOfStatement(node) || ts.isForInStatement(node);
}

/** Whether the name refers to a global here, and not to a declaration of the file. */
function isFree(identifier: ts.Identifier, scopes: ReadonlyMap<string, ReadonlySet<ts.Node>>): boolean {
  const declaredIn = scopes.get(identifier.text);
  for (let node: ts.Node | undefined = identifier; declaredIn && node; node = node.parent) {
    if (declaredIn.has(node)) return false;
  }
  return true;
}

/** Whether the identifier is a reference, not the name of a member or declaration. */
function isReference(node: ts.Identifier): boolean {
  const { parent } = node;
  // A Date of a given time does not read the clock.
  if (node.text === 'Date' && ts.isNewExpression(parent) && parent.expression === node && parent.arguments?.length)
    return false;
  if (ts.isBindingElement(parent)) return parent.initializer === node;
  if (ts.isExportSpecifier(parent) || ts.isImportSpecifier(parent)) return false;
  return (parent as Partial<ts.NamedDeclaration>).name !== node || ts.isShorthandPropertyAssignment(parent);
}
