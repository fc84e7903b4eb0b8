import { fromUtf8 } from '@kontiki/transfer';
import { withVisibleControls } from './formats.js';

const MAX_CHARACTERS = 160;
/** Equal characters that are kept before the first difference. */
const CONTEXT = 20;

/**
 * A short part of each value, as text or else in hex. Of two long ones it is the part in which they begin to differ.
 * @param values  one character per byte
 */
export function excerptsOf(values: readonly string[]): readonly string[] {
  const texts = values.map(fromUtf8);
  const isText = !texts.includes(undefined);
  const whole = isText ? (texts as string[]) : values;
  const max = isText ? MAX_CHARACTERS : MAX_CHARACTERS / 4;
  const [first = '', second = ''] = whole;
  let equal = 0;
  while (equal < second.length && first[equal] === second[equal]) equal++;
  const start = equal < max - CONTEXT ? 0 : equal - CONTEXT;
  return whole.map((each) => {
    const part = each.slice(start, start + max);
    const shown = isText ? withVisibleControls(part) : [...part].map(hexOf).join(' ');
    return `${start > 0 ? '…' : ''}${shown}${start + max < each.length ? '…' : ''}`;
  });
}

function hexOf(byte: string): string {
  return byte.charCodeAt(0).toString(16).padStart(2, '0');
}
