import { planDelete, type Selected } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { keyLabel } from '../../values/key-label.js';
import { KeyList } from './key-list.js';
import { PlanDialog } from './plan-dialog.js';
import { subjectOf } from './subject.js';
import { usePlan } from './use-plan.js';

interface DeleteDialogProps {
  readonly selection: readonly Selected[];
  readonly onComplete?: () => void;
  readonly onClose: () => void;
}

/** Shows the keys of folders and single keys, and deletes those that it has shown. */
export function DeleteDialog({ selection, ...props }: DeleteDialogProps): JSX.Element {
  const { transferStore } = useSession();
  const planning = usePlan((options) => planDelete(transferStore, selection, options), []);
  const { count = 0, names } = planning.result ?? {};
  const only = selection.length === 1 ? selection[0] : undefined;
  const isKey = only !== undefined && 'key' in only;
  const title =
    only === undefined
      ? t('delete.selected')
      : isKey
        ? t('delete.title')
        : t(only.folder === '' ? 'folder.deleteAll' : 'folder.deletePrefix', { prefix: keyLabel(only.folder) });
  const action = isKey || names === undefined ? t('delete') : t('folder.deleteCount', { count });
  return (
    <PlanDialog kind="delete" subject={subjectOf(selection)} {...{ title, action, planning }} {...props}>
      {names !== undefined && (
        <>
          <p>{t(count === 0 ? 'delete.none' : isKey ? 'delete.explained' : 'folder.deleteExplained', { count })}</p>
          <KeyList items={names} render={keyLabel} />
          {count > names.length && <p class="muted">{t('delete.unnamed', { count: count - names.length })}</p>}
        </>
      )}
    </PlanDialog>
  );
}
