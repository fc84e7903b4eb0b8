import type { JSX } from 'preact';
import { t } from '../i18n/index.js';
import { useSession } from '../session/session.js';

/** Stands for content that is being read. It appears only if that takes a moment. */
export function Loading({ needsLeader = false }: { readonly needsLeader?: boolean }): JSX.Element {
  const { isQuorumLost } = useSession();
  return (
    <p class="muted loading" role="status">
      {t(needsLeader && isQuorumLost.value ? 'loading.needsLeader' : 'loading')}
    </p>
  );
}
