import { endOfPrefix, type Key, parseKey } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { t } from '../../../i18n/index.js';
import { layout, separator } from '../../../session/layout.js';
import { useSession } from '../../../session/session.js';
import { Choice } from '../../../ui/choice.js';
import { Filter } from '../../../ui/filter.js';
import { Problem, useTask } from '../../../ui/task.js';
import { withoutWildcards } from '../../../values/search-words.js';
import { OwnKeys } from '../../access/own-keys.js';
import { selecting } from '../links/links.js';
import { KeySearch, type SearchPage } from './key-search.js';
import { KeyTree, type ListFolder, type TreeRow } from './key-tree.js';
import { noKeysText } from './no-keys-text.js';
import { TreeView } from './tree-view.js';
import { type Changes, useFollowing } from './use-changes.js';

interface KeyBrowserProps {
  readonly revision: number | undefined;
  /** A key, or the prefix of a folder. */
  readonly selected: Key;
  readonly changes: Changes;
  readonly onSelect: (row: Exclude<TreeRow, { kind: 'more' }>) => void;
}

/** See `useFollowing`. */
const REST_FACTOR = 10;

/** All keys as a tree or a list, and a search. */
export function KeyBrowser({ revision, selected, changes, onSelect }: KeyBrowserProps): JSX.Element {
  const { router } = useSession();
  const { prefix: shownPrefix = '', find = '', values = '' } = router.route.value.params;
  const prefix = parseKey(shownPrefix);
  const divider = layout.value === 'tree' ? separator.value : '';
  return (
    <>
      <search class="filters">
        <Filter name="prefix" label={t('filter.prefix')} hint={t('filter.prefixHint')} />
        <Filter name="find" label={t('filter.text')} hint={t('filter.textHint')} shortcut="/" />
        <div class="bar">
          <label class="check">
            <input
              type="checkbox"
              checked={values !== ''}
              onChange={(event) => router.set({ values: event.currentTarget.checked ? '1' : '' }, true)}
            />
            {t('filter.values')}
          </label>
          <span class="space" />
          {find === '' && <Layout />}
        </div>
        <OwnKeys page="keys" />
      </search>
      {find === '' ? (
        <Tree
          key={`${revision} ${divider} ${prefix}`}
          {...{ revision, prefix, selected, changes, onSelect }}
          separator={parseKey(divider)}
        />
      ) : (
        <Results
          // A search takes too long to follow every change. It is repeated after the user's own ones, and on request.
          key={`${revision} ${prefix} ${find} ${values} ${changes.own}`}
          {...{ revision, prefix, selected, onSelect, find }}
          inValues={values !== ''}
        />
      )}
    </>
  );
}

/** How keys are shown that are not searched. */
function Layout(): JSX.Element {
  return (
    <>
      <Choice
        label={t('layout')}
        options={[
          ['tree', t('layout.tree')],
          ['list', t('layout.list')],
        ]}
        value={layout.value}
        onChange={(next) => {
          layout.value = next;
        }}
      />
      {layout.value === 'tree' && (
        <input
          class="separator"
          aria-label={t('separator')}
          title={t('separator')}
          maxLength={8}
          value={separator.value}
          onInput={(event) => {
            separator.value = event.currentTarget.value;
          }}
        />
      )}
    </>
  );
}

interface TreeProps extends KeyBrowserProps {
  readonly prefix: Key;
  readonly separator: string;
}

function Tree({ revision, prefix, separator: divider, selected, changes, onSelect }: TreeProps): JSX.Element {
  const { keys, rights } = useSession();
  const task = useTask();
  const tree = useMemo(() => {
    const list: ListFolder = (folder, from) =>
      keys.list({ prefix: folder, from, separator: divider, hasCounts: true, revision });
    return new KeyTree(list, divider, prefix);
  }, [keys, revision, divider, prefix]);
  const isOpened = useRef(false);
  const read = async (): Promise<void> => {
    if (isOpened.current) return tree.reload();
    await tree.open();
    isOpened.current = true;
    // A user who may not read all keys begins at her first ones.
    const shown = selected || (rights.peek().firstReadable(prefix, endOfPrefix(prefix))?.from ?? '');
    if (shown.startsWith(prefix) && (selected !== '' || shown > (prefix || '\0'))) await tree.reveal(shown);
  };
  useFollowing(() => task.read(read), changes, REST_FACTOR);
  const revealed = useRef(selected);
  useEffect(() => {
    // It was chosen in a table or by a link.
    if (selected !== revealed.current && selected.startsWith(prefix)) void task.read(() => tree.reveal(selected));
    revealed.current = selected;
  }, [selected]);
  const rows = tree.rows.value;
  return (
    <>
      <Problem error={task.error} />
      {rows.length === 0 && tree.isLoaded && task.error === undefined && (
        <p class="muted inset">{noKeysText(rights.value, prefix)}</p>
      )}
      <TreeView
        rows={rows}
        selected={selected}
        found={divider === '' ? '' : undefined}
        onSelect={onSelect}
        onToggle={(folder, isOpen) => void task.read(async () => (isOpen ? tree.open(folder) : tree.close(folder)))}
        onMore={(folder) => void task.read(() => tree.loadMore(folder))}
      />
    </>
  );
}

interface ResultsProps extends Omit<KeyBrowserProps, 'changes'> {
  readonly prefix: Key;
  readonly find: string;
  readonly inValues: boolean;
}

function Results({ revision, prefix, find, inValues, selected, onSelect }: ResultsProps): JSX.Element {
  const { keys, router } = useSession();
  const task = useTask();
  const [isStopped, setStopped] = useState(false);
  const search = useMemo(() => {
    const read = async (from: Key): Promise<SearchPage> => {
      const { entries, ...page } = await keys.list({
        prefix,
        from,
        find: parseKey(withoutWildcards(find)),
        inValues,
        revision,
      });
      return { ...page, matches: entries.flatMap((entry) => ('key' in entry ? [entry.key] : [])) };
    };
    return new KeySearch(read, prefix);
  }, [keys, find, inValues, revision, prefix]);
  const more = (): void => void task.read(() => search.loadMore());
  useEffect(() => {
    more();
    return () => search.stop();
  }, [search]);
  const { searched, isComplete } = search.progress.value;
  const found = search.matches.value.map((key): TreeRow => ({ kind: 'key', key, name: key, depth: 0 }));
  const isOpenEnded = !isComplete && !isStopped && !task.isBusy && task.error === undefined;
  return (
    <>
      <Problem error={task.error} />
      <p class="muted inset bar" role="status">
        {t(isComplete ? 'search.complete' : 'search.partial', { found: found.length, searched })}
        {task.isBusy && (
          <button
            type="button"
            onClick={() => {
              search.stop();
              setStopped(true);
            }}
          >
            {t('search.stop')}
          </button>
        )}
        {found.length > 0 && (
          <button type="button" onClick={() => router.set({ ...selecting(), tab: 'found' })}>
            {t('search.select')}
          </button>
        )}
      </p>
      <TreeView
        rows={isOpenEnded ? [...found, { kind: 'more', prefix, depth: 0 }] : found}
        selected={selected}
        found={find}
        onSelect={onSelect}
        onToggle={() => {}}
        onMore={more}
      />
    </>
  );
}
