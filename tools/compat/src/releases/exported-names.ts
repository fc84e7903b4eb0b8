import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import ts from 'typescript';

interface Manifest {
  readonly name: string;
  readonly private?: boolean;
  readonly bin?: Readonly<Record<string, string>>;
  readonly exports?: Readonly<Record<string, { readonly types?: string }>>;
}

/**
 * Every name that programs can use from the built packages: executables, exports, and the members of exported types.
 */
export function exportedNames(root: string): readonly string[] {
  const names = new Set<string>();
  /** The module that a program imports, by the file of its declarations. */
  const modules = new Map<string, string>();
  for (const folder of [...readdirSync(join(root, 'packages')).map((name) => `packages/${name}`), 'apps/server']) {
    const file = join(root, folder, 'package.json');
    if (!existsSync(file)) continue;
    const manifest = JSON.parse(readFileSync(file, 'utf8')) as Manifest;
    if (manifest.private) continue;
    for (const program of Object.keys(manifest.bin ?? {})) names.add(`${manifest.name}: program ${program}`);
    for (const [entry, { types }] of Object.entries(manifest.exports ?? {})) {
      if (types !== undefined) modules.set(join(root, folder, types), posix.join(manifest.name, entry));
    }
  }
  // One compiler program for all packages, since they share most of their declarations.
  const program = ts.createProgram([...modules.keys()], {
    module: ts.ModuleKind.NodeNext,
    moduleResolution: ts.ModuleResolutionKind.NodeNext,
    target: ts.ScriptTarget.ESNext,
    skipLibCheck: true,
    types: [],
  });
  const checker = program.getTypeChecker();
  for (const [declarations, module] of modules) {
    const symbol = checker.getSymbolAtLocation(program.getSourceFile(declarations)!);
    if (symbol === undefined) throw new Error(`${declarations} exports nothing`);
    for (const name of namesOf(symbol, checker)) names.add(`${module}: ${name}`);
  }
  return [...names].sort();
}

function namesOf(module: ts.Symbol, checker: ts.TypeChecker): string[] {
  return checker.getExportsOfModule(module).flatMap((symbol) => {
    const meant = symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
    const hasType = (meant.flags & (ts.SymbolFlags.Class | ts.SymbolFlags.Interface)) !== 0;
    // With inherited members, which programs use all the same.
    const properties = hasType ? checker.getDeclaredTypeOfSymbol(meant).getProperties() : [];
    const all = new Set([...(meant.members?.values() ?? []), ...properties]);
    const members = [...all].filter(isForUsers).map(({ name }) => `${symbol.name}#${name}`);
    const statics = meant.flags & ts.SymbolFlags.Class ? [...(meant.exports?.values() ?? [])] : [];
    return [symbol.name, ...members, ...statics.filter(isForUsers).map(({ name }) => `${symbol.name}.${name}`)];
  });
}

function isForUsers({ name, flags, declarations = [] }: ts.Symbol): boolean {
  const kinds = ts.SymbolFlags.Method | ts.SymbolFlags.Property | ts.SymbolFlags.Accessor;
  const isPrivate = declarations.some((each) => ts.getCombinedModifierFlags(each) & ts.ModifierFlags.Private);
  // Those of Error, for example, are not ours.
  const isOurs = declarations.some((each) => !each.getSourceFile().hasNoDefaultLib);
  return (flags & kinds) !== 0 && isOurs && !isPrivate && !/^(__|#)/.test(name) && name !== 'prototype';
}
