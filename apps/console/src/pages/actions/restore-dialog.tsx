import { planRestore, type RestorePlan, type Selected } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { Check } from '../../ui/check.js';
import { ChangesPreview } from './changes-preview.js';
import { LeftOut } from './left-out.js';
import { PlanDialog } from './plan-dialog.js';
import { subjectOf } from './subject.js';
import { usePlan } from './use-plan.js';

interface RestoreDialogProps {
  readonly selection: readonly Selected[];
  readonly revision: number;
  readonly onComplete?: () => void;
  readonly onClose: () => void;
}

/** Shows how keys differ from an earlier revision, and gives them the values that they had. */
export function RestoreDialog({ selection, revision, ...props }: RestoreDialogProps): JSX.Element {
  const { transferStore } = useSession();
  const [deletesLater, setDeletesLater] = useState(false);
  const [recreatesLeased, setRecreatesLeased] = useState(false);
  const [dropsEndedLeases, setDropsEndedLeases] = useState(false);
  // The boxes stay while a plan is made, and if it is refused: deleting the later keys can make room in a full prefix.
  const [{ later, leased, expired }, onCompared] = useState<Pick<RestorePlan, 'later' | 'leased' | 'expired'>>({
    later: 0,
    leased: [],
    expired: [],
  });
  const planning = usePlan(
    (options) =>
      planRestore(
        transferStore,
        { selection, source: revision, deletesLater, recreatesLeased, dropsEndedLeases },
        { ...options, onCompared },
      ),
    [deletesLater, recreatesLeased, dropsEndedLeases],
  );
  const { result: plan } = planning;
  const subject = subjectOf(selection);
  const action = t('restore.count', { count: plan?.count ?? 0 });
  return (
    <PlanDialog
      kind="restore"
      title={t('restore.title', { revision })}
      {...{ subject, action, planning }}
      {...props}
      isWide
    >
      <p>
        <strong class="key-name">{subject}</strong>
      </p>
      <p>{t('restore.explained')}</p>
      {(later > 0 || deletesLater) && (
        <Check label={t('restore.later', { count: later })} isOn={deletesLater} onChange={setDeletesLater} />
      )}
      <LeftOut keys={plan?.tooLarge ?? []} reason="restore.tooLarge" />
      <LeftOut keys={leased} reason="undo.leased">
        <Check label={t('undo.recreateLeased')} isOn={recreatesLeased} onChange={setRecreatesLeased} />
      </LeftOut>
      <LeftOut keys={expired} reason="restore.expired">
        <Check label={t('restore.dropLeases')} isOn={dropsEndedLeases} onChange={setDropsEndedLeases} />
      </LeftOut>
      {plan !== undefined && <ChangesPreview plan={plan} wanted={t('time.then', { revision })} />}
    </PlanDialog>
  );
}
