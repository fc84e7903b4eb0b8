import { type Key, parseKey } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { t } from '../../../i18n/index.js';
import { Choice } from '../../../ui/choice.js';
import { drafts } from '../../../values/drafts.js';
import { FORMATS, type Format } from '../../../values/formats.js';
import { FolderNameNote } from './folder-name-note.js';
import { ValueEditor } from './value-editor.js';

interface NewKeyProps {
  /** The beginning of the name, as it is shown. */
  readonly prefix: string;
  readonly onSaved: (key: Key) => void;
  readonly onCancel: () => void;
}

export function NewKey({ prefix, onSaved, onCancel }: NewKeyProps): JSX.Element {
  // What was typed before another key was looked at.
  const draft = drafts.get('');
  const [fields, setFields] = useState(draft?.fields ?? { name: prefix, ttl: '' });
  const [format, setFormat] = useState<Format>(draft?.format ?? 'text');
  const { name, ttl } = fields;
  const key = parseKey(name);
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => input.current!.focus(), []);
  const type = (changes: Partial<typeof fields>): void => {
    const next = { ...fields, ...changes };
    setFields(next);
    drafts.set('', { base: undefined, text: '', format, ...drafts.get(''), fields: next });
  };
  // A value that was typed first keeps the folder in which it was begun.
  useEffect(
    () => () => {
      const left = drafts.get('');
      if (left !== undefined) drafts.set('', { fields, ...left });
    },
    [],
  );
  return (
    <article class="details">
      <header>
        <h2>{t('key.new')}</h2>
        <div class="new-key">
          <label class="field">
            {t('key.name')}
            <input
              ref={input}
              value={name}
              spellcheck={false}
              onInput={(event) => type({ name: event.currentTarget.value })}
            />
          </label>
          <label class="field">
            {t('key.ttl')}
            <input
              inputMode="numeric"
              placeholder={t('key.ttlHint')}
              value={ttl}
              onInput={(event) => type({ ttl: event.currentTarget.value })}
            />
          </label>
        </div>
        <FolderNameNote name={name} />
      </header>
      <div class="bar">
        {t('value')}
        <span class="space" />
        <Choice
          label={t('format')}
          options={FORMATS.map((each) => [each, t(`format.${each}`)] as const)}
          value={format}
          onChange={setFormat}
        />
      </div>
      <ValueEditor
        key={format}
        name={key}
        kv={undefined}
        isNew
        format={format}
        ttl={ttl}
        onSaved={() => onSaved(key)}
        onCancel={onCancel}
      />
    </article>
  );
}
