import { FLAG, findMisspelt } from '@kontiki/std';
import type { AbstractDatabaseOptions } from 'abstract-level';
import type { RaftLevelOptions } from '../level/level-member.js';
import { OPTION_NAMES } from '../node/check-options.js';
import { checker, invalid, isRaftOption } from '../options.js';

/** The encodings default to those of the store. */
export interface ReplicatedLevelOptions<K, V>
  extends RaftLevelOptions<K, V>,
    Pick<AbstractDatabaseOptions<K, V>, 'keyEncoding' | 'valueEncoding'> {
  /**
   * With true, only one instance in the cluster is open, as with LevelDB's lock. On the others, `open` waits until they
   * take over. False is for a program that expects other writers. It must be the same on all members.
   */
  readonly exclusive: boolean;
}

const MEMBER_OPTIONS: readonly string[] = [...OPTION_NAMES, 'store', 'exclusive', 'localReads'];
/** A misspelling of a required option shows as its absence, and names that are close to `id` are common. */
const OPTIONAL: readonly string[] = [...MEMBER_OPTIONS, 'keyEncoding', 'valueEncoding'].filter(
  (name) => !['id', 'peers', 'directory', 'store'].includes(name),
);

/**
 * Separates the options of the member from those of other modules, which `AbstractLevel` passes to the hook `postopen`.
 *
 * @throws RaftError INVALID_OPTIONS for a misspelt option of the member, or if `exclusive` is not chosen
 */
export function splitOptions<K, V>(
  options: ReplicatedLevelOptions<K, V>,
): { readonly member: ReplicatedLevelOptions<K, V>; readonly others: object } {
  const given = Object.entries(options).filter(([, value]) => value !== undefined);
  const others = given.filter(([name]) => !MEMBER_OPTIONS.includes(name));
  for (const [name] of others) {
    const meant = isRaftOption(name) ? `raft.${name}` : findMisspelt(name, OPTIONAL);
    if (meant !== undefined && meant !== name) {
      throw invalid(`ReplicatedLevel has no option "${name}": did you mean "${meant}"?`);
    }
  }
  // Early versions of Level had this name, so a module may pass both.
  if (options.valueEncoding === undefined && others.some(([name]) => name === 'encoding')) {
    throw invalid('ReplicatedLevel has no option "encoding": did you mean "valueEncoding"?');
  }
  if (options.exclusive === undefined) {
    throw invalid(
      'choose exclusive: true for one active instance, as a program for LevelDB needs, or exclusive: false if yours expects other writers',
    );
  }
  checker.value('exclusive', options.exclusive, FLAG);
  const member = Object.fromEntries(given.filter(([name]) => MEMBER_OPTIONS.includes(name)));
  return { member: member as ReplicatedLevelOptions<K, V>, others: Object.fromEntries(others) };
}

const RANGE_OPTIONS: readonly string[] = ['gt', 'gte', 'lt', 'lte', 'limit', 'reverse'];
/** How other databases, and other calls of Level, select keys. */
const SELECTORS: readonly string[] = ['prefix', 'start', 'end', 'from', 'to', 'key', 'range', 'sublevel'];

const ENCODINGS: readonly string[] = ['keyEncoding', 'valueEncoding'];
const OPERATION_FIELDS: readonly string[] = ['sublevel', ...ENCODINGS];

/**
 * Refuses an option that is meant to select keys: without it, the call would read or delete all. Those of other modules
 * pass.
 *
 * @throws RaftError INVALID_OPTIONS
 */
export function checkRangeOptions(caller: 'clear' | 'iterator', options: object): void {
  for (const [name, value] of Object.entries(options)) {
    if (value === undefined || RANGE_OPTIONS.includes(name)) continue;
    if (SELECTORS.includes(name) || findMisspelt(name, RANGE_OPTIONS) !== undefined) {
      throw invalid(
        `${caller} has no option "${name}": select keys with ${RANGE_OPTIONS.join(', ')}, or call ${caller} on a sublevel`,
      );
    }
  }
  checkSpelling(caller, options);
}

/** `AbstractLevel` leaves `sublevel` set only if it is not of this database, and then omits its prefix. @throws RaftError */
export function checkOperation(operation: object): void {
  if ((operation as { readonly sublevel?: unknown }).sublevel) {
    throw invalid('the option "sublevel" is no sublevel of this instance: create it with sublevel() of this instance');
  }
  checkSpelling('an operation of a batch', operation, OPERATION_FIELDS);
}

/** A read would ignore `sublevel`. @throws RaftError */
export function checkReadOptions(caller: string, options: object): void {
  if ((options as { readonly sublevel?: unknown }).sublevel !== undefined) {
    throw invalid(`${caller} has no option "sublevel": call ${caller} on the sublevel`);
  }
  checkSpelling(caller, options);
}

/** Refuses a misspelt `sublevel` or encoding, with which a call would use other keys or values. @throws RaftError */
export function checkSpelling(caller: string, options: object, names: readonly string[] = ENCODINGS): void {
  for (const name in options) {
    // The usual fields are too short to be a misspelling.
    if (name.length < 7 || names.includes(name)) continue;
    const meant = findMisspelt(name, names);
    if (meant === undefined || (options as Readonly<Record<string, unknown>>)[name] === undefined) continue;
    throw invalid(`${caller} has no option "${name}": did you mean "${meant}"?`);
  }
}
