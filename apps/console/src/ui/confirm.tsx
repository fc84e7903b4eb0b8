import type { ComponentChildren, JSX } from 'preact';
import { t } from '../i18n/index.js';
import { Dialog } from './dialog.js';
import { Problem, useTask } from './task.js';

interface ConfirmProps {
  readonly title: string;
  /** What will happen. */
  readonly children: ComponentChildren;
  /** Of the button that does it. */
  readonly action: string;
  readonly isDangerous?: boolean;
  /** The dialog closes when it resolves, unless it has a further question. It shows the error. */
  readonly run: () => Promise<void> | Promise<'ask' | undefined>;
  readonly onClose: () => void;
}

/** Says what will happen, and does it with the second click. */
export function Confirm({ title, children, action, isDangerous = false, run, onClose }: ConfirmProps): JSX.Element {
  const task = useTask([]);
  const confirm = (event: Event): void => {
    event.preventDefault();
    void task.run(async () => {
      if ((await run()) !== 'ask') onClose();
    });
  };
  // A render between the two events of a checkbox would reset it, so it counts at its second one.
  const onInput = ({ target }: Event): void => {
    if (!['checkbox', 'radio'].includes((target as HTMLInputElement).type)) task.clearError();
  };
  return (
    <Dialog title={title} onClose={onClose}>
      <form class="confirm" onSubmit={confirm} onInput={onInput} onChange={task.clearError}>
        {children}
        <Problem error={task.error} />
        <div class="actions">
          <button type="submit" class={isDangerous ? 'primary dangerous' : 'primary'} disabled={task.isBusy}>
            {action}
          </button>
          <button type="button" onClick={onClose}>
            {t('cancel')}
          </button>
        </div>
      </form>
    </Dialog>
  );
}
