import type { JSX } from 'preact';
import { readLease, revokeLease } from '../../api/leases.js';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { Confirm } from '../../ui/confirm.js';
import { Dialog } from '../../ui/dialog.js';
import { Loading } from '../../ui/loading.js';
import { usePolling } from '../../ui/polling.js';
import { Problem } from '../../ui/task.js';
import { keyLabel } from '../../values/key-label.js';
import { KeyList } from '../actions/key-list.js';

const REFRESH_MS = 2000;

interface RevokeDialogProps {
  readonly id: string;
  readonly onRevoked: () => void;
  readonly onClose: () => void;
}

/** Names a lease and all keys that end with it, and revokes it. */
export function RevokeDialog({ id, onRevoked, onClose }: RevokeDialogProps): JSX.Element {
  const { gateway } = useSession();
  const { result, error } = usePolling(async (signal) => ({ lease: await readLease(gateway, id, signal) }), REFRESH_MS);
  const title = t('lease.revokeTitle', { lease: id });
  if (result?.lease === undefined) {
    return (
      <Dialog {...{ title, onClose }}>
        {result ? <p>{t('lease.gone')}</p> : error ? <Problem error={error} /> : <Loading needsLeader />}
      </Dialog>
    );
  }
  const { keys } = result.lease;
  return (
    <Confirm
      {...{ title, onClose }}
      action={t('lease.revoke')}
      isDangerous
      run={(): Promise<void> => revokeLease(gateway, id).then(onRevoked)}
    >
      <p>{t('lease.revokeExplained', { count: keys.length })}</p>
      <KeyList items={keys.toSorted()} render={keyLabel} />
    </Confirm>
  );
}
