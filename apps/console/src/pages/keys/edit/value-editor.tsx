import type { Key } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { KeyValue } from '../../../api/range-response.js';
import { language, t } from '../../../i18n/index.js';
import { EDITOR_PHRASES } from '../../../i18n/zh/editor.js';
import { useSession } from '../../../session/session.js';
import { Problem, useTask } from '../../../ui/task.js';
import { type Draft, draftAs, drafts, sidesOf } from '../../../values/drafts.js';
import { editableText, type Format, jsonProblem, parseValue } from '../../../values/formats.js';
import { lineEndOf } from '../../../values/line-ends.js';
import { runJob } from '../../../worker/run-job.js';
import { MergeDialog } from './merge-dialog.js';
import { parseTtl } from './parse-ttl.js';
import { problemOf, type SyntaxProblem } from './problems.js';
import { type Review, ReviewDialog } from './review-dialog.js';
import { usePut } from './use-put.js';

interface ValueEditorProps {
  /** Empty while a new key has no name. */
  readonly name: Key;
  /** `undefined` for a new key, and for one that was deleted while it had a draft. */
  readonly kv: KeyValue | undefined;
  readonly isNew?: boolean;
  readonly format: Format;
  /** Of a new key, in seconds, as it was typed. Default: it does not end. */
  readonly ttl?: string;
  /** The text is now a change of another client's value. The editor must get this key and this format. */
  readonly onMerged?: (kv: KeyValue, format: Format) => void;
  readonly onSaved: () => void;
  readonly onCancel: () => void;
}

