import { decodeText, encodeText, fromBytes, type Key } from '@kontiki/transfer';

/** How a value is shown and edited. */
export type Format = 'text' | 'json' | 'yaml' | 'hex';
/** `kubernetes`: encoded objects, which are shown as YAML and cannot be edited as such. */
export type ShownFormat = Format | 'kubernetes';

export const FORMATS: readonly Format[] = ['text', 'json', 'yaml', 'hex'];

/** What the encoded objects of Kubernetes begin with. */
const KUBERNETES = encodeText('k8s\0');

function isKubernetes(value: Uint8Array): boolean {
  return KUBERNETES.every((byte, i) => value[i] === byte);
}

/** The format that fits a value best. YAML is recognized by the name of the key only: most texts are valid YAML. */
export function detectFormat(key: Key, value: Uint8Array): ShownFormat {
  if (isKubernetes(value)) return 'kubernetes';
  const text = decodeText(value);
  // Text has no zero bytes; encoded messages do.
  if (text === undefined || text.includes('\0')) return 'hex';
  if (/^\s*[[{]/.test(text) && jsonProblem(text) === undefined) return 'json';
  return /\.ya?ml$/i.test(key) ? 'yaml' : 'text';
}

/** The formats that show all bytes of a value: text that is not UTF-8 would be saved as something else. */
export function formatsOf(value: Uint8Array): readonly ShownFormat[] {
  if (isKubernetes(value)) return ['kubernetes', 'hex'];
  return decodeText(value) === undefined ? ['hex'] : FORMATS;
}

/** The value as it is read: JSON is indented, bytes have offsets. Text that is not UTF-8 is shown as hex, and so are objects of Kubernetes. */
export function showValue(value: Uint8Array, format: ShownFormat): string {
  const text = decodeText(value);
  if (text === undefined || format === 'hex' || format === 'kubernetes') return hexDump(value);
  return format === 'json' && jsonProblem(text) === undefined ? indentJson(text) : text;
}

/** The value as it is edited. Saving it unchanged keeps every byte. */
export function editableText(value: Uint8Array, format: Format): string {
  return format === 'hex' ? hexLines(value).join('\n') : (decodeText(value) ?? hexLines(value).join('\n'));
}

/** The bytes of an edited text; `undefined` if it is not valid hex. */
export function parseValue(text: string, format: Format): Uint8Array<ArrayBuffer> | undefined {
  if (format !== 'hex') return encodeText(text);
  const digits = text.replace(/\s+/g, '');
  if (digits.length % 2 === 1 || /[^\da-f]/i.test(digits)) return undefined;
  return Uint8Array.from(digits.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));
}

/** @returns the message of the parser; `undefined` if the text is valid JSON */
export function jsonProblem(text: string): string | undefined {
  try {
    JSON.parse(text);
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

/** Strings, structural characters, and everything else without spaces. */
const JSON_TOKENS = /"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{},:]|[^\s[\]{},:"]+/g;

/** What is nested deeper stays in one line: the indentation would grow with the square of the depth. */
const MAX_INDENTED_DEPTH = 40;

/** Indents valid JSON and leaves its tokens as they are: `JSON.parse` would round long numbers and drop duplicate names. */
export function indentJson(text: string): string {
  const tokens = text.match(JSON_TOKENS) ?? [];
  let depth = 0;
  let result = '';
  const line = (level = depth): string => (depth > MAX_INDENTED_DEPTH ? '' : `\n${'  '.repeat(level)}`);
  tokens.forEach((token, i) => {
    if (token === '{' || token === '[') {
      const isEmpty = tokens[i + 1] === '}' || tokens[i + 1] === ']';
      if (!isEmpty) depth++;
      result += isEmpty ? token : token + line();
    } else if (token === '}' || token === ']') {
      const isEmpty = tokens[i - 1] === '{' || tokens[i - 1] === '[';
      result += isEmpty ? token : line(depth - 1) + token;
      if (!isEmpty) depth--;
    } else if (token === ',') result += token + line();
    else result += token === ':' ? ': ' : token;
  });
  return result;
}

/** For comparisons: control characters but tabs and LF, and a byte-order mark, are shown as symbols. CR is ␍. */
export function withVisibleControls(text: string): string {
  return text.replace(/[^\P{Cc}\t\n]|\ufeff/gu, (character) => {
    const code = character.charCodeAt(0);
    return code < 0x20 ? String.fromCharCode(0x2400 + code) : `<U+${code.toString(16).toUpperCase().padStart(4, '0')}>`;
  });
}

const ROW_BYTES = 16;

function hexLines(bytes: Uint8Array): string[] {
  const lines: string[] = [];
  for (let at = 0; at < bytes.length; at += ROW_BYTES) {
    const row = [...bytes.subarray(at, at + ROW_BYTES)];
    lines.push(row.map((byte) => byte.toString(16).padStart(2, '0')).join(' '));
  }
  return lines;
}

/** Offset, bytes and their ASCII characters, like `hexdump -C`. */
function hexDump(bytes: Uint8Array): string {
  return hexLines(bytes)
    .map((hex, i) => {
      const row = bytes.subarray(i * ROW_BYTES, (i + 1) * ROW_BYTES);
      const offset = (i * ROW_BYTES).toString(16).padStart(8, '0');
      return `${offset}  ${hex.padEnd(ROW_BYTES * 3)} ${fromBytes(row).replace(/[^\x20-\x7e]/g, '.')}`;
    })
    .join('\n');
}
