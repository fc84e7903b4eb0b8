import type { Write } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { t } from '../../i18n/index.js';
import type { ActionNote } from '../../session/action-notes.js';
import type { Action } from '../../session/actions.js';
import { useSession } from '../../session/session.js';
import { ActionDialog, reportText } from './action-dialog.js';
import { doneText, progressText } from './progress.js';
import { UndoDialog } from './undo-dialog.js';

/** Above every page, a line for each action whose dialog is closed; and the dialog that is open. */
export function ActionBar(): JSX.Element {
  const { actions, isLoginNeeded } = useSession();
  // The dialog would cover the login, and returns after it.
  const opened = isLoginNeeded.value ? undefined : actions.opened.value;
  const [undone, setUndone] = useState<{ readonly item: Action | ActionNote; readonly writes: readonly Write[] }>();
  // The offer ends with its line, for example at the end of the login.
  const isOffered = [...actions.notes.value, ...actions.all.value].some((item) => item === undone?.item);
  return (
    <>
      {actions.notes.value.map((note, i) => (
        <p key={i} class={note.isCut ? 'action-line trouble' : 'action-line'} role={note.isCut ? 'alert' : 'status'}>
          <span>
            <Title {...note} />{' '}
            {note.isCut ? t('action.cut', { done: note.done, total: note.total }) : doneText(note.kind, note)}
          </span>
          {note.writes !== undefined && (
            <button type="button" onClick={() => setUndone({ item: note, writes: note.writes! })}>
              {t('undo.some')}
            </button>
          )}
          <button type="button" onClick={() => actions.dismiss(note)}>
            {t('action.dismiss')}
          </button>
        </p>
      ))}
      {actions.all.value.map((action, i) => action !== opened && <Line key={i} action={action} />)}
      {opened !== undefined && (
        <ActionDialog
          action={opened}
          onUndo={(writes) => {
            actions.opened.value = undefined;
            setUndone({ item: opened, writes });
          }}
        />
      )}
      {undone !== undefined && isOffered && !isLoginNeeded.value && (
        <UndoDialog
          subject={undone.item.subject}
          readWrites={async () => undone.writes}
          onComplete={() => actions.dismiss(undone.item)}
          onClose={() => setUndone(undefined)}
        />
      )}
    </>
  );
}

function Line({ action }: { readonly action: Action }): JSX.Element {
  const { actions, isLoginNeeded } = useSession();
  const progress = action.progress.value;
  const open = (): void => {
    actions.opened.value = action;
  };
  return (
    <p
      key={progress === undefined}
      class={progress ? 'action-line' : 'action-line trouble'}
      role={progress ? 'status' : 'alert'}
    >
      <span>
        <Title {...action} />{' '}
        {progress ? progressText(action.kind, progress) : reportText(action, action.report.value!)}
      </span>
      {!isLoginNeeded.value && (
        <button type="button" onClick={open}>
          {t('action.details')}
        </button>
      )}
    </p>
  );
}

function Title({ kind, subject }: Pick<ActionNote, 'kind' | 'subject'>): JSX.Element {
  return (
    <strong>
      {t(`action.${kind}`)} <span class="key-name">{subject}</span> ·
    </strong>
  );
}
