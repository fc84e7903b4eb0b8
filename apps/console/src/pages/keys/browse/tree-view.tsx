import type { Key } from '@kontiki/transfer';
import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { t } from '../../../i18n/index.js';
import { numberText } from '../../../i18n/number-text.js';
import { useVirtualRows } from '../../../ui/virtual-rows.js';
import { keyLabel } from '../../../values/key-label.js';
import { searchWordsOf } from '../../../values/search-words.js';
import type { TreeRow } from './key-tree.js';

interface TreeViewProps {
  readonly rows: readonly TreeRow[];
  /** A key, or the prefix of a folder. */
  readonly selected: Key;
  /** Marked in the names, which are whole keys then. Empty for a list without a search. */
  readonly found?: string | undefined;
  readonly onSelect: (row: Exclude<TreeRow, { kind: 'more' }>) => void;
  readonly onToggle: (prefix: Key, isOpen: boolean) => void;
  /** Called when the end of what is loaded comes near. */
  readonly onMore: (prefix: Key) => void;
}

const ROW_HEIGHT = 28;
const INDENT = 16;
/** Rows behind the view within which further entries are loaded: they are there when they are scrolled to. */
const AHEAD = 50;

/** The keyboard works as in the tree views of desktop programs. */
export function TreeView({ rows, selected, found, onSelect, onToggle, onMore }: TreeViewProps): JSX.Element {
  const scroller = useRef<HTMLDivElement>(null);
  const { first, end, scrollTo } = useVirtualRows(rows.length, ROW_HEIGHT, scroller);
  const id = useId();
  const [active, setActive] = useState(0);
  const activate = (index: number): void => {
    const next = Math.min(Math.max(index, 0), rows.length - 1);
    setActive(next);
    scrollTo(next);
  };
  const revealed = useRef('');
  // A link can lead to a key far below.
  useLayoutEffect(() => {
    if (selected === revealed.current) return;
    const index = rows.findIndex((row) => row.kind !== 'more' && nameOf(row) === selected);
    if (index < 0) return;
    revealed.current = selected;
    activate(index);
  }, [rows, selected]);
  const click = (row: TreeRow, index: number): void => {
    setActive(index);
    if (row.kind === 'more') return onMore(row.prefix);
    // An open folder is first selected, and closed by the next click.
    if (row.kind === 'folder') onToggle(row.prefix, !row.isOpen || row.prefix !== selected);
    onSelect(row);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const row = rows[active];
    if (row === undefined) return;
    const actions: Readonly<Record<string, () => void>> = {
      ArrowDown: () => activate(active + 1),
      ArrowUp: () => activate(active - 1),
      Home: () => activate(0),
      End: () => activate(rows.length - 1),
      PageDown: () => activate(active + 15),
      PageUp: () => activate(active - 15),
      ArrowRight() {
        if (row.kind !== 'folder') return;
        if (row.isOpen) activate(active + 1);
        else onToggle(row.prefix, true);
      },
      ArrowLeft() {
        if (row.kind === 'folder' && row.isOpen) onToggle(row.prefix, false);
        else activate(rows.findLastIndex(({ depth }, i) => i < active && depth < row.depth));
      },
      Enter: () => click(row, active),
      ' ': () => click(row, active),
    };
    const action = actions[event.key];
    if (action === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    action();
  };
  useEffect(() => {
    for (const row of rows.slice(first, end + AHEAD)) if (row.kind === 'more') onMore(row.prefix);
  }, [rows, first, end]);
  return (
    <div
      ref={scroller}
      // Of whole keys the end says more than the beginning.
      class={found === undefined ? 'tree' : 'tree flat'}
      role="tree"
      aria-label={t('keys')}
      tabIndex={0}
      aria-activedescendant={active >= first && active < end ? `${id}-${active}` : undefined}
      onKeyDown={onKeyDown}
    >
      <div role="none" style={{ height: `${rows.length * ROW_HEIGHT}px` }}>
        <div role="none" style={{ transform: `translateY(${first * ROW_HEIGHT}px)` }}>
          {rows.slice(first, end).map((row, i) => {
            const index = first + i;
            const name = nameOf(row);
            const isSelected = row.kind !== 'more' && name === selected;
            return (
              // biome-ignore lint/a11y/useKeyWithClickEvents: the tree handles the keyboard
              // biome-ignore lint/a11y/useFocusableInteractive: the tree has the focus and names its active item
              <div
                key={`${row.kind} ${name}`}
                id={`${id}-${index}`}
                role="treeitem"
                aria-level={row.depth + 1}
                aria-selected={isSelected}
                aria-expanded={row.kind === 'folder' ? row.isOpen : undefined}
                class={`row ${row.kind}${isSelected ? ' selected' : ''}${index === active ? ' active' : ''}`}
                style={{ paddingLeft: `${8 + row.depth * INDENT}px` }}
                title={keyLabel(name)}
                aria-description={
                  row.kind === 'folder' && row.count !== undefined ? t('folder.count', { count: row.count }) : undefined
                }
                onClick={() => click(row, index)}
              >
                {row.kind === 'more' ? (
                  <span class="muted">{t('tree.more')}</span>
                ) : (
                  <bdi>{mark(keyLabel(row.name) || t('key.noName'), found)}</bdi>
                )}
                {row.kind === 'folder' && row.count !== undefined && (
                  <span class="count" aria-hidden="true">
                    {numberText(row.count)}
                  </span>
                )}
              </div>
            );
          })}
        </div>
      </div>
    </div>
  );
}

/** The key, or the prefix of the folder. */
function nameOf(row: TreeRow): Key {
  return row.kind === 'key' ? row.key : row.prefix;
}

/** Marks the first occurrence of each word. */
function mark(name: string, found = ''): ComponentChildren {
  const lowerCase = name.toLowerCase();
  const matches = searchWordsOf(found)
    .map((word) => ({ at: lowerCase.indexOf(word), length: word.length }))
    .filter(({ at }) => at >= 0)
    .sort((a, b) => a.at - b.at);
  const parts: ComponentChildren[] = [];
  let end = 0;
  for (const { at, length } of matches) {
    // Words may overlap.
    const start = Math.max(at, end);
    if (at + length <= start) continue;
    parts.push(name.slice(end, start), <mark key={start}>{name.slice(start, at + length)}</mark>);
    end = at + length;
  }
  return [...parts, name.slice(end)];
}
