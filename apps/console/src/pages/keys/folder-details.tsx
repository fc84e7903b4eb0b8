import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { endOfPrefix, type Key, showKey } from '../../api/bytes.js';
import type { KeyStore } from '../../api/key-store.js';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { Confirm } from '../../ui/confirm.js';
import { saveFile } from '../../ui/save-file.js';
import { Problem, useTask } from '../../ui/task.js';
import { NO_PREFIX } from './no-prefix.js';
import { exportFile, exportLine } from './transfer.js';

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
  const { keys, router } = useSession();
  const task = useTask();
  const [counted, setCounted] = useState<Counted>();
  const [isDeleting, setDeleting] = useState(false);
  useEffect(() => {
    void task.run(async () => setCounted(await keys.count(prefix, endOfPrefix(prefix), revision)));
  }, [keys, prefix, revision]);
  const save = (): Promise<void> =>
    task.run(async () => {
      const lines = await exportedLines(keys, prefix, revision ?? counted!.revision);
      saveFile(`${showKey(prefix).replace(/[^\w.-]+/g, '_') || 'keys'}.json`, exportFile(lines));
    });
  return (
    <article class="details">
      <header>
        <h2 class="key-name">{showKey(prefix) || t('folder.all')}</h2>
        {counted !== undefined && <p>{t('folder.count', { count: counted.count })}</p>}
      </header>
      <Problem error={task.error} />
      <div class="bar">
        {prefix !== '' && (
          <button type="button" onClick={() => router.set({ prefix: showKey(prefix) })}>
            {t('folder.only')}
          </button>
        )}
        <button type="button" onClick={save} disabled={task.isBusy || counted === undefined}>
          {t('folder.export')}
        </button>
        {!isReadOnly && (
          <>
            <button type="button" onClick={() => router.set({ new: showKey(prefix) || NO_PREFIX })}>
              {t('key.new')}
            </button>
            <button type="button" class="dangerous" onClick={() => setDeleting(true)} disabled={counted === undefined}>
              {t('folder.delete')}
            </button>
          </>
        )}
      </div>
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

const PAGE_KEYS = 500;

/** Reads all keys at one revision. */
async function exportedLines(keys: KeyStore, prefix: Key, revision: number): Promise<readonly string[]> {
  const lines: string[] = [];
  for (let from = prefix; ; ) {
    const { kvs, count } = await keys.range(from, endOfPrefix(prefix), { revision, limit: PAGE_KEYS });
    lines.push(...kvs.map(exportLine));
    if (count <= kvs.length) return lines;
    from = `${kvs.at(-1)!.key}\0`;
  }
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
