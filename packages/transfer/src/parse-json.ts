import { checkJsonLimits, closingQuote } from './json-limits.js';
import { MAX_DEPTH } from './limits.js';
import { TransferError } from './messages.js';
import { Budget, type Field, type Node } from './node.js';

const LITERAL = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?(?![\w.])|(?:true|false|null)\b/y;
// biome-ignore lint/suspicious/noControlCharactersInRegex: JSON forbids them in texts.
const VERBATIM = /^[^\\\x00-\x1f]*$/;

/**
 * Reads one or more documents of JSON, with the comments and trailing commas that editors allow. `JSON.parse` would round
 * numbers, drop repeated names and know no lines.
 *
 * @param text  with LF
 * @throws TransferError
 */
export function parseJson(text: string): readonly Node[] {
  checkJsonLimits(text);
  return new JsonParser(text).documents();
}

class JsonParser {
  readonly #text: string;
  readonly #budget: Budget;
  #at = 0;
  #line = 1;

  constructor(text: string) {
    this.#text = text;
    this.#budget = new Budget(text.length);
  }

  documents(): readonly Node[] {
    const documents: Node[] = [];
    while (this.#peek() !== undefined) documents.push(this.#value(0));
    return documents;
  }

  #value(depth: number): Node {
    const first = this.#peek();
    const line = this.#line;
    this.#budget.spend();
    if (depth > MAX_DEPTH) throw new TransferError('transfer.deep', { line, max: MAX_DEPTH });
    if (first === '"') return { kind: 'text', text: this.#string(), line };
    if (first === '[') return { kind: 'list', items: this.#sequence(']', () => this.#value(depth + 1)), line };
    if (first === '{') return { kind: 'map', fields: this.#sequence('}', () => this.#field(depth + 1)), line };
    LITERAL.lastIndex = this.#at;
    const text = LITERAL.exec(this.#text)?.[0];
    if (text === undefined) throw this.#unexpected('"…", 1, true, {…}, […]');
    this.#at += text.length;
    return { kind: text === 'null' ? 'null' : 'literal', text, line };
  }

  #sequence<Item>(close: string, item: () => Item): Item[] {
    const items: Item[] = [];
    this.#at++;
    while (this.#peek() !== close) {
      items.push(item());
      if (this.#peek() === ',') this.#at++;
      else if (this.#peek() !== close) throw this.#unexpected(`',' / '${close}'`);
    }
    this.#at++;
    return items;
  }

  #field(depth: number): Field {
    if (this.#peek() !== '"') throw this.#unexpected('"name"');
    const name = this.#string();
    if (this.#peek() !== ':') throw this.#unexpected("':'");
    this.#at++;
    return [name, this.#value(depth)];
  }

  #string(): string {
    const text = this.#text;
    const end = closingQuote(text, this.#at);
    if (end >= text.length) throw new TransferError('transfer.jsonEnd', { line: this.#line });
    let content = text.slice(this.#at + 1, end);
    try {
      if (!VERBATIM.test(content)) content = JSON.parse(`"${content}"`) as string;
    } catch {
      throw new TransferError('transfer.jsonString', this.#position());
    }
    this.#at = end + 1;
    return content;
  }

  /** The next character that is neither white space nor in a comment. */
  #peek(): string | undefined {
    const text = this.#text;
    for (; ; this.#at++) {
      const character = text[this.#at];
      if (character === '\n') this.#line++;
      else if (character === '/' && text[this.#at + 1] === '/') {
        const end = text.indexOf('\n', this.#at);
        this.#at = (end < 0 ? text.length : end) - 1;
      } else if (character === '/' && text[this.#at + 1] === '*') {
        const end = text.indexOf('*/', this.#at + 2);
        if (end < 0) throw new TransferError('transfer.jsonEnd', { line: this.#line });
        for (; this.#at <= end; this.#at++) if (text[this.#at] === '\n') this.#line++;
      } else if (character !== ' ' && character !== '\t') return character;
    }
  }

  #unexpected(expected: string): TransferError {
    return this.#at >= this.#text.length
      ? new TransferError('transfer.jsonEnd', { line: this.#line })
      : new TransferError('transfer.json', { ...this.#position(), expected });
  }

  #position(): { readonly line: number; readonly column: number } {
    return { line: this.#line, column: this.#at - this.#text.lastIndexOf('\n', this.#at) };
  }
}
