import { showKey } from '@kontiki/transfer';
import type { JSX } from 'preact';
import type { Quota } from '../../api/quotas.js';
import { t } from '../../i18n/index.js';
import { numberText } from '../../i18n/number-text.js';
import { type Column, DataTable } from '../../ui/data-table.js';
import { sizeText } from '../../ui/size-text.js';
import { NEARLY_FULL } from './full-quotas.js';

type Format = (amount: number) => string;

/** The usage and limits of the prefixes that have a quota. */
export function Quotas({ quotas }: { readonly quotas: readonly Quota[] }): JSX.Element | null {
  if (quotas.length === 0) return null;
  const columns: readonly Column<Quota>[] = [
    { id: 'prefix', title: t('quotas.prefix'), sortKey: ({ prefix }) => prefix, cell: ({ prefix }) => showKey(prefix) },
    usageColumn(t('fact.size'), 'bytes', 'maxBytes', sizeText),
    usageColumn(t('keys'), 'keys', 'maxKeys', numberText),
    rateColumn('maxWrites', numberText),
    rateColumn('maxWriteBytes', sizeText),
  ];
  return (
    <section class="card">
      <h2>{t('quotas')}</h2>
      <p class="muted">{t('quotas.explained')}</p>
      <DataTable
        label={t('quotas')}
        rows={quotas}
        columns={columns}
        nameOf={({ prefix }) => prefix}
        order={{ id: 'bytes', desc: true }}
      />
    </section>
  );
}

function usageColumn(
  title: string,
  id: 'bytes' | 'keys',
  limit: 'maxBytes' | 'maxKeys',
  format: Format,
): Column<Quota> {
  const cell = ({ [id]: used, [limit]: max, isCounting }: Quota): JSX.Element | string => {
    if (isCounting) return t('quotas.counting');
    if (max === 0) return format(used);
    return (
      <div class="quota">
        {t('quotas.usage', { used: format(used), limit: format(max) })}
        <meter aria-label={title} value={used} max={max} high={max * NEARLY_FULL} optimum={0} />
      </div>
    );
  };
  return { id, title, cell, sortKey: (quota) => (quota[limit] === 0 ? undefined : quota[id] / quota[limit]) };
}

function rateColumn(id: 'maxWrites' | 'maxWriteBytes', format: Format): Column<Quota> {
  return {
    id,
    title: t(`quotas.${id}`),
    class: 'if-wide',
    sortKey: (quota) => quota[id] || undefined,
    cell: (quota) => (quota[id] === 0 ? '–' : format(quota[id])),
  };
}
