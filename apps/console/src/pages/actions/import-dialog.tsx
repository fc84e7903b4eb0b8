import {
  type ActionOptions,
  type ComparedPlan,
  checkFileSize,
  type Entry,
  FILE_FORMATS,
  type FileFormat,
  type ImportFile,
  type Key,
  MAX_FILE_BYTES,
  MAX_KEYS,
  MAX_TEXT_BYTES,
  parseKey,
  planImport,
  type Store,
  showKey,
  TransferError,
} from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { Choice } from '../../ui/choice.js';
import { sizeText } from '../../ui/size-text.js';
import { runJob } from '../../worker/run-job.js';
import { ChangesPreview } from './changes-preview.js';
import { PlanDialog } from './plan-dialog.js';
import { usePlan } from './use-plan.js';

interface Source {
  readonly file?: File | undefined;
  readonly format?: FileFormat | undefined;
  /** `undefined` until the user has been asked, and has answered. */
  readonly skipsLeased?: boolean | undefined;
  readonly profile: string;
  /** Both as they are shown. */
  readonly stripPrefix: string;
  readonly prefix: string;
  /** Whether the last change was a keystroke, which others may follow. */
  readonly isTyped?: boolean;
}

type FilePlan = ComparedPlan & Omit<ImportFile, 'entries'>;

const NO_FILE: Partial<Source> = { file: undefined, format: undefined, skipsLeased: undefined };

/** Time without typing after which the file is read again. */
const SETTLE_MS = 250;

/** Reads a file, and shows what it would change. The prefix for its keys begins as the open folder. */
export function ImportDialog({ folder, onClose }: { readonly folder: Key; readonly onClose: () => void }): JSX.Element {
  const { transferStore } = useSession();
  const [source, setSource] = useState<Source>({ stripPrefix: '', prefix: showKey(folder), profile: '' });
  const { file } = source;
  const delayMs = source.isTyped ? SETTLE_MS : 0;
  const planning = usePlan(file && ((options) => planFile(transferStore, file, source, options)), [source], delayMs);
  const { result: plan } = planning;
  const change = (changes: Partial<Source>): void => setSource((before) => ({ ...before, isTyped: false, ...changes }));
  const shared = showKey(plan?.commonPrefix ?? '');
  const refusal = planning.error instanceof TransferError ? planning.error : undefined;
  const settling = FILE_FORMATS.find((each) => each === refusal?.values['format']);
  const action = t('import.write', { count: plan?.count ?? 0 });
  return (
    <PlanDialog
      kind="import"
      title={t('import.title')}
      subject={file?.name ?? ''}
      {...{ action, planning, onClose }}
      isWide
    >
      <p>
        {t('import.explained')}{' '}
        <span class="muted">
          {t('import.limits', { keys: MAX_KEYS, size: sizeText(MAX_FILE_BYTES), yaml: sizeText(MAX_TEXT_BYTES) })}
        </span>
      </p>
      <SourceFields source={source} onChange={change} />
      {(refusal?.code === 'transfer.leased' || source.skipsLeased !== undefined) && (
        <div class="bar">
          {t('import.leased')}
          <Choice
            label={t('import.leased')}
            options={[
              ['true', t('import.leased.skip')],
              ['false', t('import.leased.write')],
            ]}
            value={String(source.skipsLeased)}
            onChange={(answer) => change({ skipsLeased: answer === 'true' })}
          />
        </div>
      )}
      {settling !== undefined && settling !== source.format && (
        <div class="bar">
          <button type="button" onClick={() => change({ format: settling })}>
            {t('import.useFormat', { format: t(`import.format.${settling}`) })}
          </button>
        </div>
      )}
      {plan !== undefined && (
        <>
          <p class="bar muted">
            {t('import.readAs', { file: file!.name, format: t(`import.format.${plan.format}`) })}
            {shared !== '' && source.stripPrefix === '' && (
              <button type="button" onClick={() => change({ stripPrefix: shared })}>
                {t('import.replace', { prefix: shared })}
              </button>
            )}
          </p>
          {source.prefix !== '' && source.stripPrefix === '' && shared.startsWith(source.prefix) && (
            <p class="note">{t('import.doubled', { prefix: source.prefix })}</p>
          )}
          {plan.notes.map(({ id, count, keys = '' }) => (
            <p key={id} class="note">
              {t(id, { count, keys })}
            </p>
          ))}
          <ChangesPreview plan={plan} wanted={t('import.inFile')} />
        </>
      )}
    </PlanDialog>
  );
}

async function planFile(store: Store, file: File, source: Source, planning: ActionOptions): Promise<FilePlan> {
  const { format, profile, skipsLeased, prefix, stripPrefix } = source;
  const options = {
    name: file.name,
    format,
    profile,
    skipsLeased,
    prefix: parseKey(prefix),
    stripPrefix: parseKey(stripPrefix),
  };
  checkFileSize(file.size, options);
  const entries: Entry[] = [];
  const onPart = (part: readonly Entry[]): void => void entries.push(...part);
  const read = await runJob('readFile', { file, options }, { signal: planning.signal, onPart });
  return { ...read, ...(await planImport(store, entries, planning)) };
}

interface SourceFieldsProps {
  readonly source: Source;
  readonly onChange: (changes: Partial<Source>) => void;
}

function SourceFields({ source, onChange }: SourceFieldsProps): JSX.Element {
  return (
    <div class="import-source">
      <label class="field">
        {t('import.file')}
        <input
          type="file"
          // Otherwise a file that was corrected and is chosen again would be no change.
          onClick={({ currentTarget }) => {
            currentTarget.value = '';
            if (source.file !== undefined) onChange(NO_FILE);
          }}
          // A chosen format settles doubts about a file, so neither answer passes to the next one.
          onChange={({ currentTarget }) => onChange({ ...(source.file && NO_FILE), file: currentTarget.files?.[0] })}
        />
      </label>
      <label class="field">
        {t('format')}
        <select
          value={source.format ?? ''}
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
      {(['stripPrefix', 'prefix', 'profile'] as const).map((name) => (
        <label key={name} class="field">
          {t(`import.${name}`)}
          <input
            spellcheck={false}
            value={source[name]}
            onInput={({ currentTarget }) => onChange({ [name]: currentTarget.value, isTyped: true })}
            // Enter ends the typing. It does not confirm a plan that may have appeared just before.
            onKeyDown={(event) => event.key === 'Enter' && event.preventDefault()}
          />
        </label>
      ))}
    </div>
  );
}
