import { type Key, showKey } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { type Entry, nameOf, rangeOf } from '../../api/key-store.js';
import { readTxnLimits } from '../../api/limits.js';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { Confirm } from '../../ui/confirm.js';
import { Dialog } from '../../ui/dialog.js';
import { Loading } from '../../ui/loading.js';
import { Problem, useTask } from '../../ui/task.js';

interface DeleteDialogProps {
  readonly entries: readonly Entry[];
  /** Called when keys were deleted, all or some. */
  readonly onChanged: () => void;
  /** Called when all are. */
  readonly onDeleted?: () => void;
  readonly onClose: () => void;
}

interface Counted {
  readonly count: number;
  /** The first names. */
  readonly names: readonly Key[];
  /** At which the keys were counted. */
  readonly revision: number;
  /** Entries in one transaction. */
  readonly maxOps: number;
}

const MAX_NAMES = 5;

/** Counts the keys of folders and single keys, and deletes them unless one has changed since then. */
export function DeleteDialog({ entries, onChanged, onDeleted, onClose }: DeleteDialogProps): JSX.Element {
  const { keys, transferStore } = useSession();
  const task = useTask();
  const [counted, setCounted] = useState<Counted>();
  const deleted = useRef(0);
  const ranges = entries.map(rangeOf);
  useEffect(() => {
    void task.run(async () => {
      const names: Key[] = [];
      let count = 0;
      let revision: number | undefined;
      for (const { from, end } of ranges) {
        const range = await keys.range(from, end, { revision, limit: MAX_NAMES, keysOnly: true });
        revision ??= range.revision;
        count += range.count;
        names.push(...range.kvs.slice(0, MAX_NAMES - names.length).map(({ key }) => key));
      }
      setCounted({ count, names, revision: revision!, maxOps: (await readTxnLimits(transferStore)).maxOps });
    });
  }, []);
  const prefix = entries.length === 1 && 'folder' in entries[0]! ? showKey(nameOf(entries[0])) : undefined;
  const title = t(
    prefix === undefined ? 'delete.selected' : prefix === '' ? 'folder.deleteAll' : 'folder.deletePrefix',
    { prefix: prefix ?? '' },
  );
  if (counted === undefined) {
    return (
      <Dialog title={title} onClose={onClose}>
        {task.error === undefined ? <Loading /> : <Problem error={task.error} />}
      </Dialog>
    );
  }
  const { count, names, revision, maxOps } = counted;
  const remove = async (): Promise<void> => {
    try {
      for (; deleted.current < ranges.length; deleted.current += maxOps) {
        if (await keys.deleteRanges(ranges.slice(deleted.current, deleted.current + maxOps), revision)) continue;
        throw new Error(
          t(deleted.current === 0 ? 'folder.changedMeanwhile' : 'delete.interrupted', { count: deleted.current }),
        );
      }
      onDeleted?.();
    } finally {
      onChanged();
    }
  };
  const transactions = Math.ceil(ranges.length / maxOps);
  return (
    <Confirm title={title} action={t('folder.deleteCount', { count })} isDangerous run={remove} onClose={onClose}>
      <p>{t(transactions === 1 ? 'folder.deleteExplained' : 'delete.inSteps', { count, transactions })}</p>
      <ul class="key-names">
        {names.map((key) => (
          <li key={key}>{showKey(key)}</li>
        ))}
        {count > names.length && <li>…</li>}
      </ul>
    </Confirm>
  );
}
