import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import { t } from '../i18n/index.js';

interface ConcealedProps {
  /** Otherwise the content is shown as it is. */
  readonly isSecret: boolean;
  readonly children: ComponentChildren;
}

/** Keeps a secret out of the document until the user asks for it. */
export function Concealed({ isSecret, children }: ConcealedProps): JSX.Element {
  const [isShown, setShown] = useState(false);
  return (
    <>
      {isSecret && (
        <button type="button" class="reveal" onClick={() => setShown(!isShown)}>
          {!isShown && <span aria-hidden="true">•••••• </span>}
          {t(isShown ? 'secret.hide' : 'secret.show')}
        </button>
      )}
      {(isShown || !isSecret) && children}
    </>
  );
}
