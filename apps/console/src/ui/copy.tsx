import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { t } from '../i18n/index.js';

interface CopyButtonProps {
  readonly text: string;
  /** What the text is, if it is not what is stored. */
  readonly form?: string | undefined;
}

/** Browsers offer the clipboard only on loopback and with TLS: elsewhere there is no button. */
export function CopyButton({ text, form }: CopyButtonProps): JSX.Element | null {
  const [copied, setCopied] = useState<string>();
  if (navigator.clipboard === undefined) return null;
  const copy = async (): Promise<void> => {
    await navigator.clipboard.writeText(text);
    setCopied(text);
  };
  return (
    <button type="button" class="quiet copy" onClick={copy}>
      {copied === text ? t('copied') : form === undefined ? t('copy') : t('copy.as', { form })}
    </button>
  );
}

/** A command line with a button that copies it. Its lines end between two words, not within a flag. */
export function Command({ text }: { readonly text: string }): JSX.Element {
  return (
    <div class="command">
      <code>
        {text.split(' ').flatMap((word, i) => [
          i === 0 ? '' : ' ',
          <span key={i} class="word">
            {word}
          </span>,
        ])}
      </code>
      <CopyButton text={text} />
    </div>
  );
}
