import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { t } from '../i18n/index.js';

const PAGE_ROWS = 50;

/** Shows a long list page by page. @returns the rows of the current page, and its buttons if there are several */
export function usePages<Row>(
  rows: readonly Row[],
  size: number = PAGE_ROWS,
): [rows: readonly Row[], pager: JSX.Element, rewind: () => void] {
  const [wanted, setFirst] = useState(0);
  const first = firstOfPage(wanted, rows.length, size);
  const pager = <Pager first={first} size={size} count={rows.length} onChange={setFirst} />;
  return [rows.slice(first, first + size), pager, () => setFirst(0)];
}

/** A list can become shorter: then its last page is shown. */
export function firstOfPage(wanted: number, count: number, size: number): number {
  return Math.max(0, Math.min(wanted, Math.floor((count - 1) / size) * size));
}

interface PagerProps {
  /** The index of the first row that is shown. */
  readonly first: number;
  readonly size: number;
  readonly count: number;
  readonly onChange: (first: number) => void;
}

export function Pager({ first, size, count, onChange }: PagerProps): JSX.Element | null {
  if (count <= size) return null;
  const end = Math.min(first + size, count);
  return (
    <div class="bar pager">
      <span class="muted" role="status">
        {t('rows.shown', { first: first + 1, last: end, count })}
      </span>
      <button type="button" onClick={() => onChange(first - size)} disabled={first === 0}>
        {t('rows.previous')}
      </button>
      <button type="button" onClick={() => onChange(end)} disabled={end === count}>
        {t('rows.next')}
      </button>
    </div>
  );
}
