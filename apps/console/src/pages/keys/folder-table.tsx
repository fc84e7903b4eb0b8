import { type Key, showKey } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { type Entry, type KeyDetails, nameOf, rangeOf } from '../../api/key-store.js';
import { type Amount, readUsage } from '../../api/usage.js';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { type Column, DataTable } from '../../ui/data-table.js';
import { Loading } from '../../ui/loading.js';
import { sizeText } from '../../ui/size-text.js';
import { Problem, useTask } from '../../ui/task.js';
import { TimeLeft } from '../../ui/time-left.js';
import { summaryOf } from '../../values/excerpts.js';
import { DeleteDialog } from './delete-dialog.js';
import { nameBelow } from './layout.js';
import { EntryLink } from './links.js';
import { MoveDialog } from './move-dialog.js';
import { Size, USAGE_REST_FACTOR } from './usage-view.js';
import { type Changes, useFollowing } from './use-changes.js';

interface FolderTableProps {
  readonly prefix: Key;
  readonly separator: string;
  readonly revision: number | undefined;
  readonly isReadOnly: boolean;
  readonly changes: Changes;
  readonly onChanged: () => void;
}

interface Row {
  readonly entry: Entry;
  readonly details: KeyDetails | undefined;
  /** Of a folder, once it is measured. */
  readonly amount: Amount | undefined;
}

interface Asked {
  readonly kind: 'move' | 'duplicate' | 'delete';
  readonly entries: readonly Entry[];
  readonly clear: () => void;
}

/** See `useFollowing`. */
const REST_FACTOR = 10;
/** Responses that the table keeps and follows. Further keys are found with a longer prefix. */
const MAX_PAGES = 20;

/** The keys and folders directly below a prefix. */
export function FolderTable({
  prefix,
  separator,
  revision,
  isReadOnly,
  changes,
  onChanged,
}: FolderTableProps): JSX.Element {
  const { keys, gateway, rights } = useSession();
  const task = useTask();
  const [pages, setPages] = useState(1);
  const [list, setList] = useState<{ readonly entries: readonly Entry[]; readonly hasMore: boolean }>();
  const [amounts, setAmounts] = useState<ReadonlyMap<Key, Amount>>();
  const [asked, setAsked] = useState<Asked>();

  const read = async (): Promise<void> => {
    const entries: Entry[] = [];
    let from: Key | undefined = prefix;
    for (let page = 0; page < pages && from !== undefined; page++) {
      const listed = await keys.list({ prefix, from, separator, revision, hasCounts: true, hasDetails: true });
      entries.push(...listed.entries);
      from = listed.next;
    }
    setList({ entries, hasMore: from !== undefined });
  };
  useFollowing(() => task.run(read), { ...changes, own: changes.own + pages }, REST_FACTOR);

  const hasSizes = revision === undefined && list?.entries.some((entry) => 'folder' in entry) === true;
  const measure = async (): Promise<void> => {
    const measured = new Map<Key, Amount>();
    let from: Key | undefined = hasSizes ? prefix : undefined;
    for (let page = 0; page < pages && from !== undefined; page++) {
      const { entries } = await readUsage(gateway, rights.value, { prefix, separator, from });
      for (const { kind, key, current } of entries) if (kind === 'folder') measured.set(key, current);
      from = entries.find(({ kind }) => kind === 'rest')?.key;
    }
    setAmounts(measured);
  };
  // Without sizes the table says less, but is complete.
  const measuring = { ...changes, own: changes.own + pages + Number(hasSizes) };
  useFollowing(() => measure().catch(() => setAmounts(undefined)), measuring, USAGE_REST_FACTOR);

  const rows = useMemo(
    () =>
      (list?.entries ?? []).map(
        (entry): Row => ({
          entry,
          details: 'key' in entry ? entry.details : undefined,
          amount: 'folder' in entry ? amounts?.get(entry.folder) : undefined,
        }),
      ),
    [list, amounts],
  );
  if (list === undefined) return task.error === undefined ? <Loading /> : <Problem error={task.error} />;

  const actions = (selected: readonly Row[], clear: () => void): JSX.Element[] => {
    const entries = selected.map(({ entry }) => entry);
    const ranges = entries.map(rangeOf);
    const canRead = ranges.every(({ from, end }) => rights.value.canRead(from, end));
    const canWrite = ranges.every(({ from, end }) => rights.value.canWrite(from, end));
    const kinds = canWrite ? (['move', 'duplicate', 'delete'] as const) : canRead ? (['duplicate'] as const) : [];
    return kinds.map((kind) => (
      <button
        key={kind}
        type="button"
        class={kind === 'delete' ? 'dangerous' : ''}
        onClick={() => setAsked({ kind, entries, clear })}
      >
        {t(kind === 'delete' ? 'delete.some' : `move.${kind}`)}
      </button>
    ));
  };
  const isSelectable =
    !isReadOnly && list.entries.map(rangeOf).some(({ from, end }) => rights.value.canRead(from, end));
  const dialog = { onClose: () => setAsked(undefined), onChanged };
  return (
    <>
      <Problem error={task.error} />
      {list.hasMore && (
        <p class="bar muted">
          {t(pages < MAX_PAGES ? 'folder.first' : 'folder.firstOnly', { count: rows.length })}
          {pages < MAX_PAGES && (
            <button type="button" onClick={() => setPages(pages + 1)}>
              {t('folder.loadMore')}
            </button>
          )}
        </p>
      )}
      {rows.length === 0 ? (
        <p class="muted">{t(prefix === '' ? 'tree.empty' : 'tree.emptyPrefix', { prefix: showKey(prefix) })}</p>
      ) : (
        <DataTable
          label={t('folder.content')}
          rows={rows}
          columns={columnsOf(prefix, revision === undefined)}
          nameOf={({ entry }) => showKey(nameOf(entry))}
          order={{ id: 'name', desc: false }}
          actions={isSelectable ? actions : undefined}
        />
      )}
      {asked?.kind === 'delete' && <DeleteDialog entries={asked.entries} onDeleted={asked.clear} {...dialog} />}
      {asked !== undefined && asked.kind !== 'delete' && (
        <MoveDialog kind={asked.kind} sources={asked.entries} from={prefix} onMoved={asked.clear} {...dialog} />
      )}
    </>
  );
}

