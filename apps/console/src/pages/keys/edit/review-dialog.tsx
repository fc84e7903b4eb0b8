import type { Key } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { t } from '../../../i18n/index.js';
import { Check } from '../../../ui/check.js';
import { Dialog } from '../../../ui/dialog.js';
import { DiffView } from '../../../ui/diff-view.js';
import { detectFormat } from '../../../values/formats.js';
import { keyLabel } from '../../../values/key-label.js';
import type { SyntaxProblem } from './problems.js';

const LINE_FEED = 0x0a;

export interface Review {
  readonly name: Key;
  /** `undefined` if the key does not exist. */
  readonly before: Uint8Array<ArrayBuffer> | undefined;
  readonly after: Uint8Array<ArrayBuffer>;
  readonly problem: SyntaxProblem | undefined;
  readonly onSave: () => void;
}

/** Shows what saving would change. Neither a repeated shortcut nor Enter alone saves an invalid value. */
export function ReviewDialog({
  name,
  before,
  after,
  problem,
  onSave,
  onClose,
}: Review & { readonly onClose: () => void }): JSX.Element {
  // Indenting both values would hide that line breaks are added or removed. In a single line it makes a change readable.
  const [isJsonAsStored, setJsonAsStored] = useState([before, after].some((value) => value?.includes(LINE_FEED)));
  const isJson = useMemo(() => before !== undefined && detectFormat(name, after) === 'json', [name, before, after]);
  useLayoutEffect(() => {
    // The browser would offer to save the page.
    const ignoreSave = (event: KeyboardEvent): void => {
      if (event.key === 's' && (event.ctrlKey || event.metaKey)) event.preventDefault();
    };
    addEventListener('keydown', ignoreSave);
    return () => removeEventListener('keydown', ignoreSave);
  }, []);
  const save = ({ detail }: MouseEvent): void => {
    // The second click of a double click on the editor's button may land here.
    if (detail > 1) return;
    onClose();
    onSave();
  };
  return (
    <Dialog title={t('review.title')} onClose={onClose} isWide>
      <p>
        <strong class="key-name">{keyLabel(name)}</strong>
      </p>
      <div class="review">
        <DiffView name={name} before={before} after={after} isJsonAsStored={isJsonAsStored} />
      </div>
      {problem !== undefined && (
        <p class="problem" role="alert">
          <strong>{t('value.invalid', { format: problem.format.toUpperCase() })}</strong> {problem.message}
        </p>
      )}
      <div class="actions">
        <button type="button" class={problem === undefined ? 'primary' : 'dangerous'} onClick={save}>
          {t(problem === undefined ? 'save' : 'saveAnyway')}
        </button>
        <button type="button" onClick={onClose}>
          {t('review.back')}
        </button>
        {isJson && (
          <Check
            label={t('review.asStored', { before: before!.length, after: after.length })}
            isOn={isJsonAsStored}
            onChange={setJsonAsStored}
          />
        )}
      </div>
    </Dialog>
  );
}
