import type { Key } from '@kontiki/transfer';
import type { ComponentChildren, JSX } from 'preact';
import type { TextId } from '../../i18n/en.js';
import { t } from '../../i18n/index.js';
import { keyLabel } from '../../values/key-label.js';
import { KeyList } from './key-list.js';

interface LeftOutProps {
  readonly keys: readonly Key[];
  /** A text with their `count`. */
  readonly reason: TextId;
  /** The choice that includes them. */
  readonly children?: ComponentChildren;
}

/** Keys that a plan leaves out, with the reason. It shows nothing if there are none. */
export function LeftOut({ keys, reason, children }: LeftOutProps): JSX.Element | null {
  if (keys.length === 0) return null;
  return (
    <div class="note confirm">
      <p>{t(reason, { count: keys.length })}</p>
      <KeyList items={keys} render={keyLabel} />
      {children}
    </div>
  );
}
