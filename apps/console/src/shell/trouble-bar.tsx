import { assessHealth } from '@kontiki/diagnosis';
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { t } from '../i18n/index.js';
import { readConnections, unconfirmedOf } from '../pages/cluster/cluster-state.js';
import { useSession } from '../session/session.js';
import { usePolling } from '../ui/polling.js';

const REFRESH_MS = 1500;

/**
 * Says above every page that members are gone or in trouble, that an alarm rejects writes, and what still works. It needs no login: without a quorum
 * there is none.
 * @param isExplained  the page below says all of it, and more
 */
export function TroubleBar({ isExplained }: { readonly isExplained: boolean }): JSX.Element | null {
  const { gateway, isQuorumLost, isLoginNeeded, recoveries } = useSession();
  const { result: members = [], error } = usePolling((signal) => readConnections(gateway, signal), REFRESH_MS);
  const health = assessHealth(members);
  const isLost = error === undefined && health.isQuorumLost;
  useEffect(() => {
    isQuorumLost.value = isLost;
  }, [isLost]);
  const isDown = isLost || error !== undefined;
  useEffect(() => (isDown ? () => void recoveries.value++ : undefined), [isDown]);
  if (isExplained) return null;
  const silent = [...health.disconnected, ...health.unstarted].map(({ id, name }) => name || id);
  const troubles = health.troubles.map(({ member, kind }) => `${member.name || member.id}: ${t(`trouble.${kind}`)}.`);
  const alarms = new Set(members.flatMap((member) => member.alarms));
  const alarmed = (['NOSPACE', 'CORRUPT'] as const).filter((each) => alarms.has(each)).map((each) => t(`bar.${each}`));
  const missing = silent.length > 0 ? [t('health.silent', { members: silent.join(', ') })] : [];
  const unconfirmed = unconfirmedOf(members).map(({ id, name }) => name || id);
  const [facts, consequence] =
    error !== undefined
      ? [[t('error.unavailable')], t('bar.unreachable')]
      : isLost
        ? [[t('health.noLeader'), ...missing], t(isLoginNeeded.value ? 'bar.noLogin' : 'bar.noQuorum')]
        : unconfirmed.length > 0
          ? [
              [...alarmed, t('health.unconfirmed', { members: unconfirmed.join(', ') }), ...missing, ...troubles],
              t('health.unconfirmedExplained'),
            ]
          : [
              [...alarmed, ...missing, ...troubles],
              silent.length > 0 ? t('health.silentExplained', { spare: health.spare }) : '',
            ];
  if (facts.length === 0) return null;
  return (
    <p class={`trouble ${error !== undefined || isLost || alarmed.length > 0 ? 'bad' : 'warning'}`} role="alert">
      <strong>{facts.join(' ')}</strong> {consequence}{' '}
      {isLost && isLoginNeeded.value ? t('health.quorumRemedy') : <a href="#/cluster">{t('bar.remedy')}</a>}
    </p>
  );
}
