import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import ts from 'typescript';

const HOME = fileURLToPath(new URL('../..', import.meta.url));
const ROOT = join(HOME, '../..');

/** A parameter or an option. */
export interface Argument {
  readonly name: string;
  readonly isOptional: boolean;
  /**
   * Possible results of `typeof`; `bytes`, `array` and `function` for such objects, `word` for a string literal type.
   */
  readonly kinds: ReadonlySet<string>;
  /** The options if it is an options object. */
  readonly options: readonly Argument[];
}

/** A public function by its name: `lock`, `Store.put`. */
export interface PublicFunction {
  readonly name: string;
  readonly parameters: readonly Argument[];
}

/** All published entry points of the package, and their program. */
export function readDoors(more: readonly string[] = []): {
  readonly program: ts.Program;
  readonly doors: readonly { readonly door: string; readonly file: string }[];
} {
  const { exports } = JSON.parse(readFileSync(join(HOME, 'package.json'), 'utf8')) as {
    readonly exports: Readonly<Record<string, { readonly '@kontiki/source': string }>>;
  };
  const { './internal': _, ...published } = exports;
  const doors = Object.entries(published).map(([door, { '@kontiki/source': file }]) => ({
    door,
    file: join(HOME, file),
  }));
  const config = ts.readConfigFile(join(ROOT, 'tsconfig.json'), ts.sys.readFile).config;
  const { options } = ts.parseJsonConfigFileContent({ ...config, files: [] }, ts.sys, ROOT);
  return { program: ts.createProgram([...doors.map(({ file }) => file), ...more], options), doors };
}

const original = (checker: ts.TypeChecker, symbol: ts.Symbol): ts.Symbol =>
  symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
