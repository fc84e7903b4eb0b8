import { type Key, type Move, parseKey, planMove, showKey } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { nameOf } from '../../api/key-store.js';
import { t } from '../../i18n/index.js';
import { separator } from '../../session/layout.js';
import { useSession } from '../../session/session.js';
import { keyLabel } from '../../values/key-label.js';
import { KeyList } from './key-list.js';
import { newNameOf } from './new-name.js';
import { PlanDialog } from './plan-dialog.js';
import { subjectOf } from './subject.js';
import { usePlan } from './use-plan.js';

interface MoveDialogProps extends Omit<Move, 'to'> {
  readonly onComplete: (to: Key) => void;
  readonly onClose: () => void;
}

/** Renames, moves or duplicates keys and folders. The first click shows the plan, unless that is the one key named. */
export function MoveDialog({ kind, sources, from, onComplete, onClose }: MoveDialogProps): JSX.Element {
  const { actions, transferStore } = useSession();
  const [name, setName] = useState(showKey(from));
  /** Another object for each request. Typing withdraws it. */
  const [request, setRequest] = useState<object>();
  const isOne = sources.length === 1 && nameOf(sources[0]!) === from;
  const isKey = isOne && 'key' in sources[0]!;
  const to = newNameOf(from, parseKey(name), { isKey, separator: parseKey(separator.value) });

  const planning = usePlan(request && ((options) => planMove(transferStore, { kind, sources, from, to }, options)), [
    request,
    to,
  ]);
  const { result: plan } = planning;
  const confirmed = { kind, subject: `${subjectOf(sources)} → ${keyLabel(to)}`, onComplete: () => onComplete(to) };
  useLayoutEffect(() => {
    if (plan === undefined || !isKey) return;
    onClose();
    void actions.start({ ...confirmed, plan });
  }, [plan]);
  const title = t(kind === 'move' && isOne ? 'move.rename' : `move.${kind}`).replace('…', '');
  const action =
    plan === undefined ? title : t(plan.transactions > 1 ? 'move.anyway' : `move.${kind}Count`, { count: plan.count });
  const pair = (old: Key, more = ''): string =>
    `${keyLabel(old)}${more} → ${keyLabel(to + old.slice(from.length))}${more}`;
  return (
    <PlanDialog {...confirmed} {...{ title, action, planning, onClose }} onPlan={() => setRequest({})}>
      <label class="field">
        {t(isOne ? 'move.name' : 'move.folder')}
        <input
          class="key-name"
          spellcheck={false}
          value={name}
          onInput={({ currentTarget }) => {
            setName(currentTarget.value);
            setRequest(undefined);
          }}
        />
      </label>
      {plan !== undefined ? (
        <KeyList items={plan.steps} render={({ source }) => pair(source!.key)} />
      ) : (
        to !== from && <KeyList items={sources} render={(each) => pair(nameOf(each), 'folder' in each ? '…' : '')} />
      )}
      <p class="muted">{t(`move.${kind}Explained`)}</p>
    </PlanDialog>
  );
}
