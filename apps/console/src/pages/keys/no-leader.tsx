import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { t } from '../../i18n/index.js';

const RETRY_MS = 3000;

/** Says that the keys may be outdated, and reads them again until there is a leader. */
export function NoLeader({ onRetry }: { readonly onRetry: () => void }): JSX.Element {
  useEffect(() => {
    const timer = setInterval(onRetry, RETRY_MS);
    return () => clearInterval(timer);
  }, []);
  return (
    <p class="problem no-leader" role="alert">
      <strong>{t('keys.unconfirmed')}</strong> {t('keys.outdated')} <a href="#/cluster">{t('keys.toCluster')}</a>
    </p>
  );
}
