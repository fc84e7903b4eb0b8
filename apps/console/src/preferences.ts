import { effect, type Signal, signal } from '@preact/signals';

/**
 * Creates a signal that is kept in the browser.
 * @param values  the possible ones, first the default. If there is only one, every text is possible
 */
export function preference<T extends string>(name: string, ...values: readonly [T, ...T[]]): Signal<T> {
  const kept = stored(name) as T | null;
  let known = kept !== null && (values.length === 1 || values.includes(kept)) ? kept : values[0];
  const preferred = signal(known);
  effect(() => {
    // Nothing is written before something is chosen: each access delays the first frame.
    if (preferred.value === known) return;
    known = preferred.value;
    try {
      localStorage.setItem(`kontiki.${name}`, known);
    } catch {
      // Browsers can forbid it. The preference then ends with the page.
    }
  });
  return preferred;
}

function stored(name: string): string | null {
  try {
    return localStorage.getItem(`kontiki.${name}`);
  } catch {
    return null;
  }
}
