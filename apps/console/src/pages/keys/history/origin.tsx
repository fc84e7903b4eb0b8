import type { JSX } from 'preact';
import { t } from '../../../i18n/index.js';
import { Written } from '../../../ui/written.js';
import type { Authors } from './use-authors.js';

interface OriginProps {
  readonly revision: number;
  readonly authors: Authors;
}

/** When and by whom a revision was written. */
export function Origin({ revision, authors: { calls } }: OriginProps): JSX.Element {
  const line = calls.get(revision);
  if (line === undefined) {
    return (
      <>
        <Written revision={revision} />
        {calls.has(revision) && <span class="muted written">{t('history.authorUnknown')}</span>}
      </>
    );
  }
  const { user, from = '' } = line;
  return (
    <>
      <Written revision={revision} />
      <span class="written" title={from}>
        {user ? t('history.author', { user }) : t('history.anonymous', { from })}
      </span>
    </>
  );
}

/** Says how to record authors, if one is unknown and a member keeps no audit log. */
export function AuthorsNote({ authors: { calls, lacksLog } }: Pick<OriginProps, 'authors'>): JSX.Element | null {
  return lacksLog && [...calls.values()].includes(undefined) ? <p class="muted">{t('history.noAuditLog')}</p> : null;
}
