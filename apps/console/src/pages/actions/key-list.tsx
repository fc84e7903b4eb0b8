import type { ComponentChildren, JSX } from 'preact';
import { usePages } from '../../ui/pager.js';

const PAGE_ROWS = 10;

interface KeyListProps<Item> {
  readonly items: readonly Item[];
  readonly render: (item: Item) => ComponentChildren;
}

/** Keys in a dialog, page by page. */
export function KeyList<Item>({ items, render }: KeyListProps<Item>): JSX.Element {
  const [page, pager] = usePages(items, PAGE_ROWS);
  return (
    <>
      <ul class="key-names">
        {page.map((item, i) => (
          <li key={i}>{render(item)}</li>
        ))}
      </ul>
      {pager}
    </>
  );
}
