/* The checks of options for the packages that report wrong use with `AssertionError`. */
import { ArgumentChecker, type OptionTable } from './argument-checker.js';
import { AssertionError } from './assert.js';
import { CALLBACK, CLOCK, FILE_SYSTEM, type Kind, OBJECT, PATH, required } from './kinds.js';

type KindName = 'clock' | 'fileSystem' | 'path' | 'function' | 'object';

const KINDS: Readonly<Record<KindName, Kind>> = {
  clock: CLOCK,
  fileSystem: FILE_SYSTEM,
  path: PATH,
  function: CALLBACK,
  object: OBJECT,
};

const checker = new ArgumentChecker((message) => new AssertionError(message));

/**
 * Throws `AssertionError` with the remedy for an option that is not in the table, or not of its kind there.
 *
 * @param caller  the called function, for the message
 */
export function checkOptionNames(caller: string, options: unknown, table: OptionTable): void {
  checker.options(caller, options, table);
}

/** Throws `AssertionError` with the remedy if one of these options is missing or invalid. There may be others. */
export function checkOptions(caller: string, options: unknown, needed: Readonly<Record<string, KindName>>): void {
  const table = Object.entries(needed).map(([name, kind]) => [name, required(KINDS[kind])]);
  checker.properties(caller, options, Object.fromEntries(table));
}
