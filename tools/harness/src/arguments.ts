import { InvalidArgumentError } from 'commander';
import type { ServerKind } from './binaries.js';

/** A parser of command-line arguments that are integers from `min` to `max`. */
export function integerArgument(min: number, max: number = Number.POSITIVE_INFINITY): (text: string) => number {
  return (text) => {
    const number = Number(text);
    if (Number.isInteger(number) && number >= min && number <= max) return number;
    const range = Number.isFinite(max) ? `from ${min} to ${max}` : `of at least ${min}`;
    throw new InvalidArgumentError(`it must be an integer ${range}`);
  };
}

export function serverKindArgument(text: string): ServerKind {
  if (text !== 'etcd' && text !== 'kontiki') throw new InvalidArgumentError('it must be etcd or kontiki');
  return text;
}
