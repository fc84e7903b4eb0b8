import { hasTag, isBytes, isObject } from './value-types.js';

/** A valid type of an argument. */
export interface Kind {
  /** Completes the sentence "it must be …". */
  readonly description: string;
  readonly accepts: (value: unknown) => boolean;
  /** A further sentence about a value that is not accepted. */
  readonly hint?: (value: unknown) => string | undefined;
  /** For an array, the kind of its elements. */
  readonly element?: Kind;
  /** `undefined` is invalid. */
  readonly isRequired?: true;
  /** Error messages must not contain the value. */
  readonly isSecret?: true;
}

/** A kind for each option. */
export type KindsOf<Options> = { readonly [Name in keyof Options]-?: Kind };

export const required = (kind: Kind): Kind => ({ ...kind, isRequired: true });
export const secret = (kind: Kind): Kind => ({ ...kind, isSecret: true });

/** For a property that has been checked in another way. */
export const CHECKED: Kind = { description: 'anything', accepts: () => true };
export const OBJECT: Kind = { description: 'an object', accepts: isObject };
export const TEXT: Kind = { description: 'a string', accepts: (value) => typeof value === 'string' };
export const NAME: Kind = {
  description: 'a string with at least one character',
  accepts: (value) => typeof value === 'string' && value !== '',
};
export const BYTES: Kind = {
  description: 'a string or a Uint8Array',
  accepts: (value) => typeof value === 'string' || isBytes(value),
};
export const FLAG: Kind = { description: 'true or false', accepts: (value) => typeof value === 'boolean' };
export const CALLBACK: Kind = {
  description: 'a function',
  accepts: (value) => typeof value === 'function',
  hint: (value) => (hasTag(value, 'Promise') ? 'Pass the function instead of calling it' : undefined),
};
export const COUNT: Kind = {
  description: 'a whole number, 0 or more',
  accepts: (value) => Number.isSafeInteger(value) && (value as number) >= 0,
};
export const POSITIVE: Kind = {
  description: 'a whole number, 1 or more',
  accepts: (value) => Number.isSafeInteger(value) && (value as number) >= 1,
};
export const SIGNAL: Kind = {
  description: 'an AbortSignal',
  accepts: (value) =>
    typeof value === 'object' &&
    typeof (value as AbortSignal | null)?.aborted === 'boolean' &&
    typeof (value as AbortSignal).addEventListener === 'function',
};

export function orInfinity({ description, accepts }: Kind): Kind {
  return {
    description: `${description}, or Infinity`,
    accepts: (value) => value === Number.POSITIVE_INFINITY || accepts(value),
  };
}

export function oneOf(...words: readonly string[]): Kind {
  const description = words.map((word) => `'${word}'`).join(' or ');
  return { description, accepts: (value) => words.includes(value as string) };
}

export function listOf(element: Kind): Kind {
  const { description, accepts } = element;
  return {
    element,
    description: `an array, each of it ${description}`,
    accepts: (value) => Array.isArray(value) && value.every(accepts),
  };
}

/** An object that is recognized by one of its members, so that it may come from another copy of a package. */
export function made(description: string, member: string): Kind {
  return {
    description,
    accepts: (value) => typeof value === 'object' && value !== null && member in value,
  };
}

export const CLOCK: Kind = made("a Clock, such as systemClock of '@kontiki/std/node'", 'monotonic');
export const RANDOM: Kind = made('a Random', 'bits64');
export const FILE_SYSTEM: Kind = made("a FileSystem, such as nodeFileSystem of '@kontiki/std/node'", 'makeDirectory');
export const PATH: Kind = { ...NAME, description: 'a path' };
/** A size or a time. `Infinity` is valid. */
export const AMOUNT: Kind = {
  description: 'a number of at least 0',
  accepts: (value) => typeof value === 'number' && value >= 0,
};
