import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { t } from '../../i18n/index.js';
import { type DiffLine, diffLines } from '../../values/differences.js';
import { withVisibleControls } from '../../values/formats.js';

const MARKS = { same: ' ', removed: '−', added: '+' } as const;

/** The differences of two texts, line by line. */
export function DiffView({ before, after }: { readonly before: string; readonly after: string }): JSX.Element {
  const lines = useMemo(() => diffLines(before, after), [before, after]);
  if (before === after) return <p class="muted">{t('diff.none')}</p>;
  return (
    <pre class="diff">
      {lines.map((line, i) => (
        <span key={i} class={line.kind}>
          {textOf(line)}
        </span>
      ))}
    </pre>
  );
}

function textOf(line: DiffLine): string {
  return line.kind === 'skipped'
    ? t('diff.skipped', { count: line.count })
    : `${MARKS[line.kind]} ${withVisibleControls(line.text)}`;
}