/** @param isNow  the time that a lease has left says nothing about an earlier revision */
function columnsOf(prefix: Key, isNow: boolean): readonly Column<Row>[] {
  return [
    {
      id: 'name',
      title: t('key.name'),
      class: 'name',
      sortKey: ({ entry }) => nameOf(entry),
      cell: ({ entry }) => (
        <span title={showKey(nameOf(entry))}>
          <EntryLink entry={entry}>{nameBelow(prefix, nameOf(entry))}</EntryLink>
        </span>
      ),
    },
    { id: 'value', title: t('value'), class: 'if-medium', sortKey: ({ details }) => details?.start, cell: valueCell },
    {
      id: 'size',
      title: t('fact.size'),
      class: 'number',
      sortKey: ({ details, amount }) => details?.size ?? amount?.bytes,
      cell: ({ details, amount }) =>
        details !== undefined ? sizeText(details.size) : amount && <Size amount={amount} />,
    },
    {
      id: 'revision',
      title: t('fact.revision'),
      class: 'number if-large',
      sortKey: ({ details }) => details?.modRevision,
      cell: ({ details }) => details?.modRevision,
    },
    {
      id: 'lease',
      title: t('fact.lease'),
      class: 'number',
      sortKey: ({ details }) => details?.lease || undefined,
      cell: ({ details: { lease = '' } = {} }) =>
        lease !== '' && isNow ? <TimeLeft key={lease} lease={lease} /> : lease,
    },
  ];
}

function valueCell({ entry, details }: Row): JSX.Element | undefined {
  if ('folder' in entry)
    return entry.count === undefined ? undefined : (
      <span class="muted">{t('folder.count', { count: entry.count })}</span>
    );
  const summary = summaryOf(details!.start, details!.size);
  return summary ? (
    <span class="id">{summary}</span>
  ) : (
    <span class="muted">{t(summary === '' ? 'value.none' : 'value.binary')}</span>
  );
}
