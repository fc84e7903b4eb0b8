import { type Key, parseKey } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { t } from '../../../i18n/index.js';
import { withoutWildcards } from '../../../values/search-words.js';
import type { Changes } from '../browse/use-changes.js';
import { FolderTable } from './folder-table.js';

interface SearchDetailsProps {
  readonly prefix: Key;
  /** As it was typed. */
  readonly find: string;
  readonly inValues: boolean;
  readonly revision: number | undefined;
  readonly isReadOnly: boolean;
  readonly changes: Changes;
}

/** The results of a search as a table, in which they can be selected. A search is repeated only on request. */
export function SearchDetails({ find, inValues, changes, ...table }: SearchDetailsProps): JSX.Element {
  return (
    <article class="details">
      <h2>{t('search.title', { text: find })}</h2>
      <FolderTable
        {...table}
        separator=""
        search={{ find: parseKey(withoutWildcards(find)), inValues }}
        changes={{ own: changes.own, noticed: 0 }}
      />
    </article>
  );
}
