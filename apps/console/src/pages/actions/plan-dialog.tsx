import type { Plan } from '@kontiki/transfer';
import type { ComponentChildren, JSX } from 'preact';
import { t } from '../../i18n/index.js';
import type { Confirmed } from '../../session/actions.js';
import { useSession } from '../../session/session.js';
import { Dialog } from '../../ui/dialog.js';
import { Problem } from '../../ui/task.js';
import { ProgressBar } from './progress.js';
import type { Planning } from './use-plan.js';

interface PlanDialogProps extends Omit<Confirmed, 'plan'> {
  readonly title: string;
  readonly planning: Planning<Plan>;
  /** Of the button that confirms the plan. */
  readonly action: string;
  /** With it the button can be pressed without a plan, and asks for one. */
  readonly onPlan?: () => void;
  readonly isWide?: boolean;
  /** The fields, and what the plan will do. */
  readonly children: ComponentChildren;
  readonly onClose: () => void;
}

/** Shows a plan, and hands exactly that plan to the session when it is confirmed. */
export function PlanDialog(props: PlanDialogProps): JSX.Element {
  const { title, planning, action, onPlan, isWide, children, onClose, ...confirmed } = props;
  const { result: plan, error, progress } = planning;
  const { actions } = useSession();
  const submit = (event: Event): void => {
    event.preventDefault();
    if (plan === undefined) return onPlan?.();
    onClose();
    void actions.start({ ...confirmed, plan });
  };
  const isDangerous = confirmed.kind === 'delete';
  return (
    <Dialog title={title} onClose={onClose} isWide={isWide}>
      <form
        class="confirm"
        onSubmit={submit}
        // Enter that is held down asks for the plan, and does not confirm it, too.
        onKeyDown={(event) => event.key === 'Enter' && event.repeat && event.preventDefault()}
      >
        {children}
        <Problem error={error} />
        {progress !== undefined && <ProgressBar kind={confirmed.kind} progress={progress} />}
        {plan !== undefined && plan.transactions > 1 && (
          <p class="note">{t('action.inSteps', { count: plan.count, transactions: plan.transactions })}</p>
        )}
        <div class="actions">
          <button
            // Another element, so that a press which began before the plan was shown is no click.
            key={plan === undefined}
            type="submit"
            class={isDangerous ? 'primary dangerous' : 'primary'}
            disabled={plan === undefined ? onPlan === undefined || progress !== undefined : plan.count === 0}
            // The second half of a double click confirms nothing.
            onClick={(event) => event.detail > 1 && event.preventDefault()}
          >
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
