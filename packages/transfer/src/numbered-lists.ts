/* Lists as the keys NAME/0, NAME/1 and so on, which is how Traefik and confd read them. */
import type { Key } from './bytes.js';
import { type Entries, utf8Of } from './entries.js';
import type { Field, Node } from './node.js';
import { isBytes, joinKey, plainValueOf } from './plain-format.js';

/**
 * Replaces each key with a JSON value by the keys of its parts. It must run after documents and profiles are merged,
 * because a later list replaces an earlier one as a whole.
 *
 * @throws TransferError
 */
export function numberLists(entries: Entries): void {
  entries.dropNote('transfer.note.json');
  for (const entry of entries.takeAll()) {
    if (entry.source === undefined) entries.addEntry(entry);
    else addParts(entry.key, entry.source, entries, entry.key === '' || entry.key.endsWith('/'));
  }
}

/** The depth was checked when the JSON was made. */
function addParts(key: Key, node: Node, entries: Entries, isOpen: boolean): void {
  const fields = fieldsOf(node);
  if (fields === undefined) entries.add(key, plainValueOf(node, entries), node.line);
  else if (fields.length > 0) {
    for (const [name, child] of fields) {
      const part = utf8Of(name, child.line);
      addParts(joinKey(key, part, isOpen), child, entries, part === '' || part.endsWith('/'));
    }
  } else if (node.kind === 'list') entries.note('transfer.note.emptyList');
  else {
    // Traefik takes any other value, also `{}`, for a section that is turned off.
    entries.note('transfer.note.emptyMap');
    entries.add(key, 'true', node.line);
  }
}

/** @returns `undefined` for a single value */
function fieldsOf(node: Node): readonly Field[] | undefined {
  if (node.kind === 'list') return node.items.map((item, i) => [String(i), item]);
  return node.kind === 'map' && !isBytes(node) ? node.fields : undefined;
}
