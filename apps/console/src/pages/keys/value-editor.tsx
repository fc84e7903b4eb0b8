import type { Key } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { grantLease, revokeLease } from '../../api/leases.js';
import type { KeyValue } from '../../api/range-response.js';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { Problem, useTask } from '../../ui/task.js';
import { draftAs, drafts } from '../../values/drafts.js';
import { editableText, type Format, indentJson, jsonProblem, parseValue } from '../../values/formats.js';
import { lineEndOf } from '../../values/line-ends.js';
import { MergeDialog } from './merge-dialog.js';
import { problemOf, type SyntaxProblem } from './problems.js';

interface ValueEditorProps {
  /** Empty while a new key has no name. */
  readonly name: Key;
  /** `undefined` for a new key. */
  readonly kv: KeyValue | undefined;
  readonly format: Format;
  /** Of a new key, in seconds, as it was typed. Default: it does not end. */
  readonly ttl?: string;
  readonly onSaved: () => void;
  readonly onCancel: () => void;
}

/** Edits a value. It is saved only if the key is still the one that was edited; otherwise both changes are merged. */
export function ValueEditor({ name, kv, format, ttl = '', onSaved, onCancel }: ValueEditorProps): JSX.Element {
  const { keys, gateway } = useSession();
  const task = useTask();
  const id = kv === undefined ? '' : name;
  const draft = drafts.get(id);
  const [base, setBase] = useState(draft === undefined ? kv : draft.base);
  const [text, setText] = useState(
    () => (draft && draftAs(draft, format)) ?? (kv === undefined ? '' : editableText(kv.value, format)),
  );
  /** Replaced texts get a new editor. */
  const [edition, setEdition] = useState(0);
  const [theirs, setTheirs] = useState<KeyValue>();
  /** An invalid text is saved by the second click. */
  const [warning, setWarning] = useState<SyntaxProblem>();

  const change = (next: string, from = base): void => {
    setText(next);
    setWarning(undefined);
    drafts.set(id, { base: from, text: next, format });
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
      if (!/^([1-9]\d{0,9})?$/.test(ttl.trim())) throw new Error(t('key.badTtl'));
      const problem = await problemOf(text, format, name, base?.value);
      if (problem !== undefined && problem.message !== warning?.message) return setWarning(problem);
      // A lease that is left over after an error has no key, and ends by itself.
      const lease = ttl.trim() === '' ? '' : await grantLease(gateway, Number(ttl));
      const saved = await keys.write([{ type: 'put', key: name, value, expected: base?.modRevision ?? 0, lease }]);
      if (saved !== undefined) return end(onSaved);
      if (lease !== '') await revokeLease(gateway, lease);
      if (base === undefined) throw new Error(t('key.exists'));
      const { kv: current } = await keys.get(name);
      if (current !== undefined) return setTheirs(current);
      setBase(undefined);
      throw new Error(t('key.deletedMeanwhile'));
    });

  return (
    <div class="editor">
      <CodeEditor
        key={`${edition} ${format}`}
        text={text}
        format={format}
        // The name comes first.
        hasFocus={kv !== undefined}
        onChange={change}
        onSave={save}
      />
      <Problem error={task.error} />
      {warning !== undefined && (
        <p class="problem" role="alert">
          <strong>{t('value.invalid', { format: warning.format.toUpperCase() })}</strong> {warning.message}
        </p>
      )}
      <div class="actions">
        <button type="button" class="primary" onClick={save} disabled={task.isBusy}>
          {warning === undefined ? t('save') : t('saveAnyway')}
        </button>
        {format === 'json' && (
          <button
            type="button"
            onClick={() => replace(indentJson(text).replaceAll('\n', lineEndOf(text) ?? '\n'))}
            disabled={jsonProblem(text) !== undefined}
          >
            {t('value.indent')}
          </button>
        )}
        <button type="button" onClick={() => end(onCancel)}>
          {t('cancel')}
        </button>
      </div>
      {theirs !== undefined && (
        <MergeDialog
          base={editableText(base!.value, format)}
          mine={text}
          theirs={editableText(theirs.value, format)}
          isText={format !== 'hex'}
          onCancel={() => setTheirs(undefined)}
          onMerged={(merged) => {
            setBase(theirs);
            setTheirs(undefined);
            replace(merged, theirs);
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
