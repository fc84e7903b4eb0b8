import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { LongText } from '../../../ui/long-text.js';
import type { ShownFormat } from '../../../values/formats.js';

/** Longer texts have no colours: each coloured word is an element. */
const MAX_COLOURED = 50_000;

/** Nor have longer lines: the time that the expressions take grows with the square of a line. */
const LONG_LINE = /^(.{1000,})$/m;

const JSON_TOKENS = /("(?:[^"\\\n]|\\.)*")(\s*:)?|(-?\b\d[\d.eE+-]*\b|\b(?:true|false|null)\b)/g;
const YAML_TOKENS =
  /(?<=^[ \t]*(?:- )*)([\w.$/"'-]+)(:)(?=\s|$)|(?<=: |- )(-?\d[\d.eE+-]*|true|false|null)$|(#[^\n]*|"(?:[^"\\\n]|\\.)*")/gm;

/** A text with the names and values of its format in different colours. */
export function Highlighted({ text, format }: { readonly text: string; readonly format: ShownFormat }): JSX.Element {
  return useMemo(() => {
    const render = (block: string): (string | JSX.Element)[] =>
      block.split(LONG_LINE).flatMap((lines, i) => (i % 2 === 0 ? coloured(lines, format) : lines));
    return <LongText text={text} render={text.length > MAX_COLOURED ? undefined : render} />;
  }, [text, format]);
}

function coloured(text: string, format: ShownFormat): (string | JSX.Element)[] {
  if (format === 'json')
    return colour(text, JSON_TOKENS, ([, string, colon]) => (string ? (colon ? 'name' : 'string') : 'word'));
  if (format === 'yaml' || format === 'kubernetes')
    return colour(text, YAML_TOKENS, ([, name, , word]) => (name ? 'name' : word ? 'word' : 'string'));
  return [text];
}

function colour(text: string, tokens: RegExp, kindOf: (match: RegExpExecArray) => string): (string | JSX.Element)[] {
  const parts: (string | JSX.Element)[] = [];
  let at = 0;
  for (const match of text.matchAll(tokens)) {
    parts.push(text.slice(at, match.index), <span class={`token-${kindOf(match)}`}>{match[0]}</span>);
    at = match.index + match[0].length;
  }
  parts.push(text.slice(at));
  return parts;
}
