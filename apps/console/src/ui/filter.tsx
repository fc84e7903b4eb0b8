import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { useSession } from '../session/session.js';

interface FilterProps {
  /** Of the parameter in the URL that it changes. */
  readonly name: string;
  readonly label: string;
  /** Shown while it is empty. Default: the label. */
  readonly hint?: string;
  readonly shortcut?: string;
}

/** Time without typing after which the page follows. */
const SETTLE_MS = 250;

/** A field that limits what the page shows. Its text is in the URL. */
export function Filter({ name, label, hint = label, shortcut }: FilterProps): JSX.Element {
  const { router } = useSession();
  const timer = useRef<ReturnType<typeof setTimeout> | undefined>(undefined);
  useEffect(() => () => clearTimeout(timer.current), []);
  return (
    <input
      type="search"
      aria-label={label}
      placeholder={hint}
      data-shortcut={shortcut}
      spellcheck={false}
      value={router.route.value.params[name] ?? ''}
      onInput={(event) => {
        const { value } = event.currentTarget;
        clearTimeout(timer.current);
        timer.current = setTimeout(() => router.set({ [name]: value }, true), SETTLE_MS);
      }}
    />
  );
}
