import { GAPS, type MemberSearch } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { t, timeText } from '../../i18n/index.js';

/** Says for each member what a search has covered, and what it has not. */
export function AuditCoverage({ searches }: { readonly searches: readonly MemberSearch[] }): JSX.Element {
  return (
    <div class="coverage">
      {searches.map((search) => {
        const { id, name, since, next, expired, problem, keys = 'plain' } = search;
        const limits = [
          problem !== undefined ? t(`audit.problem.${problem}`) : next !== undefined && t('audit.partial'),
          keys !== 'plain' && t(`audit.keys.${keys}`),
          ...GAPS.map((gap) => search[gap] && t(`audit.gap.${gap}`, { count: search[gap] })),
        ].filter(Boolean);
        return (
          <p key={id} class={limits.length > 0 ? 'note' : 'muted'}>
            <strong>{name}</strong> {since && t('audit.since', { time: timeText(new Date(since)) })}{' '}
            {expired ? t('audit.expired', { count: expired }) : ''} {limits.join(' ')}
          </p>
        );
      })}
      <p class="muted">{t('audit.scope')}</p>
    </div>
  );
}
