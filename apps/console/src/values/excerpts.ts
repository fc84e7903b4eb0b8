import { decodeText, fromUtf8, toBytes } from '@kontiki/transfer';
import { fieldsOf } from '../api/protobuf.js';
import { withVisibleControls } from './formats.js';

export const MAX_CHARACTERS = 160;
/** Equal characters that are kept before the first difference. */
const CONTEXT = 20;
/** A table has many values, of up to a megabyte each. */
const MAX_READ_BYTES = 8192;

/**
 * A short part of each value, as text or else in hex. Of two long ones it is the part in which they begin to differ.
 * @param values  one character per byte
 */
export function excerptsOf(values: readonly string[]): readonly string[] {
  const [one = '', other = ''] = values;
  let same = 0;
  while (same < other.length && one[same] === other[same]) same++;
  // A character that is cut would make text look like other bytes.
  const from = Math.max(0, same - MAX_READ_BYTES / 2);
  const starts = values
    .map((each) => (from > 0 ? each.slice(from).replace(/^[\x80-\xbf]{1,3}/, '') : each))
    .map((each) =>
      each.length > MAX_READ_BYTES ? each.slice(0, MAX_READ_BYTES).replace(/[\xc0-\xff][\x80-\xbf]{0,3}$/, '') : each,
    );
  const texts = starts.map(fromUtf8);
  const isText = !texts.includes(undefined);
  const whole = isText ? (texts as string[]) : starts;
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

/**
 * One line for a table: the beginning of a text, or the kind of a Kubernetes object.
 * @param start  the first bytes of a value, one character for each
 * @returns `undefined` for other bytes
 */
export function summaryOf(start: string, size: number): string | undefined {
  if (start.startsWith('k8s\0')) return kubernetesTypeOf(toBytes(start.slice(4)));
  const isCut = start.length < size;
  // A character that is cut would make text look like other bytes.
  const text = fromUtf8(start) ?? (isCut ? fromUtf8(start.replace(/[\xc0-\xff][\x80-\xbf]{0,2}$/, '')) : undefined);
  if (text === undefined || text.includes('\0')) return undefined;
  // Characters that change the direction of writing would reorder the line.
  return `${withVisibleControls(text.replace(/\s+/g, ' ')).replace(/\p{Bidi_Control}/gu, '\ufffd')}${isCut ? '…' : ''}`;
}

/** `Deployment (apps/v1)`, from the first field of an encoded object. */
function kubernetesTypeOf(message: Uint8Array<ArrayBuffer>): string | undefined {
  try {
    const [type] = fieldsOf(message);
    const [version, kind] = [...fieldsOf(type!.value as Uint8Array<ArrayBuffer>)].map(({ value }) =>
      decodeText(value as Uint8Array),
    );
    return version === undefined || kind === undefined ? undefined : withVisibleControls(`${kind} (${version})`);
  } catch {
    // Any value may begin like an object.
    return undefined;
  }
}
