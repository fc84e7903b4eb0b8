import type { ComponentChildren, JSX } from 'preact';
import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import { t } from '../i18n/index.js';

interface DialogProps {
  readonly title: string;
  readonly onClose: () => void;
  readonly isWide?: boolean;
  readonly children: ComponentChildren;
}

/** A modal dialog, open as long as it is rendered. Escape closes it, and so does a press beside it if nothing was typed. */
export function Dialog({ title, onClose, isWide = false, children }: DialogProps): JSX.Element {
  const element = useRef<HTMLDialogElement>(null);
  const id = useId();
  const isEdited = useRef(false);
  useLayoutEffect(() => {
    const dialog = element.current!;
    dialog.showModal();
    // Otherwise the button that closes it has the focus. Enter alone destroys nothing.
    dialog.querySelector<HTMLElement>('input:not(.actions input), .actions button:not(.dangerous)')?.focus();
    // Gives the focus back to where it was.
    return () => dialog.close();
  }, []);
  return (
    <dialog
      ref={element}
      class={isWide ? 'wide' : ''}
      aria-labelledby={id}
      // After Escape; but not if it is closed because it is no longer rendered.
      onClose={({ currentTarget }) => currentTarget.isConnected && onClose()}
      onMouseDown={({ target, currentTarget }) => target === currentTarget && !isEdited.current && onClose()}
      onInput={() => {
        isEdited.current = true;
      }}
    >
      <section>
        <header>
          <h2 id={id}>{title}</h2>
          <button type="button" class="quiet" onClick={onClose} aria-label={t('close')}>
            ✕
          </button>
        </header>
        {children}
      </section>
    </dialog>
  );
}
