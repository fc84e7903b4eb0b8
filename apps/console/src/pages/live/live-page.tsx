import type { JSX } from 'preact';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { Choice } from '../../ui/choice.js';
import { Clients } from './clients.js';
import { Events, pausedFilterOf } from './events.js';
import { Leases } from './leases.js';

/** What happens now: events, leases with the locks and elections that depend on them, or who is connected. */
export function LivePage(): JSX.Element {
  const { router, user } = useSession();
  const tab = (['leases', 'clients'] as const).find((each) => each === router.route.value.params['tab']) ?? 'events';
  return (
    <div class="page">
      <Choice
        label={t('view')}
        options={[
          ['events', t('events')],
          ['leases', t('leases.tab')],
          ['clients', t('clients')],
        ]}
        value={tab}
        onChange={(next) => router.set(next === 'events' ? { ...pausedFilterOf(user.value), tab: '' } : { tab: next })}
      />
      {tab === 'events' ? <Events /> : tab === 'leases' ? <Leases /> : <Clients />}
    </div>
  );
}
