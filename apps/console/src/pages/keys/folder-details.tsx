import { endOfPrefix, exportKeys, type Key, showKey } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { Confirm } from '../../ui/confirm.js';
import { saveFile } from '../../ui/save-file.js';
import { Problem, useTask } from '../../ui/task.js';
import { NO_PREFIX } from './no-prefix.js';

interface FolderDetailsProps {
  /** Empty: all keys. */
  readonly prefix: Key;
  readonly revision: number | undefined;
  readonly isReadOnly: boolean;
  readonly onChanged: () => void;
}

interface Counted {
  readonly count: number;
  /** At which the keys were counted. */
  readonly revision: number;
}

/** All keys with a prefix, and what can be done with them together. */
export function FolderDetails({ prefix, revision, isReadOnly, onChanged }: FolderDetailsProps): JSX.Element {
  const { keys, router, rights, transferStore } = useSession();
  const task = useTask();
  const [counted, setCounted] = useState<Counted>();
  const [exported, setExported] = useState<Counted & { readonly isComplete: boolean }>();
  const [isDeleting, setDeleting] = useState(false);
  const end = endOfPrefix(prefix);
  const canRead = rights.value.canRead(prefix, end);
  const count = async (): Promise<void> => setCounted(await keys.count(prefix, end, revision));
  useEffect(() => {
    if (canRead) void task.run(count);
  }, [keys, prefix, revision, canRead]);
  const save = (): Promise<void> =>
    task.run(async () => {
      // A browser moves blobs to the disk when they take too much memory.
      const parts: Blob[] = [];
      let last!: Counted;
      for await (const { text, ...progress } of exportKeys(transferStore, { prefix, revision })) {
        parts.push(new Blob([text]));
        last = progress;
        setExported({ ...last, isComplete: false });
      }
      saveFile(`${showKey(prefix).replace(/[^\w.-]+/g, '_') || 'keys'}.json`, parts);
      setExported({ ...last, isComplete: true });
      setCounted(last);
    });
  const askToDelete = (): Promise<void> =>
    task.run(async () => {
      await count();
      setDeleting(true);
    });
  return (
    <article class="details">
      <header>
        <h2 class="key-name">{showKey(prefix) || t('folder.all')}</h2>
        {counted !== undefined && <p>{t('folder.count', { count: counted.count })}</p>}
      </header>
      <Problem error={task.error} />
      {!canRead && <p class="muted">{t('folder.partly')}</p>}
      <div class="bar">
        {prefix !== '' && (
          <button type="button" onClick={() => router.set({ prefix: showKey(prefix) })}>
            {t('folder.only')}
          </button>
        )}
        {canRead && (
          <button type="button" onClick={save} disabled={task.isBusy || counted === undefined}>
            {t('folder.export')}
          </button>
        )}
        {!isReadOnly && rights.value.canWrite(prefix, end) && (
          <>
            <button type="button" onClick={() => router.set({ new: showKey(prefix) || NO_PREFIX })}>
              {t('key.new')}
            </button>
            <button
              type="button"
              class="dangerous"
              onClick={askToDelete}
              disabled={task.isBusy || counted === undefined}
            >
              {t('folder.delete')}
            </button>
          </>
        )}
      </div>
      {exported !== undefined && task.error === undefined && (exported.isComplete || task.isBusy) && (
        <p class="muted" role="status">
          {t(exported.isComplete ? 'export.done' : 'export.running', {
            count: exported.count,
            revision: exported.revision,
          })}
        </p>
      )}
      {isDeleting && counted !== undefined && (
        <DeleteFolderDialog
          prefix={prefix}
          counted={counted}
          onClose={() => setDeleting(false)}
          onDeleted={onChanged}
        />
      )}
    </article>
  );
}

interface DeleteFolderDialogProps {
  readonly prefix: Key;
  readonly counted: Counted;
  readonly onClose: () => void;
  readonly onDeleted: () => void;
}

function DeleteFolderDialog({ prefix, counted, onClose, onDeleted }: DeleteFolderDialogProps): JSX.Element {
  const { keys } = useSession();
  const task = useTask();
  const [first, setFirst] = useState<readonly Key[]>([]);
  useEffect(() => {
    void task.run(async () => {
      const options = { revision: counted.revision, limit: 5, keysOnly: true };
      const { kvs } = await keys.range(prefix, endOfPrefix(prefix), options);
      setFirst(kvs.map(({ key }) => key));
    });
  }, [keys, prefix, counted]);
  const remove = async (): Promise<void> => {
    const deleted = await keys.deleteRange(prefix, endOfPrefix(prefix), counted.revision);
    if (deleted === undefined) throw new Error(t('folder.changedMeanwhile'));
    onDeleted();
  };
  const title = prefix === '' ? t('folder.deleteAll') : t('folder.deletePrefix', { prefix: showKey(prefix) });
  const action = t('folder.deleteCount', { count: counted.count });
  return (
    <Confirm title={title} action={action} isDangerous run={remove} onClose={onClose}>
      <p>{t('folder.deleteExplained', { count: counted.count })}</p>
      <Problem error={task.error} />
      <ul class="key-names">
        {first.map((key) => (
          <li key={key}>{showKey(key)}</li>
        ))}
        {counted.count > first.length && <li>…</li>}
      </ul>
    </Confirm>
  );
}
