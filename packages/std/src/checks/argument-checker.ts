import { findMisspelt } from '../text/find-misspelt.js';
import { type Kind, OBJECT, secret } from './kinds.js';
import { describeType, describeValue, hasTag, isObject } from './value-types.js';

/** The options of a call, each with its kind. `true` accepts any value. */
export type OptionTable = Readonly<Record<string, Kind | true>>;

/** The table for all options of a type. The compiler reports one that is missing. */
export type OptionNames<Options> = { readonly [Name in keyof Options]-?: Kind | true };

/** A better remedy for an unknown option than the list of the known ones, if there is one. */
export type Remedy = (name: string, table: OptionTable) => string | undefined;

/** @returns a table of the options that have these defaults */
export function namesOf(defaults: object): Readonly<Record<string, true>> {
  return Object.fromEntries(Object.keys(defaults).map((name) => [name, true]));
}

/**
 * Checks at run time what the types say, and throws the error of one package. In all methods, `caller` is the called
 * function and `of` the name of a nested object. They are for the message, and may be empty. The options of a `caller`
 * may be absent if none of them is required.
 */
export class ArgumentChecker<Failure extends Error = Error> {
  readonly #toError: (message: string) => Failure;
  readonly #remedy: Remedy | undefined;

  constructor(toError: (message: string) => Failure, remedy?: Remedy) {
    this.#toError = toError;
    this.#remedy = remedy;
  }

  /** Throws an error with the name of the argument, the expected kind and the value. */
  value(name: string, value: unknown, kind: Kind): void {
    if (!kind.accepts(value)) throw this.invalid(name, value, kind);
  }

  /**
   * Throws for the first invalid or unknown option. An unknown one is an error, because the call would do something else
   * than its caller has asked for. One that is `undefined` asks for nothing.
   */
  options(caller: string, options: unknown, table: OptionTable, of = ''): void {
    // Before the known ones, because a required option is often missing only because it is misspelt.
    const problem = isObject(options) ? findUnknown(caller, options, table, of, this.#remedy) : undefined;
    if (problem !== undefined) throw this.#toError(problem);
    this.properties(caller, options, table, of);
  }

  /** Like {@link options} for an object that may have further properties. */
  properties(caller: string, options: unknown, table: OptionTable, of = ''): void {
    if (!isObject(options)) {
      if (caller === '') throw this.invalid(subjectOf(caller, of), options, OBJECT);
      const needed: string[] = [];
      for (const name in table) if (table[name] !== true && table[name]!.isRequired) needed.push(name);
      if (needed.length > 0) throw this.#toError(`${caller} needs an object with the options ${needed.join(', ')}`);
      if (options === undefined) return;
      throw this.#toError(notAnObject(caller, options, of));
    }
    for (const name in table) {
      const kind = table[name]!;
      if (kind === true) continue;
      const value = options[name];
      if (value === undefined ? kind.isRequired : !kind.accepts(value))
        throw this.invalid(subjectOf(caller, pathOf(of, name)), value, kind);
    }
  }

  /** @returns the error for a value that is not of its kind */
  invalid(name: string, value: unknown, kind: Kind): Failure {
    return this.#toError(mismatch(name, value, kind));
  }

  /** @returns the error for an option that a call does not have */
  unknown(name: string, remedy: string): Failure {
    return this.#toError(noSuchOption('', name, remedy));
  }
}

/**
 * Looks for an option that would be ignored. One whose value is `undefined` is allowed, and so are absent options.
 *
 * @param caller  the called function, for the message
 * @returns a message with the remedy, or `undefined` if all names are known
 */
export function findUnknownOption(caller: string, options: unknown, names: OptionTable): string | undefined {
  if (options === undefined) return undefined;
  return isObject(options) ? findUnknown(caller, options, names, '') : notAnObject(caller, options, '');
}

function findUnknown(
  caller: string,
  options: Readonly<Record<string, unknown>>,
  table: OptionTable,
  of: string,
  remedy?: Remedy,
): string | undefined {
  // These objects have no properties of their own, so they would pass as empty options.
  if (Symbol.toStringTag in options) {
    if (hasTag(options, 'AbortSignal'))
      return noSuchOption(caller, 'signal', 'pass it inside an object, as in { signal }');
    if (hasTag(options, 'Promise')) return `${subjectOf(caller, of)} is a promise: await it first`;
    if (hasTag(options, 'Map')) return `${subjectOf(caller, of)} is a Map: use Object.fromEntries`;
  }
  for (const name of Object.keys(options)) {
    if (Object.hasOwn(table, name) || options[name] === undefined) continue;
    return noSuchOption(caller, pathOf(of, name), remedy?.(name, table) ?? suggest(name, Object.keys(table)));
  }
  return undefined;
}

function suggest(name: string, known: readonly string[]): string {
  const meant = findMisspelt(name, known);
  return meant === undefined ? `the options are ${known.join(', ')}` : `did you mean "${meant}"?`;
}

function noSuchOption(caller: string, name: string, remedy: string): string {
  const option = describeValue(name);
  return caller === ''
    ? `there is no option ${option} here: ${remedy}`
    : `${caller} has no option ${option}: ${remedy}`;
}

/** The value may be a password that was passed in place of the options. */
function notAnObject(caller: string, options: unknown, of: string): string {
  return mismatch(subjectOf(caller, of), options, secret(OBJECT));
}

function mismatch(name: string, value: unknown, { description, isSecret, hint, element }: Kind): string {
  if (element !== undefined && Array.isArray(value)) {
    const at = value.findIndex((each) => !element.accepts(each));
    if (at >= 0) return mismatch(`element ${at} of ${name}`, value[at], element);
  }
  const message = `${name} must be ${description}, not ${isSecret ? describeType(value) : describeValue(value)}`;
  const remedy = hint?.(value) ?? (hasTag(value, 'Promise') ? 'Await it first' : undefined);
  return remedy === undefined ? message : `${message}. ${remedy}`;
}

function subjectOf(caller: string, of: string): string {
  return (caller === '' ? '' : `${caller}: `) + (of || 'options');
}

function pathOf(of: string, name: string): string {
  return of === '' ? name : `${of}.${name}`;
}