/** Edits a value. It is saved only if the key is still the one that was edited; otherwise both changes are merged. */
export function ValueEditor({
  name,
  kv,
  isNew = false,
  format,
  ttl = '',
  onMerged,
  onSaved,
  onCancel,
}: ValueEditorProps): JSX.Element {
  const { keys } = useSession();
  const put = usePut();
  const id = isNew ? '' : name;
  const draft = drafts.get(id);
  const [base, setBase] = useState(draft === undefined ? kv : draft.base);
  const [text, setText] = useState(
    () => (draft && draftAs(draft, format)) ?? (kv === undefined ? '' : editableText(kv.value, format)),
  );
  const task = useTask([name, ttl, text]);
  /** Replaced texts get a new editor. */
  const [edition, setEdition] = useState(0);
  const [theirs, setTheirs] = useState<KeyValue>();
  const [review, setReview] = useState<Review>();
  /** Stays after the review, until the text is changed. */
  const [warning, setWarning] = useState<SyntaxProblem>();
  const isCanceled = useRef(false);

  const change = (next: string, from = base): void => {
    setText(next);
    setWarning(undefined);
    drafts.set(id, { ...drafts.get(id), base: from, text: next, format });
  };
  const replace = (next: string, from = base): void => {
    change(next, from);
    setEdition(edition + 1);
  };
  const end = (then: () => void): void => {
    drafts.delete(id);
    then();
  };
  const save = (): Promise<void> =>
    task.run(async () => {
      if (name === '') throw new Error(t('key.needsName'));
      const value = parseValue(text, format);
      if (value === undefined) throw new Error(t('value.notHex'));
      const ttlSeconds = parseTtl(ttl) || undefined;
      const typed = drafts.get(id);
      const problem = await problemOf(text, format, name, base?.value);
      if (isCanceled.current) return;
      setWarning(problem);
      if (base === undefined && problem === undefined) return write(value, ttlSeconds, typed);
      const onSave = (): Promise<void> => task.run(() => write(value, ttlSeconds, typed));
      setReview({ name, before: base?.value, after: value, problem, onSave });
    });
  const write = async (
    value: Uint8Array<ArrayBuffer>,
    ttlSeconds: number | undefined,
    typed: Draft | undefined,
  ): Promise<void> => {
    const revision = await put({ key: name, value, expected: base?.modRevision ?? 0, ttlSeconds });
    if (revision !== undefined && drafts.get(id)?.text === typed?.text) return end(onSaved);
    const { kv: current } = await keys.get(name, revision);
    if (revision !== undefined) return keepLaterTyping(current!, typed);
    if (isNew) throw new Error(t('key.exists'));
    if (current !== undefined) return setTheirs(current);
    setBase(undefined);
    throw new Error(t(base?.lease ? 'key.expiredMeanwhile' : 'key.deletedMeanwhile'));
  };
  /** What was typed while the text was being saved becomes a draft of the saved key. */
  const keepLaterTyping = (saved: KeyValue, typed: Draft | undefined): void => {
    const later = drafts.get(id);
    if (later === undefined || later.text === typed?.text) return end(onSaved);
    drafts.delete(id);
    drafts.set(name, { base: saved, text: later.text, format: later.format });
    if (isNew) onSaved();
    else setBase(saved);
  };
  const indent = (): Promise<void> =>
    task.run(async () => {
      const typed = drafts.get(id);
      const indented = await runJob('indent', text);
      if (drafts.get(id) === typed && !isCanceled.current) replace(indented.replaceAll('\n', lineEndOf(text) ?? '\n'));
    });
  const cancel = (): void => {
    isCanceled.current = true;
    end(onCancel);
  };
  const isJson = useMemo(() => format === 'json' && jsonProblem(text) === undefined, [format, text]);
  const sides = useMemo(() => theirs && sidesOf({ base, text, format }, theirs.value), [theirs, text]);

  return (
    <div class="editor">
      <CodeEditor
        key={`${edition} ${format}`}
        text={text}
        format={format}
        // The name comes first.
        hasFocus={!isNew}
        onChange={change}
        onSave={() => task.isBusy || save()}
      />
      <Problem error={task.error} />
      {warning !== undefined && review === undefined && (
        <p class="problem" role="alert">
          <strong>{t('value.invalid', { format: warning.format.toUpperCase() })}</strong> {warning.message}
        </p>
      )}
      <div class="actions">
        <button type="button" class="primary" onClick={save} disabled={task.isBusy}>
          {t('save')}
        </button>
        {format === 'json' && (
          <button type="button" onClick={indent} disabled={!isJson || task.isBusy}>
            {t('value.indent')}
          </button>
        )}
        <button type="button" onClick={cancel}>
          {t('cancel')}
        </button>
      </div>
      {review !== undefined && <ReviewDialog {...review} onClose={() => setReview(undefined)} />}
      {sides !== undefined && (
        <MergeDialog
          {...sides}
          isText={sides.format !== 'hex'}
          onCancel={() => setTheirs(undefined)}
          onMerged={(merged) => {
            setBase(theirs);
            setTheirs(undefined);
            // Another format gets another editor, which starts from the draft.
            if (sides.format === format) replace(merged, theirs);
            else drafts.set(id, { base: theirs, text: merged, format: sides.format });
            onMerged?.(theirs!, sides.format);
          }}
        />
      )}
    </div>
  );
}

interface CodeEditorProps {
  readonly text: string;
  readonly format: Format;
  readonly hasFocus: boolean;
  readonly onChange: (text: string) => void;
  readonly onSave: () => void;
}

/** The editor component, which is loaded when it is needed first. Changes of `text` have no effect. */
function CodeEditor({ text, format, hasFocus, onChange, onSave }: CodeEditorProps): JSX.Element {
  const parent = useRef<HTMLDivElement>(null);
  const callbacks = useRef({ onChange, onSave });
  callbacks.current = { onChange, onSave };
  const [error, setError] = useState<Error>();
  useEffect(() => {
    let close: (() => void) | undefined;
    let isClosed = false;
    import('./code-editor.js').then(({ openCodeEditor }) => {
      if (isClosed) return;
      close = openCodeEditor({
        parent: parent.current!,
        text,
        format,
        label: t('value'),
        phrases: language.value === 'zh' ? EDITOR_PHRASES : {},
        hasFocus,
        onChange: (next) => callbacks.current.onChange(next),
        onSave: () => callbacks.current.onSave(),
      });
    }, setError);
    return () => {
      isClosed = true;
      close?.();
    };
  }, []);
  return (
    <>
      <Problem error={error} />
      <div ref={parent} class="code" />
    </>
  );
}
