import type { JSX } from 'preact';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { Choice } from '../../ui/choice.js';
import { Events } from './events.js';
import { Leases } from './leases.js';

/** What happens now: events, or leases with the locks and elections that depend on them. */
export function LivePage(): JSX.Element {
  const { router } = useSession();
  const tab = router.route.value.params['tab'] === 'leases' ? 'leases' : 'events';
  return (
    <div class="page">
      <Choice
        label={t('view')}
        options={[
          ['events', t('events')],
          ['leases', t('leases.tab')],
        ]}
        value={tab}
        onChange={(next) => router.set({ tab: next === 'events' ? '' : next })}
      />
      {tab === 'events' ? <Events /> : <Leases />}
    </div>
  );
}
