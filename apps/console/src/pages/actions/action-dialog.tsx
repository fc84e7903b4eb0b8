import { type Report, TransferError, type Write } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { Code, GatewayError } from '../../api/gateway.js';
import { t } from '../../i18n/index.js';
import { type Action, undoableWrites } from '../../session/actions.js';
import { useSession } from '../../session/session.js';
import { Dialog } from '../../ui/dialog.js';
import { Problem } from '../../ui/task.js';
import { keyLabel } from '../../values/key-label.js';
import { KeyList } from './key-list.js';
import { doneText, ProgressBar } from './progress.js';
import { TheirValue } from './their-value.js';

interface ActionDialogProps {
  readonly action: Action;
  readonly onUndo: (writes: readonly Write[]) => void;
}

/** The progress of an action, then its report and the ways to go on. Closing it changes nothing. */
export function ActionDialog({ action, onUndo }: ActionDialogProps): JSX.Element {
  const { actions } = useSession();
  const { kind, subject } = action;
  const progress = action.progress.value;
  const close = (): void => {
    actions.opened.value = undefined;
  };
  return (
    <Dialog title={t(`action.${kind}`)} onClose={close}>
      <p>
        <strong class="key-name">{subject}</strong>
      </p>
      {progress === undefined ? (
        <Ending action={action} report={action.report.value!} onUndo={onUndo} />
      ) : (
        <>
          <ProgressBar kind={kind} progress={progress} />
          <div class="actions">
            <button type="button" onClick={close}>
              {t('action.background')}
            </button>
            <button type="button" onClick={() => action.stop.abort()}>
              {t('search.stop')}
            </button>
          </div>
        </>
      )}
    </Dialog>
  );
}

/** What was and was not done, in a line. */
export function reportText({ kind }: Action, report: Report): string {
  const { ending, left, unknown, changed, changedSince } = report;
  const unknownChanged = changed.filter(({ reason }) => reason === 'unknown').length;
  const leftAlone = changed.length - unknownChanged;
  const notDone = left - (unknown - unknownChanged);
  return [
    ending !== 'complete' && t('action.unfinished'),
    doneText(kind, report),
    unknown > 0 && t('action.unknown', { count: unknown }),
    notDone > 0 && t('action.left', { count: notDone }),
    leftAlone > 0 && t('action.changed', { count: leftAlone }),
    changedSince === undefined && t('action.unchecked'),
    changedSince !== undefined && changedSince.length > 0 && t('action.since', { count: changedSince.length }),
  ]
    .filter((each) => each !== false)
    .join(' ');
}

function Ending({ action, report, onUndo }: ActionDialogProps & { readonly report: Report }): JSX.Element {
  const { actions } = useSession();
  const { ending, error, left, changed, changedSince, skipsChanged } = report;
  const mustChoose = changed.length > 0 && !skipsChanged;
  const { kind } = action;
  // An undo never overwrites what others have changed.
  const canInclude = kind !== 'undo' && changed.some((each) => each.canInclude);
  const overwrites = canInclude && ['restore', 'import', 'delete'].includes(kind);
  const writes = useMemo(() => undoableWrites(kind, report), [kind, report]);
  const isDenied =
    error instanceof TransferError || (error instanceof GatewayError && error.code === Code.PermissionDenied);
  const resume = (choice: Parameters<typeof actions.resume>[1], label: string): JSX.Element => (
    <button type="button" onClick={({ detail }) => detail < 2 && actions.resume(action, choice)}>
      {label}
    </button>
  );
  return (
    <>
      <p class="note" role="alert">
        {reportText(action, report)}
      </p>
      {/* The report knows better than the request what has become of it. */}
      <Problem error={error as Error | undefined} isOutcomeTold />
      {isDenied && <p class="muted">{t('action.denied')}</p>}
      {changed.length > 0 && (
        <>
          <h3>{t('action.changedTitle')}</h3>
          {overwrites && <p class="muted">{t('changed.values')}</p>}
          <KeyList
            items={changed}
            render={({ key, reason, step }) => (
              <>
                {keyLabel(key)} <span class="muted reason">{t(`changed.${reason}`)}</span>
                {overwrites && <TheirValue key={key} name={key} planned={step.value} />}
              </>
            )}
          />
          {canInclude && <p class="muted">{t(`changed.with.${kind}`)}</p>}
        </>
      )}
      {changedSince !== undefined && changedSince.length > 0 && (
        <>
          <h3>{t('action.sinceTitle')}</h3>
          <KeyList items={changedSince} render={keyLabel} />
        </>
      )}
      <div class="actions">
        {left > 0 && (mustChoose ? resume('without', t('action.without')) : resume('same', t('action.continue')))}
        {left === 0 && changedSince === undefined && resume('same', t('action.check'))}
        {canInclude && resume('with', t(`action.with.${kind}`))}
        {writes !== undefined && (
          <button type="button" onClick={() => onUndo(writes)}>
            {t('undo.some')}
          </button>
        )}
        <button type="button" onClick={() => actions.dismiss(action)}>
          {t(ending === 'complete' ? 'action.dismiss' : 'action.giveUp')}
        </button>
      </div>
    </>
  );
}
