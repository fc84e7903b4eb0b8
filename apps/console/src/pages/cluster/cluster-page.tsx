import { assessHealth } from '@kontiki/diagnosis';
import type { JSX } from 'preact';
import { readQuotas } from '../../api/quotas.js';
import { t } from '../../i18n/index.js';
import { numberText } from '../../i18n/number-text.js';
import { useSession } from '../../session/session.js';
import { Loading } from '../../ui/loading.js';
import { usePolling } from '../../ui/polling.js';
import { sizeText } from '../../ui/size-text.js';
import { Problem } from '../../ui/task.js';
import { CertificateExpiry } from './certificate-expiry.js';
import { type ClusterState, type MemberState, readCluster } from './cluster-state.js';
import { ConsoleLink } from './console-link.js';
import { quotaWarnings } from './full-quotas.js';
import { Health } from './health.js';
import { Load } from './load.js';
import { LostQuorum } from './lost-quorum.js';
import { Maintenance } from './maintenance.js';
import { Members } from './members.js';
import { Quotas } from './quotas.js';
import { Rebuilds } from './rebuilds.js';
import { SlowRequests } from './slow-requests.js';

const REFRESH_MS = 3000;

/** The members of the cluster, the database of this one, its load, and their maintenance. */
export function ClusterPage(): JSX.Element {
  const { gateway, settings, rights, isQuorumLost } = useSession();
  const { result: state, error, refresh: onChanged } = usePolling((signal) => readCluster(gateway, signal), REFRESH_MS);
  // If the member does not respond, the error above says so.
  const { result: quotas = [] } = usePolling((signal) => readQuotas(gateway, signal), REFRESH_MS);
  const { isRoot } = rights.value;
  const isReadOnly = settings.isReadOnly || !isRoot;
  // Without a quorum, a read that needs a login only times out. The shell learns of the loss earlier.
  const isCurrent =
    state !== undefined && error === undefined && (!isQuorumLost.value || assessHealth(state.members).isQuorumLost);
  return (
    <div class="page">
      {!isCurrent && <LostQuorum />}
      <Problem error={error} />
      {error !== undefined && state !== undefined && <OtherConsoles members={state.members} />}
      {state === undefined && error === undefined && <Loading />}
      {state !== undefined && (
        <>
          {isCurrent && <Health state={state} warnings={quotaWarnings(state, quotas)} />}
          <CertificateExpiry members={state.members} />
          <Rebuilds />
          <Facts state={state} />
          <Members state={state} isReadOnly={isReadOnly} onChanged={onChanged} />
          <Quotas quotas={quotas} />
          {isRoot && <Maintenance state={state} isReadOnly={isReadOnly} onChanged={onChanged} />}
          <Load />
          {isRoot && <SlowRequests />}
        </>
      )}
    </div>
  );
}

/** Links to the consoles of the other members, for when this one does not respond. */
function OtherConsoles({ members }: { readonly members: readonly MemberState[] }): JSX.Element {
  return (
    <p class="links">
      {t('cluster.elsewhere')}{' '}
      {members
        .filter(({ isThis }) => !isThis)
        .map((member) => (
          <ConsoleLink key={member.id} member={member} />
        ))}
    </p>
  );
}

function Facts({ state }: { readonly state: ClusterState }): JSX.Element {
  const { members, sizeBytes, usedBytes, quotaBytes, term, revision, version } = state;
  const leader = members.find(({ isLeader }) => isLeader);
  const facts: readonly (readonly [string, string])[] = [
    [t('cluster.leader'), leader === undefined ? t('cluster.noLeader') : leader.name || leader.id],
    [t('cluster.term'), numberText(term)],
    [t('fact.revision'), String(revision)],
    [t('cluster.version'), version],
  ];
  return (
    <section class="card overview">
      <dl class="facts large">
        {facts.map(([label, value]) => (
          <div key={label}>
            <dt>{label}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      <div class="quota">
        <span>
          {t('cluster.database')}{' '}
          <strong>
            {quotaBytes === 0
              ? sizeText(sizeBytes)
              : t('cluster.ofQuota', { size: sizeText(sizeBytes), quota: sizeText(quotaBytes) })}
          </strong>{' '}
          <span class="muted">· {t('cluster.used', { used: sizeText(usedBytes) })}</span>
        </span>
        {quotaBytes > 0 && (
          <meter
            aria-label={t('cluster.database')}
            value={sizeBytes}
            max={quotaBytes}
            high={quotaBytes * 0.8}
            optimum={0}
          />
        )}
        <a href="#/keys?folder=%5C&tab=usage">{t('usage.title')}</a>
      </div>
    </section>
  );
}
