import { assessHealth } from '@kontiki/diagnosis';
import type { JSX } from 'preact';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { usePolling } from '../../ui/polling.js';
import { readConnections } from './cluster-state.js';
import { Health } from './health.js';

const REFRESH_MS = 3000;

/**
 * Says that this member is cut off from the majority, and nothing otherwise. It needs no login: without a quorum there is
 * none, and calls that need one only time out.
 */
export function LostQuorum(): JSX.Element | null {
  const { gateway } = useSession();
  const { result: members, error } = usePolling((signal) => readConnections(gateway, signal), REFRESH_MS);
  if (members === undefined || error !== undefined) return null;
  if (!assessHealth(members).isQuorumLost) return null;
  return (
    <Health state={{ members, alarms: [] }}>
      <p>{t('health.noLogin')}</p>
    </Health>
  );
}
