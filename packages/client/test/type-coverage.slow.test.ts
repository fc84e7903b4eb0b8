import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import ts from 'typescript';
import { expect, it } from 'vitest';
import { readDoors } from './support/surface.js';

const home = fileURLToPath(new URL('..', import.meta.url));
const promises = readdirSync(join(home, 'test'), { recursive: true, encoding: 'utf8' })
  .filter((path) => path.endsWith('.test-d.ts'))
  .map((path) => join(home, 'test', path));

const { program, doors } = readDoors(promises);
const checker = program.getTypeChecker();

/** Identifies a symbol regardless of its name and type arguments. */
type Identity = ts.Declaration;

const original = (symbol: ts.Symbol): ts.Symbol =>
  symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
const isInternal = (symbol: ts.Symbol): boolean =>
  symbol.getJsDocTags(checker).some(({ name }) => name === 'internal') || /^(#|__)/.test(symbol.name);
const isOurs = ({ declarations = [] }: ts.Symbol): boolean =>
  declarations.some((declaration) => !declaration.getSourceFile().fileName.includes('/node_modules/'));

/** All exported names and their members. */
function promised(): Map<Identity, string> {
  const found = new Map<Identity, string>();
  for (const { door, file } of doors) {
    const module = checker.getSymbolAtLocation(program.getSourceFile(file)!)!;
    for (const exported of checker.getExportsOfModule(module)) {
      const symbol = original(exported);
      found.set(symbol.declarations![0]!, `${door} ${exported.name}`);
      if (!(symbol.flags & (ts.SymbolFlags.Class | ts.SymbolFlags.Interface | ts.SymbolFlags.TypeAlias))) continue;
      const type = checker.getDeclaredTypeOfSymbol(symbol);
      for (const part of type.isUnion() ? type.types : [type]) {
        if (!(part.flags & ts.TypeFlags.StructuredType)) continue;
        for (const member of part.getProperties()) {
          if (!isOurs(member) || isInternal(member)) continue;
          found.set(member.declarations![0]!, `${door} ${exported.name}.${member.name}`);
        }
      }
    }
  }
  return found;
}

/** All names in the type tests except imports. */
function kept(): Set<Identity> {
  const found = new Set<Identity>();
  const add = (symbol: ts.Symbol | undefined): void => {
    for (const declaration of symbol === undefined ? [] : (original(symbol).declarations ?? [])) found.add(declaration);
  };
  const visit = (node: ts.Node): void => {
    if (ts.isImportDeclaration(node)) return;
    if (ts.isIdentifier(node) || ts.isStringLiteral(node)) {
      add(checker.getSymbolAtLocation(node));
      const { parent } = node;
      // A property name in a literal refers to the option; in a destructuring pattern or an implementing class, to the
      // member of the interface.
      if (ts.isObjectLiteralElementLike(parent) && parent.name === node) {
        const wanted = checker.getContextualType(parent.parent as ts.ObjectLiteralExpression);
        for (const part of wanted?.isUnion() ? wanted.types : [wanted]) add(part?.getProperty(node.text));
      }
      if (ts.isClassElement(parent) && parent.name === node) {
        const ports = (parent.parent as ts.ClassLikeDeclaration).heritageClauses?.flatMap(({ types }) => types) ?? [];
        for (const port of ports) add(checker.getTypeAtLocation(port).getProperty(node.text));
      }
      if (ts.isBindingElement(parent) && (parent.propertyName ?? parent.name) === node) {
        add(checker.getTypeAtLocation(parent.parent).getProperty(node.text));
      }
    }
    ts.forEachChild(node, visit);
  };
  for (const file of promises) visit(program.getSourceFile(file)!);
  return found;
}

it('every public name appears in a type test', () => {
  const all = promised();
  expect(all.size).toBeGreaterThan(200);
  const tested = kept();
  const missing = [...all].filter(([declaration]) => !tested.has(declaration)).map(([, name]) => name);
  expect(missing).toEqual([]);
});
