import { planUndo, type UndoPlan, type Write } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { Check } from '../../ui/check.js';
import { ChangesPreview } from './changes-preview.js';
import { LeftOut } from './left-out.js';
import { PlanDialog } from './plan-dialog.js';
import { usePlan } from './use-plan.js';

interface UndoDialogProps {
  readonly subject: string;
  readonly readWrites: (signal: AbortSignal) => Promise<readonly Write[]>;
  readonly onComplete?: () => void;
  readonly onClose: () => void;
}

/** Shows which writes can be taken back and which cannot, and takes them back. */
export function UndoDialog({ subject, readWrites, ...props }: UndoDialogProps): JSX.Element {
  const { transferStore } = useSession();
  const [recreatesLeased, setRecreatesLeased] = useState(false);
  const [dropsEndedLeases, setDropsEndedLeases] = useState(false);
  // The boxes stay while a plan is made, and if it is refused.
  const [{ leased, expired }, onCompared] = useState<Pick<UndoPlan, 'leased' | 'expired'>>({ leased: [], expired: [] });
  const [limitation, setLimitation] = useState<'undo.partial' | 'undo.permitted'>();
  const planning = usePlan(
    async (options) => {
      const writes = await readWrites(options.signal);
      const isPartial = writes.some((write) => write.isPartial);
      setLimitation(
        writes.some((write) => write.isFolderOnly) ? 'undo.partial' : isPartial ? 'undo.permitted' : undefined,
      );
      return planUndo(transferStore, { writes, recreatesLeased, dropsEndedLeases }, { ...options, onCompared });
    },
    [recreatesLeased, dropsEndedLeases],
  );
  const { result: plan } = planning;
  const action = plan === undefined ? t('action.undo') : t('undo.count', { count: plan.count });
  return (
    <PlanDialog kind="undo" title={t('undo.title')} {...{ subject, action, planning }} {...props} isWide>
      <p>
        <strong class="key-name">{subject}</strong>
      </p>
      <p>{t('undo.explained')}</p>
      {limitation !== undefined && <p class="note">{t(limitation)}</p>}
      <LeftOut keys={plan?.changedSince ?? []} reason="undo.since" />
      <LeftOut keys={plan?.kept ?? []} reason="undo.kept" />
      <LeftOut keys={plan?.copied ?? []} reason="undo.copied" />
      <LeftOut keys={plan?.tooLarge ?? []} reason="restore.tooLarge" />
      <LeftOut keys={leased} reason="undo.leased">
        <Check label={t('undo.recreateLeased')} isOn={recreatesLeased} onChange={setRecreatesLeased} />
      </LeftOut>
      <LeftOut keys={expired} reason="restore.expired">
        <Check label={t('restore.dropLeases')} isOn={dropsEndedLeases} onChange={setDropsEndedLeases} />
      </LeftOut>
      {plan !== undefined && <ChangesPreview plan={plan} wanted={t('undo.before')} />}
    </PlanDialog>
  );
}
