import type { ComponentChildren, JSX } from 'preact';
import { t } from '../../i18n/index.js';
import { type ClusterState, quorumOf } from './cluster-state.js';

interface HealthProps {
  readonly state: Pick<ClusterState, 'members' | 'alarms'>;
  readonly children?: ComponentChildren;
}

/** Whether the cluster works, and what to do if it does not. */
export function Health({ state, children }: HealthProps): JSX.Element {
  const { members, alarms } = state;
  const { voters, connected, needed } = quorumOf(members);
  const silent = members.filter(({ isConnected, name }) => !isConnected && name !== '').map(nameOf);
  const unstarted = members.filter(({ isConnected, name }) => !isConnected && name === '').map(nameOf);
  const hasLeader = members.some(({ isLeader }) => isLeader);
  const troubles = members.flatMap((member) => member.trouble.map((kind) => ({ kind, member: nameOf(member) })));
  const isGood = hasLeader && troubles.length === 0 && silent.length + unstarted.length === 0 && alarms.length === 0;
  return (
    <div class={`health ${isGood ? 'good' : hasLeader && alarms.length === 0 ? 'warning' : 'bad'}`} role="status">
      {!hasLeader && (
        <p>
          <strong>{t('health.noLeader')}</strong> {t('health.noLeaderExplained', { needed, voters, connected })}{' '}
          {t(connected >= needed ? 'health.electing' : 'health.stillWorks')}
        </p>
      )}
      {alarms.map(({ memberId, name }) => (
        <p key={`${memberId} ${name}`}>
          <strong>{name}</strong>{' '}
          {t(name === 'NOSPACE' ? 'alarm.space' : memberId === '0' ? 'alarm.differ' : 'alarm.corrupt', {
            member: nameOf(members.find(({ id }) => id === memberId) ?? { id: memberId, name: '' }),
          })}{' '}
          {name === 'NOSPACE' && <a href="#/keys?folder=%5C&tab=usage">{t('usage.title')}</a>}
        </p>
      ))}
      {troubles.map(({ kind, member }) => (
        <p key={`${member} ${kind}`}>
          <strong>
            {member}: {t(`trouble.${kind}`)}.
          </strong>{' '}
          {t(`trouble.${kind}Remedy`)}
        </p>
      ))}
      {silent.length > 0 && (
        <p>
          <strong>{t('health.silent', { members: silent.join(', ') })}</strong>{' '}
          {hasLeader && t('health.silentExplained', { spare: Math.max(0, connected - needed) })}{' '}
          {t(connected >= needed ? 'health.remedy' : 'health.quorumRemedy')}
        </p>
      )}
      {unstarted.length > 0 && (
        <p>
          <strong>{t('health.unstarted', { members: unstarted.join(', ') })}</strong> {t('health.unstartedRemedy')}
        </p>
      )}
      {isGood && (
        <p>
          <strong>{t('health.good')}</strong>{' '}
          {t(voters === 1 ? 'health.single' : 'health.spare', { voters, spare: voters - needed })}
        </p>
      )}
      {children}
    </div>
  );
}

function nameOf({ id, name }: { readonly id: string; readonly name: string }): string {
  return name || id;
}
