import { MAX_DEPTH as MAX_MESSAGE_DEPTH } from '../wire/reader.js';

/** A JSON object with its original order and duplicate names. */
export class JsonObject {
  readonly entries: [name: string, value: unknown][] = [];
}

/** An object or array of a value with very many parts. Its syntax is valid, and its parts are parsed when they are read. */
export class LargeJson {
  readonly isArray: boolean;
  /** The names are empty in an array. */
  readonly entries: Iterable<[name: string, value: unknown]>;

  constructor(isArray: boolean, entries: () => Iterator<[name: string, value: unknown]>) {
    this.isArray = isArray;
    this.entries = { [Symbol.iterator]: entries };
  }
}

/** A JSON number as text, with all digits. */
export class JsonNumber {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

const MAX_DEPTH = 10_000;
/** A value with more parts is not kept whole: a part can take fifty times the memory of its text. */
const MAX_KEPT_PARTS = 10_000;
/** In such a value, the objects and arrays of this length are {@link LargeJson}, down to more levels than a message has. */
const LARGE = { minBytes: 4096, maxDepth: 2 * MAX_MESSAGE_DEPTH + 2 };
const QUOTE = 0x22;
const COMMA = 0x2c;
const COLON = 0x3a;
const BACKSLASH = 0x5c;
const CLOSE_ARRAY = 0x5d;
const CLOSE_OBJECT = 0x7d;
const LITERALS: ReadonlyMap<number, readonly [text: string, value: boolean | null]> = new Map([
  [0x74, ['true', true]],
  [0x66, ['false', false]],
  [0x6e, ['null', null]],
]);

/**
 * Parses consecutive JSON values, with or without space between them. Arrays, strings, booleans and null are those of `JSON.parse`;
 * objects and numbers are {@link JsonObject} and {@link JsonNumber}. Each value is parsed on demand, and may be a {@link LargeJson}.
 *
 * @throws Error at an invalid value, with the text of Go's `encoding/json`
 */
export function* jsonValues(text: Uint8Array): Generator<unknown> {
  const parser = new Parser(text);
  while (parser.hasMore()) yield parser.value();
}

class Parser {
  readonly #text: Uint8Array;
  readonly #decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
  #at = 0;
  /** Offset of the next backslash; must be searched again if it is before `#at`. */
  #backslash = -1;

  constructor(text: Uint8Array) {
    this.#text = text;
  }

  hasMore(): boolean {
    this.#skipSpace();
    return this.#at < this.#text.length;
  }

