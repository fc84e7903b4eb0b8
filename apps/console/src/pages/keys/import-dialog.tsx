import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { showKey } from '../../api/bytes.js';
import { type KeyStore, MAX_WRITES } from '../../api/key-store.js';
import type { KeyValue } from '../../api/range-response.js';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { Dialog } from '../../ui/dialog.js';
import { Problem, useTask } from '../../ui/task.js';
import { batchesOf, type Entry, type ImportPlan, parseImport, planImport } from './transfer.js';

interface ImportDialogProps {
  readonly onClose: () => void;
  readonly onImported: () => void;
}

/** Keys that are listed by name. */
const MAX_LISTED = 100;

/** Reads a file, shows what it would change, and writes it with a second click. */
export function ImportDialog({ onClose, onImported }: ImportDialogProps): JSX.Element {
  const { keys } = useSession();
  const task = useTask();
  const [plan, setPlan] = useState<ImportPlan>();
  const read = (file: File | undefined): Promise<void> =>
    task.run(async () => {
      setPlan(undefined);
      if (file !== undefined) setPlan(await createPlan(keys, parseImport(await file.text())));
    });
  const write = (): Promise<void> =>
    task.run(async () => {
      let written = 0;
      for (const batch of batchesOf(plan!.writes)) {
        if ((await keys.write(batch)) === undefined) {
          setPlan(undefined);
          throw new Error(t('import.changedMeanwhile', { count: written }));
        }
        written += batch.length;
      }
      onImported();
    });
  return (
    <Dialog title={t('import.title')} onClose={onClose} isWide>
      <p>{t('import.explained')}</p>
      <pre class="value">{'{ "service/a": "text", "service/b": { "base64": "AAE=" } }'}</pre>
      <label>
        {t('import.file')}{' '}
        <input type="file" accept=".json,application/json" onChange={(event) => read(event.currentTarget.files?.[0])} />
      </label>
      <Problem error={task.error} />
      {plan !== undefined && (
        <>
          <Entries title={t('import.created', { count: plan.created.length })} entries={plan.created} />
          <Entries title={t('import.changed', { count: plan.changed.length })} entries={plan.changed} />
          <p class="muted">{t('import.unchanged', { count: plan.unchanged })}</p>
        </>
      )}
      <div class="actions">
        <button
          type="button"
          class="primary"
          onClick={write}
          disabled={plan === undefined || plan.writes.length === 0 || task.isBusy}
        >
          {t('import.write', { count: plan?.writes.length ?? 0 })}
        </button>
        <button type="button" onClick={onClose}>
          {t('cancel')}
        </button>
      </div>
    </Dialog>
  );
}

function Entries({ title, entries }: { readonly title: string; readonly entries: readonly Entry[] }): JSX.Element {
  return (
    <details open={entries.length > 0 && entries.length <= 10}>
      <summary>{title}</summary>
      <ul class="key-names">
        {entries.slice(0, MAX_LISTED).map(({ key }) => (
          <li key={key}>{showKey(key)}</li>
        ))}
        {entries.length > MAX_LISTED && <li>…</li>}
      </ul>
    </details>
  );
}

async function createPlan(keys: KeyStore, entries: readonly Entry[]): Promise<ImportPlan> {
  const current = new Map<string, KeyValue>();
  for (let at = 0; at < entries.length; at += MAX_WRITES) {
    const existing = await keys.getAll(entries.slice(at, at + MAX_WRITES).map(({ key }) => key));
    for (const kv of existing) current.set(kv.key, kv);
  }
  return planImport(entries, current);
}
