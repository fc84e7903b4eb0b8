import { MAX_DEPTH, MAX_KEYS, MAX_NODES } from './limits.js';
import { lineCounter } from './lines.js';
import { TransferError } from './messages.js';

const [QUOTE, COMMA, SLASH, COLON, BACKSLASH] = [0x22, 0x2c, 0x2f, 0x3a, 0x5c];
const [LIST, LIST_END, MAP, MAP_END] = [0x5b, 0x5d, 0x7b, 0x7d];

/**
 * Checks the limits of JSON in one pass that builds nothing: the nodes of a million keys take hundreds of megabytes. It
 * leaves mistakes to the parser.
 *
 * @throws TransferError
 */
export function checkJsonLimits(text: string): void {
  let [depth, nodes, earlierKeys] = [0, 0, 0];
  // A document has a key for each field outside of lists that is no map, or for each map in its outermost list.
  let [fields, items] = [0, 0];
  let listDepth = Number.POSITIVE_INFINITY;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code === QUOTE) at = closingQuote(text, at);
    else if (code === SLASH) at = endOfComment(text, at);
    else if (code === COLON) fields += depth < listDepth ? 1 : 0;
    else if (code === LIST || code === MAP) {
      if (depth > MAX_DEPTH) throw new TransferError('transfer.deep', { line: lineCounter(text)(at), max: MAX_DEPTH });
      if (code === LIST) listDepth = Math.min(listDepth, depth + 1);
      else if (depth === listDepth) items += depth <= 2 ? 1 : 0;
      else if (depth > 0 && depth < listDepth) fields--;
      depth++;
      nodes++;
    } else if (code === COMMA || code === LIST_END || code === MAP_END) {
      if (code === COMMA) nodes++;
      else if (depth-- === listDepth) listDepth = Number.POSITIVE_INFINITY;
      const keys = earlierKeys + (items > 0 ? items : fields);
      if (keys > MAX_KEYS) throw new TransferError('transfer.keyCount', { max: MAX_KEYS });
      if (nodes > MAX_NODES) throw new TransferError('transfer.expanded');
      if (depth === 0) [earlierKeys, fields, items] = [keys, 0, 0];
    }
  }
}

/** The place at which a string ends; the length of the text if it does not. */
export function closingQuote(text: string, opening: number): number {
  for (let at = text.indexOf('"', opening + 1); at >= 0; at = text.indexOf('"', at + 1)) {
    let before = at - 1;
    while (text.charCodeAt(before) === BACKSLASH) before--;
    if ((at - before) % 2 === 1) return at;
  }
  return text.length;
}

function endOfComment(text: string, at: number): number {
  const close = text[at + 1] === '*' ? '*/' : '\n';
  const end = text.indexOf(close, at + 2);
  return end < 0 ? text.length : end + close.length - 1;
}