  /** Parses one value. Uses an explicit stack, so that deep nesting cannot exhaust that of the engine. */
  value(): unknown {
    const open: (JsonObject | unknown[])[] = [];
    const starts: number[] = [];
    /** The ends of the large objects and arrays, by their starts. */
    let ends: Map<number, number> | undefined;
    for (let parts = 1; ; parts++) {
      let value = this.#begin();
      if (value instanceof JsonObject || Array.isArray(value)) {
        if (open.length === MAX_DEPTH) throw new Error(`values nested deeper than ${MAX_DEPTH}`);
        const start = this.#at - 1;
        if (!this.#closesAtOnce(value)) {
          open.push(value);
          starts.push(start);
          if (value instanceof JsonObject) value.entries.push([this.#name(), undefined]);
          continue;
        }
      }
      for (;;) {
        const parent = open.at(-1);
        if (parent === undefined) return value;
        const keeps = parts <= MAX_KEPT_PARTS;
        if (keeps && parent instanceof JsonObject) parent.entries.at(-1)![1] = value;
        else if (keeps) (parent as unknown[]).push(value);
        if (!this.#closes(parent instanceof JsonObject)) {
          if (!(parent instanceof JsonObject)) break;
          const name = this.#name();
          if (keeps) parent.entries.push([name, undefined]);
          break;
        }
        value = open.pop();
        const start = starts.pop()!;
        if (this.#at - start >= LARGE.minBytes && open.length < LARGE.maxDepth)
          (ends ??= new Map()).set(start, this.#at);
        if (!keeps && open.length === 0) return this.#large(start, ends!);
      }
    }
  }

  #large(start: number, ends: ReadonlyMap<number, number>): LargeJson {
    const text = this.#text.subarray(0, ends.get(start));
    return new LargeJson(text[start] === 0x5b, () => new Parser(text).#entries(start, ends));
  }

  /** @param start  of a valid object or array that is not empty */
  *#entries(start: number, ends: ReadonlyMap<number, number>): Generator<[name: string, value: unknown]> {
    const isObject = this.#text[start] === 0x7b;
    this.#at = start + 1;
    do {
      const name = isObject ? this.#name() : '';
      this.#skipSpace();
      const [from, end] = [this.#at, ends.get(this.#at)];
      if (end !== undefined) this.#at = end;
      yield [name, end === undefined ? this.value() : this.#large(from, ends)];
    } while (!this.#closes(isObject));
  }

  /** Parses a scalar, or the first character of an object or array. */
  #begin(): unknown {
    const first = this.#next();
    if (first === 0x7b) {
      this.#at++;
      return new JsonObject();
    }
    if (first === 0x5b) {
      this.#at++;
      return [];
    }
    if (first === QUOTE) return this.#string();
    const literal = LITERALS.get(first);
    if (literal !== undefined) return this.#literal(...literal);
    if (first === 0x2d || isDigit(first)) return this.#number();
    throw this.#invalid('looking for beginning of value');
  }

  #closesAtOnce(container: JsonObject | unknown[]): boolean {
    if (this.#next() !== (container instanceof JsonObject ? CLOSE_OBJECT : CLOSE_ARRAY)) return false;
    this.#at++;
    return true;
  }

  /** Reads the separator or end after a value in an object or array. @returns false if another value follows */
  #closes(isObject: boolean): boolean {
    const next = this.#next();
    if (next !== COMMA && next !== (isObject ? CLOSE_OBJECT : CLOSE_ARRAY)) {
      throw this.#invalid(isObject ? 'after object key:value pair' : 'after array element');
    }
    this.#at++;
    return next !== COMMA;
  }

  /** Reads the name of the next value of an object. */
  #name(): string {
    if (this.#next() !== QUOTE) throw this.#invalid('looking for beginning of object key string');
    const name = this.#string();
    if (this.#next() !== COLON) throw this.#invalid('after object key');
    this.#at++;
    return name;
  }

  #literal(text: string, value: boolean | null): boolean | null {
    for (const character of text) {
      if (this.#peek() !== character.charCodeAt(0))
        throw this.#invalid(`in literal ${text} (expecting '${character}')`);
      this.#at++;
    }
    return value;
  }

  #number(): JsonNumber {
    const start = this.#at;
    if (this.#peek() === 0x2d) this.#at++;
    if (this.#peek() === 0x30) this.#at++;
    else this.#digits();
    if (this.#text[this.#at] === 0x2e) {
      this.#at++;
      this.#digits();
    }
    if ((this.#text[this.#at]! | 0x20) === 0x65) {
      this.#at++;
      const sign = this.#peek();
      if (sign === 0x2b || sign === 0x2d) this.#at++;
      this.#digits();
    }
    return new JsonNumber(this.#decode(start, this.#at));
  }

  #digits(): void {
    if (!isDigit(this.#peek())) throw this.#invalid('in numeric literal');
    while (isDigit(this.#text[this.#at])) this.#at++;
  }

  #string(): string {
    const start = this.#at + 1;
    let end = start;
    let escaped = false;
    for (let quote = -1; ;) {
      // Each byte is searched once, however many escapes lie before the quote.
      if (quote < end) quote = this.#text.indexOf(QUOTE, end);
      if (quote < 0) throw new Error('unexpected EOF');
      if (this.#backslash < end) {
        const found = this.#text.indexOf(BACKSLASH, end);
        this.#backslash = found < 0 ? this.#text.length : found;
      }
      end = quote;
      if (this.#backslash > quote) break;
      escaped = true;
      end = this.#backslash + 2;
    }
    const text = escaped ? this.#decode(start - 1, end + 1) : this.#decode(start, end);
    // biome-ignore lint/suspicious/noControlCharactersInRegex: these are what must not be in a string
    if (/[\x00-\x1f]/.test(text)) {
      this.#at = this.#text.findIndex((byte, at) => at >= start && byte < 0x20);
      throw this.#invalid('in string');
    }
    this.#at = end + 1;
    const whole = escaped ? withoutEscapes(text) : text;
    // A single surrogate is not a character.
    if (escaped && /\p{Surrogate}/u.test(whole)) throw new Error('invalid escape code in string');
    return whole;
  }

  #decode(start: number, end: number): string {
    try {
      return this.#decoder.decode(this.#text.subarray(start, end));
    } catch (error) {
      throw new Error('invalid UTF-8 in string', { cause: error });
    }
  }

  #skipSpace(): void {
    for (let byte = this.#text[this.#at]; byte === 0x20 || byte === 0x0a || byte === 0x0d || byte === 0x09;) {
      byte = this.#text[++this.#at];
    }
  }

  /** The next byte that is not white space. @throws Error at the end of the text */
  #next(): number {
    this.#skipSpace();
    return this.#peek();
  }

  #peek(): number {
    const byte = this.#text[this.#at];
    if (byte === undefined) throw new Error('unexpected EOF');
    return byte;
  }

  /** The error for an unexpected character at `#at`. */
  #invalid(where: string): Error {
    return new Error(`invalid character '${firstCharacter(this.#text.subarray(this.#at, this.#at + 4))}' ${where}`);
  }
}

function isDigit(byte: number | undefined): boolean {
  return byte !== undefined && byte >= 0x30 && byte <= 0x39;
}

/** @param literal  a string with its quotes, and without control characters */
function withoutEscapes(literal: string): string {
  try {
    return JSON.parse(literal) as string;
  } catch (error) {
    const escapes = literal.slice(1, -1).match(/\\(?:u.{0,4}|.)/gs) ?? [];
    const wrong = escapes.find((each) => !/^\\(?:u[\da-fA-F]{4}|[bfnrt"\\/])$/.test(each));
    throw new Error(`invalid escape sequence \`${wrong}\` in string`, { cause: error });
  }
}

/** As Go prints it between single quotes. */
function firstCharacter(bytes: Uint8Array): string {
  const [character = ''] = new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes);
  if (character === "'" || character === '\\') return `\\${character}`;
  const short = [...'\x07\b\f\n\r\t\v'].indexOf(character);
  if (short >= 0) return `\\${'abfnrtv'[short]}`;
  const hex = (code: number, digits: number): string => code.toString(16).padStart(digits, '0');
  const first = bytes[0]!;
  if (first < 0x20 || first === 0x7f || character === '\ufffd') return `\\x${hex(first, 2)}`;
  if (character === ' ' || !/[\p{C}\p{Z}]/u.test(character)) return character;
  const code = character.codePointAt(0)!;
  return code > 0xffff ? `\\U${hex(code, 8)}` : `\\u${hex(code, 4)}`;
}
