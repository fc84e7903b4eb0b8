import type { ComponentChildren, JSX } from 'preact';
import { useMemo } from 'preact/hooks';

const BLOCK_CHARACTERS = 8000;
/** For the height of a block that has not been in view yet. */
const LINE_CHARACTERS = 100;
const LINE_HEIGHT_EM = 1.5;

interface LongTextProps {
  readonly text: string;
  /** Of whole lines, unless one is longer than a block. Default: the text as it is. */
  readonly render?: ((text: string) => ComponentChildren) | undefined;
}

/** A text of any length, in blocks that the browser lays out only when they come into view. */
export function LongText({ text, render = (each) => each }: LongTextProps): JSX.Element {
  const blocks = useMemo(() => blocksOf(text), [text]);
  if (blocks.length < 2) return <>{render(text)}</>;
  return (
    <>
      {blocks.map(({ part, lines }, i) => (
        <span key={i} class="block" style={{ containIntrinsicBlockSize: `auto ${lines * LINE_HEIGHT_EM}em` }}>
          {render(part)}
        </span>
      ))}
    </>
  );
}

function blocksOf(text: string): readonly { readonly part: string; readonly lines: number }[] {
  const blocks = [];
  for (let at = 0; at < text.length;) {
    let part = text.slice(at, at + BLOCK_CHARACTERS);
    // After a line, or else after a whole character.
    if (at + part.length < text.length)
      part = part.slice(0, part.lastIndexOf('\n') + 1) || part.replace(/[\ud800-\udbff]$/, '');
    let lines = 0;
    for (let end = part.indexOf('\n'); end >= 0; end = part.indexOf('\n', end + 1)) lines++;
    blocks.push({ part, lines: Math.max(lines, Math.ceil(part.length / LINE_CHARACTERS)) });
    at += part.length;
  }
  return blocks;
}
