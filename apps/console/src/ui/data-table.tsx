import {
  constructTable,
  createSortedRowModel,
  rowSelectionFeature,
  rowSortingFeature,
  sortFn_basic,
  tableFeatures,
} from '@tanstack/table-core';
import { storeReactivityBindings } from '@tanstack/table-core/store-reactivity-bindings';
import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { t } from '../i18n/index.js';
import { usePages } from './pager.js';

export interface Column<Row> {
  readonly id: string;
  readonly title: string;
  /** Of its cells. */
  readonly class?: string;
  /** What it is sorted by: numbers begin with the largest, `undefined` is last. Must depend on nothing but the row. */
  readonly sortKey: (row: Row) => string | number | undefined;
  /** Numbers begin with the smallest. */
  readonly isAscendingFirst?: true;
  readonly cell: (row: Row) => ComponentChildren;
}

interface DataTableProps<Row> {
  /** For screen readers. */
  readonly label: string;
  /** The same array as long as nothing has changed. */
  readonly rows: readonly Row[];
  /** Always the same ones. The first names the row. */
  readonly columns: readonly Column<Row>[];
  /** Keeps the selection when the rows are replaced. */
  readonly nameOf: (row: Row) => string;
  /** The column that the rows are sorted by at first. */
  readonly order: { readonly id: string; readonly desc: boolean };
  /** Is told the column that the user sorts by. */
  readonly onSort?: (id: string) => void;
  /** With it rows can be selected. Renders what can be done with them, and gets each as it was when it was selected. */
  readonly actions?: ((selected: readonly Row[], clear: () => void) => ComponentChildren) | undefined;
}

const features = tableFeatures({
  coreReactivityFeature: storeReactivityBindings(),
  rowSelectionFeature,
  rowSortingFeature,
  sortedRowModel: createSortedRowModel(),
});

const ARIA_SORT = { asc: 'ascending', desc: 'descending' } as const;

/** A table in pages that is sorted by a click on a title. With Shift a click on a box selects all rows up to it. */
export function DataTable<Row extends object>({
  label,
  rows,
  columns,
  nameOf,
  order,
  onSort,
  actions,
}: DataTableProps<Row>): JSX.Element {
  const [table] = useState(() =>
    constructTable<typeof features, Row>({
      features,
      data: rows,
      columns: columns.map(({ id, sortKey, isAscendingFirst }) => ({
        id,
        ...(isAscendingFirst && { sortDescFirst: false }),
        accessorFn: sortKey,
        sortFn: sortFn_basic,
        sortUndefined: 'last',
      })),
      // Ids are names of properties, and a key may be called `constructor`.
      getRowId: (row) => `:${nameOf(row)}`,
      initialState: { sorting: [order] },
      enableSortingRemoval: false,
      enableMultiSort: false,
    }),
  );
  if (table.options.data !== rows) table.setOptions((options) => ({ ...options, data: rows }));
  const [, setRenders] = useState(0);
  useEffect(() => table.store.subscribe(() => setRenders((renders) => renders + 1)).unsubscribe, [table]);
  const [page, pager, rewind] = usePages(table.getRowModel().rows);
  const seen = useRef<ReadonlyMap<string, Row>>(new Map());
  seen.current = new Map(
    table.getSelectedRowModel().rows.map(({ id, original }) => [id, seen.current.get(id) ?? original]),
  );
  const selected = [...seen.current.values()];
  return (
    <div class="data">
      <table aria-label={label}>
        <thead>
          <tr>
            {actions !== undefined && (
              <td class="select">
                <input
                  type="checkbox"
                  aria-label={t('rows.selectAll', { count: rows.length })}
                  checked={selected.length === rows.length}
                  indeterminate={selected.length > 0 && selected.length < rows.length}
                  onChange={({ currentTarget }) => table.toggleAllRowsSelected(currentTarget.checked)}
                />
              </td>
            )}
            {columns.map(({ id, title, class: classes }) => {
              const column = table.getColumn(id)!;
              const direction = column.getIsSorted();
              return (
                <th
                  key={id}
                  scope="col"
                  class={classes}
                  aria-sort={direction === false ? undefined : ARIA_SORT[direction]}
                >
                  <button
                    type="button"
                    onClick={() => {
                      column.toggleSorting();
                      onSort?.(id);
                      rewind();
                    }}
                  >
                    {title}
                  </button>
                </th>
              );
            })}
          </tr>
        </thead>
        <tbody>
          {page.map((row) => (
            <tr key={row.id} class={row.getIsSelected() ? 'chosen' : undefined}>
              {actions !== undefined && (
                <td class="select">
                  <input
                    type="checkbox"
                    aria-label={t('rows.select', { name: nameOf(row.original) })}
                    checked={row.getIsSelected()}
                    onClick={row.getToggleSelectedHandler()}
                  />
                </td>
              )}
              {columns.map(({ id, class: classes, cell }, at) =>
                at === 0 ? (
                  <th key={id} scope="row" class={classes}>
                    {cell(row.original)}
                  </th>
                ) : (
                  <td key={id} class={classes}>
                    {cell(row.original)}
                  </td>
                ),
              )}
            </tr>
          ))}
        </tbody>
      </table>
      <div class="bar below">
        {actions !== undefined && selected.length > 0 && (
          <>
            <strong>{t('rows.selected', { count: selected.length })}</strong>
            {actions(selected, () => table.resetRowSelection(true))}
          </>
        )}
        {pager}
      </div>
    </div>
  );
}
