import { assessHealth } from '@kontiki/diagnosis';
import type { ComponentChildren, JSX } from 'preact';
import { t } from '../../i18n/index.js';
import { type ClusterState, unconfirmedOf } from './cluster-state.js';
import type { Warning } from './full-quotas.js';

interface HealthProps {
  readonly state: Pick<ClusterState, 'members' | 'alarms'>;
  readonly warnings?: readonly Warning[];
  readonly children?: ComponentChildren;
}

/** Whether the cluster works, and what to do if it does not. */
export function Health({ state, warnings = [], children }: HealthProps): JSX.Element {
  const { members, alarms } = state;
  const hasLeader = members.some(({ isLeader }) => isLeader);
  const health = assessHealth(members, { hasLeader, hasAlarm: alarms.length > 0 });
  const unconfirmed = unconfirmedOf(members).map(nameOf);
  const level = health.level === 'good' && warnings.length + unconfirmed.length > 0 ? 'warning' : health.level;
  const { voters, connected, needed, spare, isQuorumLost, troubles } = health;
  const silent = health.disconnected.map(nameOf);
  const unstarted = health.unstarted.map(nameOf);
  return (
    <div class={`health ${level}`} role="status">
      {!hasLeader && (
        <p>
          <strong>{t('health.noLeader')}</strong> {t('health.noLeaderExplained', { needed, voters, connected })}{' '}
          {t(isQuorumLost ? 'health.stillWorks' : 'health.electing')}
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
        <p key={`${member.id} ${kind}`}>
          <strong>
            {nameOf(member)}: {t(`trouble.${kind}`)}.
          </strong>{' '}
          {t(`trouble.${kind}Remedy`)}
        </p>
      ))}
      {unconfirmed.length > 0 && (
        <p>
          <strong>{t('health.unconfirmed', { members: unconfirmed.join(', ') })}</strong>{' '}
          {t('health.unconfirmedExplained')}
        </p>
      )}
      {silent.length > 0 && (
        <p>
          <strong>{t('health.silent', { members: silent.join(', ') })}</strong>{' '}
          {hasLeader && unconfirmed.length === 0 && t('health.silentExplained', { spare })}{' '}
          {t(isQuorumLost ? 'health.quorumRemedy' : 'health.remedy')}
        </p>
      )}
      {unstarted.length > 0 && (
        <p>
          <strong>{t('health.unstarted', { members: unstarted.join(', ') })}</strong> {t('health.unstartedRemedy')}
        </p>
      )}
      {warnings.map(({ title, remedy }) => (
        <p key={title}>
          <strong>{title}</strong> {remedy}
        </p>
      ))}
      {level === 'good' && (
        <p>
          <strong>{t('health.good')}</strong> {t(voters === 1 ? 'health.single' : 'health.spare', { voters, spare })}
        </p>
      )}
      {children}
    </div>
  );
}

function nameOf({ id, name }: { readonly id: string; readonly name: string }): string {
  return name || id;
}