const isInternal = (checker: ts.TypeChecker, symbol: ts.Symbol): boolean =>
  symbol.getJsDocTags(checker).some(({ name }) => name === 'internal') || /^(#|__)/.test(symbol.name);
const isOurs = ({ declarations = [] }: ts.Symbol): boolean =>
  declarations.some((declaration) => declaration.getSourceFile().fileName.startsWith(join(HOME, 'src')));

/** All exported functions, and all methods of exported classes, with their arguments. */
export function publicFunctions(): readonly PublicFunction[] {
  const { program, doors } = readDoors();
  const checker = program.getTypeChecker();
  const surface = new Surface(checker);
  const found = new Map<ts.Declaration, PublicFunction>();
  const add = (name: string, symbol: ts.Symbol): void => {
    const declaration = symbol.valueDeclaration ?? symbol.declarations![0]!;
    const signatures = checker.getTypeOfSymbolAtLocation(symbol, declaration).getCallSignatures();
    const fewest = Math.min(...signatures.map((signature) => signature.parameters.length));
    const parameters = signatures
      .flatMap((signature) => surface.parametersOf(signature, declaration))
      .map((parameter) => ({ ...parameter, isOptional: parameter.isOptional || parameter.at >= fewest }));
    if (parameters.length > 0 && !found.has(declaration))
      found.set(declaration, { name, parameters: merged(parameters) });
  };
  for (const { door, file } of doors) {
    const module = checker.getSymbolAtLocation(program.getSourceFile(file)!)!;
    const prefix = door === './web' || door === './grpc-js' ? `${door.slice(2)} ` : '';
    for (const exported of checker.getExportsOfModule(module)) {
      const symbol = original(checker, exported);
      if (!isOurs(symbol)) continue;
      if (symbol.flags & ts.SymbolFlags.Function) add(`${prefix}${exported.name}`, symbol);
      if (!(symbol.flags & ts.SymbolFlags.Class) && exported.name !== 'Comparable') continue;
      for (const member of checker.getDeclaredTypeOfSymbol(symbol).getProperties()) {
        const owner = member.declarations?.[0]?.parent as ts.ClassDeclaration | undefined;
        if (isOurs(member) && !isInternal(checker, member))
          add(`${owner?.name?.text ?? exported.name}.${member.name}`, member);
      }
    }
  }
  return [...found.values()];
}

/** An overloaded function accepts the arguments of each overload. */
function merged(parameters: readonly (Argument & { readonly at: number })[]): readonly Argument[] {
  const byPosition: Argument[] = [];
  for (const { at, ...argument } of parameters) {
    const known = byPosition[at];
    byPosition[at] = known === undefined ? argument : either(known, argument);
  }
  return byPosition;
}

/** An argument of a union type. */
function either(a: Argument, b: Argument): Argument {
  const options = new Map(a.options.map((option) => [option.name, option]));
  for (const option of b.options) {
    const known = options.get(option.name);
    options.set(option.name, known === undefined ? option : either(known, option));
  }
  return {
    name: a.name,
    isOptional: a.isOptional || b.isOptional,
    kinds: new Set([...a.kinds, ...b.kinds]),
    options: [...options.values()],
  };
}

class Surface {
  readonly #checker: ts.TypeChecker;

  constructor(checker: ts.TypeChecker) {
    this.#checker = checker;
  }

  parametersOf(signature: ts.Signature, at: ts.Node): readonly (Argument & { readonly at: number })[] {
    const isRest = ({ valueDeclaration }: ts.Symbol): boolean =>
      valueDeclaration !== undefined &&
      ts.isParameter(valueDeclaration) &&
      valueDeclaration.dotDotDotToken !== undefined;
    const parameters = signature.parameters.filter((parameter) => !isRest(parameter));
    return parameters.map((parameter, index) => ({
      ...this.#argument(parameter, at, 0),
      at: index,
    }));
  }

  #argument(symbol: ts.Symbol, at: ts.Node, depth: number): Argument {
    const declaration = symbol.valueDeclaration as ts.ParameterDeclaration | ts.PropertySignature | undefined;
    const type = this.#checker.getTypeOfSymbolAtLocation(symbol, declaration ?? at);
    const kinds = new Set<string>();
    const options = new Map<string, Argument>();
    this.#read(type, kinds, options, at, depth);
    const isOptional =
      kinds.delete('undefined') ||
      (symbol.flags & ts.SymbolFlags.Optional) !== 0 ||
      (declaration !== undefined &&
        (declaration.questionToken !== undefined ||
          (ts.isParameter(declaration) && (declaration.initializer ?? declaration.dotDotDotToken) !== undefined)));
    return { name: symbol.name, isOptional, kinds, options: [...options.values()] };
  }

  #read(type: ts.Type, kinds: Set<string>, options: Map<string, Argument>, at: ts.Node, depth: number): void {
    const { flags } = type;
    if (type.isUnion()) {
      const parts = type.types.map((part) => {
        const own = new Map<string, Argument>();
        this.#read(part, kinds, own, at, depth);
        return own;
      });
      const objects = parts.filter(({ size }) => size > 0);
      for (const [name, option] of objects.flatMap((own) => [...own])) {
        const known = options.get(name) ?? option;
        // Optional unless all variants have it.
        options.set(name, {
          ...either(known, option),
          isOptional: !objects.every((own) => own.get(name)?.isOptional === false),
        });
      }
    } else if (flags & ts.TypeFlags.TypeParameter) {
      const constraint = this.#checker.getBaseConstraintOfType(type);
      if (constraint === undefined) kinds.add('any');
      else this.#read(constraint, kinds, options, at, depth);
    } else if (type.isIntersection() && type.types.some((part) => part.flags & ts.TypeFlags.BigIntLike)) {
      kinds.add('bigint');
    } else if (flags & ts.TypeFlags.Undefined) kinds.add('undefined');
    else if (flags & (ts.TypeFlags.StringLiteral | ts.TypeFlags.TemplateLiteral)) kinds.add('word');
    else if (flags & ts.TypeFlags.String) kinds.add('string');
    else if (flags & ts.TypeFlags.NumberLike) kinds.add('number');
    else if (flags & ts.TypeFlags.BooleanLike) kinds.add('boolean');
    else if (flags & ts.TypeFlags.BigIntLike) kinds.add('bigint');
    else if (!(flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection))) kinds.add('any');
    else if (this.#checker.isArrayLikeType(type)) kinds.add('array');
    else if (type.getCallSignatures().length > 0) kinds.add('function');
    else if (type.symbol?.name === 'Uint8Array') kinds.add('bytes');
    else this.#readObject(type, kinds, options, at, depth);
  }

  /** Options objects contain only data. Objects with methods are treated as one value. */
  #readObject(type: ts.Type, kinds: Set<string>, options: Map<string, Argument>, at: ts.Node, depth: number): void {
    const members = this.#checker.getPropertiesOfType(type);
    const isMade = members.some(({ flags }) => flags & (ts.SymbolFlags.Method | ts.SymbolFlags.Accessor));
    kinds.add(isMade ? 'instance' : 'object');
    if (isMade || depth > 1) return;
    for (const member of members) {
      if (isInternal(this.#checker, member) || !isOurs(member)) continue;
      const option = this.#argument(member, at, depth + 1);
      const known = options.get(member.name);
      options.set(member.name, known === undefined ? option : either(known, option));
    }
  }
}
