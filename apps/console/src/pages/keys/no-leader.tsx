import type { JSX } from 'preact';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';

/** Says that the keys may be outdated. If the quorum is lost, the shell says that and more. */
export function NoLeader(): JSX.Element | null {
  const { keys, isQuorumLost } = useSession();
  if (!keys.isOutdated.value || isQuorumLost.value) return null;
  return (
    <p class="problem no-leader" role="alert">
      <strong>{t('keys.unconfirmed')}</strong> {t('keys.outdated')} <a href="#/cluster">{t('keys.toCluster')}</a>
    </p>
  );
}
