import { type Key, parseKey, showKey } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { nameOf } from '../../api/key-store.js';
import { readTxnLimits } from '../../api/limits.js';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { Confirm } from '../../ui/confirm.js';
import { separator } from './layout.js';
import { type Move, type MovePlan, planMove } from './move-keys.js';

interface MoveDialogProps extends Omit<Move, 'to'> {
  /** Called when keys were written, all or some. */
  readonly onChanged: () => void;
  /** Called when all are. */
  readonly onMoved: (to: Key) => void;
  readonly onClose: () => void;
}

const MAX_EXAMPLES = 3;

/** Renames, moves or duplicates keys and folders. If that takes several transactions, it asks first. */
export function MoveDialog({ kind, sources, from, onChanged, onMoved, onClose }: MoveDialogProps): JSX.Element {
  const { keys, rights, transferStore } = useSession();
  const [name, setName] = useState(showKey(from));
  const [asked, setAsked] = useState<MovePlan>();
  const [progress, setProgress] = useState<{ readonly written: number; readonly total: number }>();
  const isClosed = useRef(false);
  useEffect(() => () => void (isClosed.current = true), []);
  const isOne = sources.length === 1 && nameOf(sources[0]!) === from;
  const isKey = isOne && 'key' in sources[0]!;
  const [typed, divider] = [parseKey(name), parseKey(separator.value)];
  // A folder stays one, also if its new name is typed without the separator.
  const isFolder = !isKey && typed !== '' && (from === '' || from.endsWith(divider));
  const to = isFolder && !typed.endsWith(divider) ? typed + divider : typed;

  const run = async (): Promise<'ask' | undefined> => {
    const limits = await readTxnLimits(transferStore);
    const plan = asked ?? (await planMove({ keys, rights: rights.value, limits }, { kind, sources, from, to }));
    // After a failure it is planned anew.
    setAsked(asked === undefined && plan.transactions.length > 1 ? plan : undefined);
    if (asked === undefined && plan.transactions.length > 1) return 'ask';
    let written = 0;
    try {
      for (const writes of plan.transactions) {
        if (isClosed.current) return undefined;
        if ((await keys.write(writes)) === undefined) throw new Error(t('move.changedMeanwhile'));
        written += writes.filter(({ type }) => type === 'put').length;
        setProgress({ written, total: plan.count });
      }
    } finally {
      onChanged();
    }
    onMoved(to);
    return undefined;
  };
  const title = t(kind === 'move' && isOne ? 'move.rename' : `move.${kind}`).replace('…', '');
  return (
    <Confirm title={title} action={asked === undefined ? title : t('move.anyway')} run={run} onClose={onClose}>
      <label class="field">
        {t(isOne ? 'move.name' : 'move.folder')}
        <input
          class="key-name"
          spellcheck={false}
          value={name}
          onInput={({ currentTarget }) => {
            setName(currentTarget.value);
            setAsked(undefined);
          }}
        />
      </label>
      {!isKey && to !== from && (
        <ul class="key-names">
          {sources.slice(0, MAX_EXAMPLES).map((source) => {
            const more = 'folder' in source ? '…' : '';
            const old = nameOf(source);
            return <li key={old}>{`${showKey(old)}${more} → ${showKey(to + old.slice(from.length))}${more}`}</li>;
          })}
          {sources.length > MAX_EXAMPLES && <li>…</li>}
        </ul>
      )}
      <p class="muted">{t(`move.${kind}Explained`)}</p>
      {asked !== undefined && (
        <p class="note" role="alert">
          {t('move.inSteps', { count: asked.count, transactions: asked.transactions.length })}
        </p>
      )}
      {progress !== undefined && <p role="status">{t('import.written', progress)}</p>}
    </Confirm>
  );
}
