import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { Confirm } from '../../ui/confirm.js';
import { sizeText } from '../../ui/size-text.js';
import { type ClusterState, idOf } from './cluster-state.js';
import { ConsoleLink } from './console-link.js';
import { Snapshot } from './snapshot.js';

interface MaintenanceProps {
  readonly state: ClusterState;
  readonly isReadOnly: boolean;
  readonly onChanged: () => void;
}

/** What cannot be undone comes last. */
const ACTIONS = ['defragment', 'disarm', 'compact'] as const;
type Action = (typeof ACTIONS)[number];

/** Snapshots, compaction, defragmentation and alarms. */
export function Maintenance({ state, isReadOnly, onChanged }: MaintenanceProps): JSX.Element {
  const { gateway } = useSession();
  const [asked, setAsked] = useState<Action>();
  const [revision, setRevision] = useState('');
  const hasAlarms = state.alarms.length > 0;
  const hasLeader = state.members.some(({ isLeader }) => isLeader);
  const others = state.members.filter(({ isThis }) => !isThis);
  const ask = (action: Action): void => {
    setRevision('');
    setAsked(action);
  };
  const run = async (): Promise<void> => {
    if (asked === 'compact')
      await gateway.call('kv/compaction', { revision: String(Number(revision)), physical: true });
    if (asked === 'defragment') await gateway.call('maintenance/defragment', {});
    if (asked === 'disarm') {
      for (const { memberId, name } of state.alarms)
        await gateway.call('maintenance/alarm', { action: 'DEACTIVATE', memberID: idOf(memberId), alarm: name });
    }
    onChanged();
  };
  return (
    <section class="card">
      <h2>{t('maintenance')}</h2>
      <ul class="tasks">
        <Snapshot mayBeStale={!hasLeader} />
        {(isReadOnly ? [] : ACTIONS).map((action) => (
          <li key={action}>
            <button
              type="button"
              onClick={() => ask(action)}
              disabled={(action === 'disarm' && !hasAlarms) || (action !== 'defragment' && !hasLeader)}
            >
              {t(action)}
            </button>
            <span class="muted">{t(action === 'disarm' && !hasAlarms ? 'disarm.none' : `${action}.purpose`)}</span>
          </li>
        ))}
      </ul>
      {asked !== undefined && (
        <Confirm
          title={t(asked)}
          action={t(asked)}
          isDangerous={asked === 'compact'}
          run={run}
          onClose={() => setAsked(undefined)}
        >
          <p>{t(`${asked}.explained`, { free: sizeText(Math.max(0, state.sizeBytes - state.usedBytes)) })}</p>
          {asked === 'defragment' && others.length > 0 && (
            <p class="links">
              {t('defragment.others')}{' '}
              {others.map((member) => (
                <ConsoleLink key={member.id} member={member} />
              ))}
            </p>
          )}
          {asked === 'compact' && (
            <label class="field">
              {t('compact.revision')}
              <input
                type="number"
                min={1}
                max={state.revision}
                required
                value={revision}
                onInput={(event) => setRevision(event.currentTarget.value)}
              />
            </label>
          )}
          {asked === 'compact' && <p class="muted">{t('compact.current', { revision: state.revision })}</p>}
        </Confirm>
      )}
    </section>
  );
}
