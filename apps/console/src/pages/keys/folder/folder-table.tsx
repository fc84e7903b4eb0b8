import { containsSecret, isSecretName, type Key, rangeOf, type Selected, showKey } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { type Entry, type KeyDetails, type ListOptions, nameOf } from '../../../api/key-store.js';
import { type Amount, readUsage } from '../../../api/usage.js';
import { t } from '../../../i18n/index.js';
import { nameBelow } from '../../../session/layout.js';
import { useSession } from '../../../session/session.js';
import { Concealed } from '../../../ui/concealed.js';
import { type Column, DataTable } from '../../../ui/data-table.js';
import { Loading } from '../../../ui/loading.js';
import { sizeText } from '../../../ui/size-text.js';
import { Problem, useTask } from '../../../ui/task.js';
import { TimeLeft } from '../../../ui/time-left.js';
import { summaryOf } from '../../../values/excerpts.js';
import { keyLabel } from '../../../values/key-label.js';
import { DeleteDialog } from '../../actions/delete-dialog.js';
import { ExportDialog } from '../../actions/export-dialog.js';
import { MoveDialog } from '../../actions/move-dialog.js';
import { RestoreDialog } from '../../actions/restore-dialog.js';
import { noKeysText } from '../browse/no-keys-text.js';
import { type Changes, useFollowing } from '../browse/use-changes.js';
import { EntryLink } from '../links/links.js';
import { Size, USAGE_REST_FACTOR } from './usage-view.js';

interface FolderTableProps {
  readonly prefix: Key;
  readonly separator: string;
  readonly revision: number | undefined;
  readonly isReadOnly: boolean;
  readonly changes: Changes;
  /** Only the keys that it finds. */
  readonly search?: Pick<ListOptions, 'find' | 'inValues'>;
}

interface Row {
  readonly entry: Entry;
  readonly details: KeyDetails | undefined;
  /** Of a folder, once it is measured. */
  readonly amount: Amount | undefined;
  /** When the lease of a key ends, once the table is sorted by that. */
  readonly deadlineMs: number | undefined;
}

const KINDS = ['export', 'restore', 'move', 'duplicate', 'delete'] as const;

interface Asked {
  readonly kind: (typeof KINDS)[number];
  readonly entries: readonly Selected[];
  readonly clear: () => void;
}

/** See `useFollowing`. */
const REST_FACTOR = 10;
/** Responses that the table keeps and follows. Further keys are found with a longer prefix. */
const MAX_PAGES = 20;
/** As many as a response has at the most. */
const PAGE_ENTRIES = 500;

