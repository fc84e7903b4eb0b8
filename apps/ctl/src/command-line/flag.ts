import type { Parsed } from '@kontiki/daemon/flags';
import { parseLongDuration } from '@kontiki/daemon/flags';
import { durationProblem, formatDuration } from '@kontiki/std';
import { parseBool, parseInt64, parseUint64, toCount } from '../formats/go/integer.js';
import { quote } from '../formats/go/quote.js';

interface FlagOf<Type extends string, Value> {
  readonly name: string;
  /** One letter, for `-w`. */
  readonly short?: string;
  readonly type: Type;
  /** Default: empty, zero or false. */
  readonly initial?: Value;
  readonly usage: string;
  /** The command does not run without it. */
  readonly isRequired?: true;
  /** Values offered by completion. */
  readonly choices?: readonly string[];
  /** Its value is a key or a prefix, which completion reads from the cluster. */
  readonly takesKey?: true;
}

/** One flag of a command. Durations are milliseconds. Commas separate `strings`; a `stringArray` takes each value whole, as keys need it. */
export type Flag =
  | FlagOf<'bool', boolean>
  | FlagOf<'string', string>
  | FlagOf<'strings' | 'stringArray', readonly string[]>
  | FlagOf<'int' | 'uint' | 'duration', number>;

export type FlagValue = NonNullable<Flag['initial']>;

const ZERO: Readonly<Record<Flag['type'], FlagValue>> = {
  bool: false,
  string: '',
  strings: [],
  stringArray: [],
  int: 0,
  uint: 0,
  duration: 0,
};

/** The flags of one call with their values. */
export class Flags {
  readonly #known: Map<string, Flag> = new Map();
  readonly #values: Map<string, FlagValue> = new Map();

  constructor(flags: readonly Flag[]) {
    for (const flag of flags) this.#known.set(flag.name, flag);
  }

  get all(): Iterable<Flag> {
    return this.#known.values();
  }

  find(name: string): Flag | undefined {
    return this.#known.get(name);
  }

  findShort(letter: string): Flag | undefined {
    return [...this.#known.values()].find(({ short }) => short === letter);
  }

  /** @returns why the text is no value of the flag */
  set(flag: Flag, text: string): string | undefined {
    const parsed = parseValue(flag, text);
    if ('problem' in parsed) return parsed.problem;
    const before = this.#values.get(flag.name);
    // A list grows with each use of its flag; the first one takes the place of the default.
    const value = Array.isArray(parsed.value) && Array.isArray(before) ? [...before, ...parsed.value] : parsed.value;
    this.#values.set(flag.name, value);
    return undefined;
  }

  /** Sets a flag that the user has left out. */
  setDefault(name: string, text: string): void {
    if (!this.isSet(name)) this.set(this.find(name)!, text);
  }

  isSet(name: string): boolean {
    return this.#values.has(name);
  }

  isOn(name: string): boolean {
    return this.#value(name) as boolean;
  }

  text(name: string): string {
    return this.#value(name) as string;
  }

  list(name: string): readonly string[] {
    return this.#value(name) as readonly string[];
  }

  number(name: string): number {
    return this.#value(name) as number;
  }

  /** As Go prints it. */
  print(flag: Flag): string {
    return printValue(flag, this.#value(flag.name));
  }

  #value(name: string): FlagValue {
    const flag = this.#known.get(name);
    return this.#values.get(name) ?? flag?.initial ?? ZERO[flag?.type ?? 'string'];
  }
}

/** The default as help shows it; undefined for one that goes without saying. */
export function shownDefault(flag: Flag): string | undefined {
  const { initial, type } = flag;
  if (initial === undefined || initial === ZERO[type]) return undefined;
  return type === 'string' ? JSON.stringify(initial) : printValue(flag, initial);
}

function printValue({ type }: Flag, value: FlagValue): string {
  if (type === 'duration') return formatDuration(value as number);
  return Array.isArray(value) ? `[${value.join(',')}]` : String(value);
}

function parseValue({ type }: Flag, text: string): Parsed<FlagValue> {
  switch (type) {
    case 'bool':
      return parseBool(text);
    case 'int':
      return counted(parseInt64(text, 0));
    case 'uint':
      return counted(parseUint64(text, 0));
    case 'duration': {
      const value = parseLongDuration(text);
      return value === undefined ? { problem: durationProblem(text, quote) } : { value };
    }
    case 'strings':
      return { value: splitList(text) };
    case 'stringArray':
      return { value: [text] };
    default:
      return { value: text };
  }
}

function counted(parsed: Parsed<bigint>): Parsed<number> {
  return 'problem' in parsed ? parsed : { value: toCount(parsed.value) };
}

/** Commas separate, except within double quotes. */
function splitList(text: string): readonly string[] {
  if (text === '') return [];
  return [...text.matchAll(/(?:^|,)(?:"((?:[^"]|"")*)"|([^,]*))/g)].map(
    ([, quoted, plain = '']) => quoted?.replaceAll('""', '"') ?? plain,
  );
}
