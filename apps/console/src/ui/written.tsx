import { timeOf } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { t, timeText } from '../i18n/index.js';
import { useSession } from '../session/session.js';

/** When a revision was written, as far as the member knows. */
export function Written({ revision }: { readonly revision: number }): JSX.Element | null {
  const session = useSession();
  const revisions = session.revisions.value;
  useEffect(() => {
    // Without it the page says less, but is complete.
    if (revision > revisions.newest) session.readRevisions().catch(() => {});
  }, [session, revision]);
  const time = timeOf(revisions, revision, session.auditedTimes.value);
  if (time === undefined) return null;
  const { date, isUpperBound, earliest, isExact } = time;
  const text = timeText(date);
  if (isUpperBound)
    return (
      <span class="muted written" title={t('time.before', { time: text })}>
        {t('time.unknown')}
      </span>
    );
  return (
    <time dateTime={date.toISOString()} class="muted written" title={isExact ? undefined : t('time.estimated')}>
      {earliest === undefined ? `${isExact ? '' : '~'}${text}` : `${timeText(earliest)} – ${text}`}
    </time>
  );
}
