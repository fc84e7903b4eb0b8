import type { JSX } from 'preact';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { usePolling } from '../../ui/polling.js';

/** Of a rebuild that has not ended, in their order. */
const PHASES = ['ADDING', 'JOINING', 'PROMOTING'] as const;

interface RebuildsBody {
  /** Without a phase it is the first one. */
  readonly rebuilds?: readonly {
    readonly ID: string;
    readonly name?: string;
    readonly phase?: (typeof PHASES)[number];
  }[];
}

const REFRESH_MS = 3000;

/** The members whose data the cluster is replacing, each with its step. */
export function Rebuilds(): JSX.Element | null {
  const { gateway, isQuorumLost } = useSession();
  const read = async (signal: AbortSignal): Promise<RebuildsBody> =>
    isQuorumLost.peek() ? {} : gateway.call('cluster/rebuild/list', {}, signal);
  // The call needs a leader. If there is none, the page above says so.
  const { rebuilds = [] } = usePolling(read, REFRESH_MS).result ?? {};
  if (rebuilds.length === 0) return null;
  return (
    <div class="health warning" role="status">
      {rebuilds.map(({ ID, name = '', phase = 'ADDING' }) => (
        <p key={ID}>
          <strong>
            {t('rebuild.running', { member: name, step: PHASES.indexOf(phase) + 1, steps: PHASES.length })}
          </strong>{' '}
          {t(`rebuild.${phase}`)}
        </p>
      ))}
    </div>
  );
}
