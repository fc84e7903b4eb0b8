import type { JSX } from 'preact';

/** Longer texts are folded. */
const MAX_CHARACTERS = 60;

/** A text of any length in a row of a table: one line, which unfolds. */
export function OneLine({ text }: { readonly text: string }): JSX.Element {
  if (text.length <= MAX_CHARACTERS) return <>{text}</>;
  return (
    <details class="one-line">
      <summary>{text.slice(0, MAX_CHARACTERS)}…</summary>
      {text}
    </details>
  );
}