/** The keys and folders directly below a prefix, or the keys that a search finds there. */
export function FolderTable({
  prefix,
  separator,
  revision,
  isReadOnly,
  changes,
  search,
}: FolderTableProps): JSX.Element {
  const session = useSession();
  const { keys, gateway, rights, leaseDeadlines } = session;
  const task = useTask();
  const [pages, setPages] = useState(1);
  const [list, setList] = useState<{ readonly entries: readonly Entry[]; readonly hasMore: boolean }>();
  const [amounts, setAmounts] = useState<ReadonlyMap<Key, Amount>>();
  const [asked, setAsked] = useState<Asked>();
  const [sortedBy, setSortedBy] = useState('name');
  const [deadlines, setDeadlines] = useState<ReadonlyMap<string, number | undefined>>();
  const isClosed = useRef(false);
  useEffect(() => () => void (isClosed.current = true), []);

  const read = async (): Promise<void> => {
    const entries: Entry[] = [];
    let from: Key | undefined = prefix;
    // A page of a search ends after a time, and may have no key at all.
    const isEnough = (page: number): boolean => (search ? entries.length >= pages * PAGE_ENTRIES : page >= pages);
    for (let page = 0; !isEnough(page) && from !== undefined && !isClosed.current; page++) {
      const listed = await keys.list({
        prefix,
        from,
        separator,
        revision,
        hasCounts: true,
        hasDetails: true,
        ...search,
      });
      entries.push(...listed.entries);
      from = listed.next;
    }
    setList({ entries, hasMore: from !== undefined });
  };
  useFollowing(() => task.read(read), { ...changes, own: changes.own + pages }, REST_FACTOR);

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

  // Each lease takes a request, so they are read only for sorting.
  const isByLease = sortedBy === 'lease' && revision === undefined;
  const readDeadlines = async (): Promise<void> => {
    const read = new Map<string, number | undefined>();
    for (const entry of isByLease ? (list?.entries ?? []) : []) {
      const lease = 'key' in entry && entry.details?.lease;
      // A lease whose time is not known comes last.
      if (lease && !read.has(lease) && !isClosed.current)
        read.set(lease, await leaseDeadlines.read(lease).catch(() => undefined));
    }
    if (isByLease) setDeadlines(read);
  };
  const lists = useRef(0);
  useFollowing(readDeadlines, { own: Number(isByLease), noticed: useMemo(() => ++lists.current, [list]) }, REST_FACTOR);

  const rows = useMemo(
    () =>
      (list?.entries ?? []).map(
        (entry): Row => ({
          entry,
          details: 'key' in entry ? entry.details : undefined,
          amount: 'folder' in entry ? amounts?.get(entry.folder) : undefined,
          deadlineMs: 'key' in entry ? deadlines?.get(entry.details?.lease ?? '') : undefined,
        }),
      ),
    [list, amounts, deadlines],
  );
  if (list === undefined) return task.error === undefined ? <Loading /> : <Problem error={task.error} />;

  const actions = (selected: readonly Row[], clear: () => void): JSX.Element[] => {
    const entries = selected.map(
      ({ entry, details }): Selected =>
        'key' in entry ? { key: entry.key, modRevision: details?.modRevision } : entry,
    );
    const ranges = entries.map(rangeOf);
    const canRead = ranges.every(({ from, end }) => rights.value.canRead(from, end));
    const canWrite = ranges.every(({ from, end }) => rights.value.canWrite(from, end));
    const canRestore = revision !== undefined && ranges.every(({ from, end }) => session.canWrite(from, end));
    const offered = {
      export: canRead,
      restore: canRestore,
      move: canWrite && !isReadOnly,
      duplicate: canRead && !isReadOnly,
      delete: canWrite && !isReadOnly,
    };
    return KINDS.filter((kind) => offered[kind]).map((kind) => (
      <button
        key={kind}
        type="button"
        class={kind === 'delete' ? 'dangerous' : ''}
        onClick={() => setAsked({ kind, entries, clear })}
      >
        {t(kind === 'move' || kind === 'duplicate' ? `move.${kind}` : `${kind}.some`)}
      </button>
    ));
  };
  const isSelectable = list.entries.map(rangeOf).some(({ from, end }) => rights.value.canRead(from, end));
  const dialog = asked && { selection: asked.entries, onComplete: asked.clear, onClose: () => setAsked(undefined) };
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
        <p class="muted">{search ? t('search.none') : noKeysText(rights.value, prefix)}</p>
      ) : (
        <DataTable
          label={t('folder.content')}
          rows={rows}
          columns={columnsOf(prefix, revision === undefined)}
          nameOf={({ entry }) => showKey(nameOf(entry))}
          order={{ id: 'name', desc: false }}
          onSort={setSortedBy}
          actions={isSelectable ? actions : undefined}
        />
      )}
      {asked?.kind === 'delete' && <DeleteDialog {...dialog!} />}
      {asked?.kind === 'export' && <ExportDialog {...{ prefix, revision }} {...dialog!} />}
      {asked?.kind === 'restore' && <RestoreDialog revision={revision!} {...dialog!} />}
      {(asked?.kind === 'move' || asked?.kind === 'duplicate') && (
        <MoveDialog kind={asked.kind} sources={asked.entries} from={prefix} {...dialog!} />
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
        <span title={keyLabel(nameOf(entry))}>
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
      class: 'number revision if-large',
      sortKey: ({ details }) => details?.modRevision,
      cell: ({ details }) => details?.modRevision,
    },
    {
      id: 'lease',
      title: t('fact.lease'),
      class: 'number',
      sortKey: ({ details, deadlineMs }) => (isNow ? deadlineMs : details?.lease || undefined),
      isAscendingFirst: true,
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
    <Concealed isSecret={isSecretName(entry.key) || containsSecret(summary)}>
      <span class="id">{summary}</span>
    </Concealed>
  ) : (
    <span class="muted">{t(summary === '' ? 'value.none' : 'value.binary')}</span>
  );
}
