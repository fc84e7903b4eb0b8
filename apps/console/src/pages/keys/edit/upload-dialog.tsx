import { type Key, parseKey, REQUEST_OVERHEAD_BYTES, readLimits, showKey, sizeOf } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { KeyValue } from '../../../api/range-response.js';
import { t } from '../../../i18n/index.js';
import { useSession } from '../../../session/session.js';
import { Confirm } from '../../../ui/confirm.js';
import { DiffView } from '../../../ui/diff-view.js';
import { bytesOfFile } from '../../../values/file-bytes.js';
import { selecting } from '../links/links.js';
import { FolderNameNote } from './folder-name-note.js';
import { problemOfFile, type SyntaxProblem } from './problems.js';
import { usePut } from './use-put.js';

interface UploadDialogProps {
  /** Of the key whose value is replaced, or the beginning of a new one. */
  readonly name: Key;
  /** `undefined` for a new key. */
  readonly kv?: KeyValue;
  readonly onChanged: () => void;
  readonly onClose: () => void;
}

/** Members refuse far smaller values by default. */
const MAX_COMPARED_BYTES = 16 * 1024 * 1024;

/** Stores the bytes of a file as a value. */
export function UploadDialog({ name: start, kv, onChanged, onClose }: UploadDialogProps): JSX.Element {
  const { router, transferStore } = useSession();
  const put = usePut();
  // The key follows changes, but only what was seen is replaced.
  const [base] = useState(kv);
  const [file, setFile] = useState<File>();
  const [typed, setTyped] = useState<string>();
  const [warning, setWarning] = useState<SyntaxProblem>();
  const name = typed ?? `${showKey(start)}${base === undefined ? (file?.name ?? '') : ''}`;
  /** Counts changes of the fields, and the end of the dialog. */
  const chosen = useRef(0);
  useLayoutEffect(() => () => void chosen.current++, [file, name]);
  const [preview, setPreview] = useState<{ readonly file: File; readonly bytes: Uint8Array<ArrayBuffer> }>();
  useEffect(() => {
    if (base === undefined || file === undefined || file.size > MAX_COMPARED_BYTES) return;
    // Saving reports a file that cannot be read.
    bytesOfFile(file).then(
      (bytes) => setPreview({ file, bytes }),
      () => {},
    );
  }, [file]);

  const run = async (): Promise<'ask' | undefined> => {
    const attempt = chosen.current;
    const key = base?.key ?? parseKey(name);
    const max = (await readLimits(transferStore)).maxRequestBytes - REQUEST_OVERHEAD_BYTES - sizeOf({ key, value: '' });
    if (file!.size > max) throw new Error(t('upload.tooLarge', { size: file!.size, max }));
    const value = await bytesOfFile(file!);
    const problem = await problemOfFile(value, key, base?.value);
    if (problem !== undefined && problem.message !== warning?.message) {
      setWarning(problem);
      return 'ask';
    }
    // Checking a long file takes time, in which the user may have canceled or chosen another one.
    if (chosen.current !== attempt) return 'ask';
    const saved = await put({ key, value, expected: base?.modRevision ?? 0 });
    if (saved === undefined) throw new Error(t(base === undefined ? 'key.exists' : 'key.changedMeanwhile'));
    router.set(selecting({ key }));
    onChanged();
    return undefined;
  };
  const title = t(base === undefined ? 'upload.new' : 'upload.replace').replace('…', '');
  return (
    <Confirm title={title} action={t(warning === undefined ? 'save' : 'saveAnyway')} run={run} onClose={onClose}>
      <label class="field">
        {t('import.file')}
        <input
          type="file"
          required
          // Otherwise a file that was saved again and is chosen again would be no change.
          onClick={({ currentTarget }) => {
            currentTarget.value = '';
          }}
          onChange={({ currentTarget }) => {
            setFile(currentTarget.files?.[0]);
            setWarning(undefined);
          }}
        />
      </label>
      <label class="field">
        {t('key.name')}
        <input
          class="key-name"
          required
          readOnly={base !== undefined}
          spellcheck={false}
          value={name}
          onInput={({ currentTarget }) => setTyped(currentTarget.value)}
        />
      </label>
      {base === undefined && file !== undefined && <FolderNameNote name={name} />}
      <p class="muted">{t('upload.explained')}</p>
      {preview !== undefined && preview.file === file && (
        <div class="review">
          <DiffView name={start} before={base?.value} after={preview.bytes} />
        </div>
      )}
      {warning !== undefined && (
        <p class="problem" role="alert">
          <strong>{t('value.invalid', { format: warning.format.toUpperCase() })}</strong> {warning.message}
        </p>
      )}
    </Confirm>
  );
}
