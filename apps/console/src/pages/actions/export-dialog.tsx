import { EXPORT_FORMATS, type ExportFormat, type Key, type Selected } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { t } from '../../i18n/index.js';
import { Check } from '../../ui/check.js';
import { Choice } from '../../ui/choice.js';
import { Dialog } from '../../ui/dialog.js';
import { Problem } from '../../ui/task.js';
import { keyLabel } from '../../values/key-label.js';
import { subjectOf } from './subject.js';
import { useExport } from './use-export.js';

interface ExportDialogProps {
  /** With which all keys begin. */
  readonly prefix: Key;
  /** Default: all keys with the prefix. */
  readonly selection?: readonly Selected[];
  readonly revision: number | undefined;
  readonly onClose: () => void;
}

/** Exports keys in the format that the user chooses. */
export function ExportDialog({ prefix, selection, revision, onClose }: ExportDialogProps): JSX.Element {
  const [format, setFormat] = useState<ExportFormat>('kontiki');
  const [chosen, setRelative] = useState<boolean>();
  const [closed] = useState(() => new AbortController());
  useEffect(() => () => closed.abort(), []);
  // The name of a variable has no folder.
  const relative = prefix !== '' && (chosen ?? format === 'env');
  const exporting = useExport([format, relative]);
  const save = (): Promise<void> => exporting.save({ prefix, revision, format, relative }, selection, closed.signal);
  return (
    <Dialog title={t('folder.export')} onClose={onClose}>
      <p>
        <strong class="key-name">{subjectOf(selection ?? [{ folder: prefix }])}</strong>
      </p>
      <div class="bar">
        <Choice
          label={t('format')}
          options={EXPORT_FORMATS.map((each) => [each, t(`export.format.${each}`)] as const)}
          value={format}
          onChange={setFormat}
        />
      </div>
      <p class="muted">{t(`export.${format === 'yaml' ? 'json' : format}Explained`)}</p>
      {prefix !== '' && (
        <Check label={t('export.relative', { prefix: keyLabel(prefix) })} isOn={relative} onChange={setRelative} />
      )}
      <Problem error={exporting.error} />
      {exporting.status !== undefined && <p role="status">{exporting.status}</p>}
      <div class="actions">
        <button type="button" class="primary" onClick={save} disabled={exporting.isBusy}>
          {t('download')}
        </button>
        <button type="button" onClick={onClose}>
          {t(exporting.isBusy ? 'cancel' : 'close')}
        </button>
      </div>
    </Dialog>
  );
}
