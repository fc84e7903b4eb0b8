import {
  applyImport,
  checkFileSize,
  FILE_FORMATS,
  type FileFormat,
  type ImportFile,
  type ImportOptions,
  type ImportOutcome,
  type ImportPlan,
  MAX_FILE_BYTES,
  MAX_KEYS,
  MAX_YAML_BYTES,
  parseKey,
  planImport,
  readImportFile,
  showKey,
} from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { Dialog } from '../../ui/dialog.js';
import { sizeText } from '../../ui/size-text.js';
import { Problem, useTask } from '../../ui/task.js';
import { ImportPreview } from './import-preview.js';

interface ImportDialogProps {
  readonly onClose: () => void;
  /** Called when keys were written, all or some. */
  readonly onChanged: () => void;
}

interface Source {
  readonly file?: File | undefined;
  readonly format?: FileFormat | undefined;
  /** As it is shown. */
  readonly prefix: string;
}

type Step = Parameters<NonNullable<ImportOptions['onProgress']>>[0];

type State =
  | { readonly kind: 'idle' }
  | { readonly kind: 'busy'; readonly step: Step; readonly done: number; readonly total: number }
  | { readonly kind: 'planned'; readonly file: ImportFile; readonly plan: ImportPlan }
  | { readonly kind: 'interrupted'; readonly outcome: ImportOutcome; readonly total: number };

/** Reads a file, shows what it would change, and writes it with a second click. */
export function ImportDialog({ onClose, onChanged }: ImportDialogProps): JSX.Element {
  const { transferStore: store } = useSession();
  const task = useTask();
  const [source, setSource] = useState<Source>({ prefix: '' });
  const [state, setState] = useState<State>({ kind: 'idle' });
  /** Escape closes the dialog also while keys are written. Another number opens it again, to say how many. */
  const [opening, setOpening] = useState(0);
  const running = useRef(new AbortController());
  const isWriting = state.kind === 'busy' && state.step !== 'comparing';
  useEffect(() => () => running.current.abort(), []);
  useEffect(() => {
    const ask = (event: Event): void => event.preventDefault();
    if (isWriting) addEventListener('beforeunload', ask);
    return () => removeEventListener('beforeunload', ask);
  }, [isWriting]);

  /** Ends what is running. */
  const begin = (step: Step): Required<ImportOptions> => {
    running.current.abort();
    running.current = new AbortController();
    const { signal } = running.current;
    setState({ kind: 'busy', step, done: 0, total: 0 });
    return {
      signal,
      onProgress: (next, done, total) => signal.aborted || setState({ kind: 'busy', step: next, done, total }),
    };
  };
  const read = (changes: Partial<Source>): Promise<void> =>
    task.run(async () => {
      const { file, format, prefix } = { ...source, ...changes };
      setSource({ file, format, prefix });
      const options = begin('comparing');
      let next: State = { kind: 'idle' };
      try {
        if (file === undefined) return;
        checkFileSize(file.size);
        const bytes = new Uint8Array(await file.arrayBuffer());
        const content = await readImportFile(bytes, { name: file.name, format, prefix: parseKey(prefix) });
        next = { kind: 'planned', file: content, plan: await planImport(store, content.entries, options) };
      } finally {
        if (!options.signal.aborted) setState(next);
      }
    });
  const total = state.kind === 'planned' ? state.plan.counts.new + state.plan.counts.changed : 0;
  const write = async (plan: ImportPlan): Promise<void> => {
    const outcome = await applyImport(store, plan, begin('checking'));
    onChanged();
    if (outcome.kind === 'complete') onClose();
    else setState({ kind: 'interrupted', outcome, total });
  };
  const stop = (): void => {
    running.current.abort();
    setOpening(opening + 1);
  };
  return (
    <Dialog key={opening} title={t('import.title')} onClose={isWriting ? stop : onClose} isWide>
      <p>
        {t('import.explained')}{' '}
        <span class="muted">
          {t('import.limits', { keys: MAX_KEYS, size: sizeText(MAX_FILE_BYTES), yaml: sizeText(MAX_YAML_BYTES) })}
        </span>
      </p>
      {!isWriting && state.kind !== 'interrupted' && <SourceFields source={source} onChange={read} />}
      <Problem error={task.error} />
      {state.kind === 'busy' && (
        <label class="field">
          {state.total === 0 ? t('loading') : t(`import.${state.step}`, { done: state.done, total: state.total })}
          <progress value={state.done} max={state.total || 1} />
        </label>
      )}
      {state.kind === 'planned' && (
        <>
          <p class="muted">{t('import.readAs', { format: t(`import.format.${state.file.format}`) })}</p>
          {state.file.notes.map(({ id, count }) => (
            <p key={id} class="note">
              {t(id, { count })}
            </p>
          ))}
          <ImportPreview plan={state.plan} />
        </>
      )}
      {state.kind === 'interrupted' && <Interruption outcome={state.outcome} total={state.total} />}
      <div class="actions">
        {state.kind === 'interrupted' ? (
          <button type="button" class="primary" onClick={() => read({})}>
            {t('import.continue')}
          </button>
        ) : (
          <button
            type="button"
            class="primary"
            onClick={() => state.kind === 'planned' && write(state.plan)}
            disabled={total === 0}
          >
            {t('import.write', { count: total })}
          </button>
        )}
        <button type="button" onClick={isWriting ? stop : onClose}>
          {t(isWriting ? 'search.stop' : state.kind === 'interrupted' ? 'close' : 'cancel')}
        </button>
      </div>
    </Dialog>
  );
}

interface SourceFieldsProps {
  readonly source: Source;
  readonly onChange: (changes: Partial<Source>) => void;
}

function SourceFields({ source: { format, prefix }, onChange }: SourceFieldsProps): JSX.Element {
  return (
    <div class="import-source">
      <label class="field">
        {t('import.file')}
        <input
          type="file"
          // Otherwise a file that was corrected and is chosen again would be no change.
          onClick={({ currentTarget }) => {
            currentTarget.value = '';
          }}
          onChange={({ currentTarget }) => onChange({ file: currentTarget.files?.[0] })}
        />
      </label>
      <label class="field">
        {t('format')}
        <select
          value={format ?? ''}
          onChange={({ currentTarget }) =>
            onChange({ format: FILE_FORMATS.find((each) => each === currentTarget.value) })
          }
        >
          <option value="">{t('import.format.any')}</option>
          {FILE_FORMATS.map((each) => (
            <option key={each} value={each}>
              {t(`import.format.${each}`)}
            </option>
          ))}
        </select>
      </label>
      <label class="field">
        {t('import.prefix')}
        <input
          spellcheck={false}
          defaultValue={prefix}
          onChange={({ currentTarget }) => onChange({ prefix: currentTarget.value })}
        />
      </label>
    </div>
  );
}

function Interruption({ outcome, total }: { readonly outcome: ImportOutcome; readonly total: number }): JSX.Element {
  const { kind, written, lastKey } = outcome;
  return (
    <>
      {kind === 'failed' && <Problem error={outcome.error as Error} />}
      <p class="note" role="alert">
        <strong>{t('import.written', { written, total })}</strong>{' '}
        {lastKey !== undefined && t('import.upTo', { key: showKey(lastKey) })}{' '}
        {kind === 'conflict' && t('import.changedMeanwhile')}
        {kind === 'failed' && outcome.unconfirmed > 0 && t('import.unconfirmed', { count: outcome.unconfirmed })}{' '}
        {t('import.continueExplained')}
      </p>
    </>
  );
}
