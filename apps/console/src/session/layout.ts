import { type Key, parseKey } from '@kontiki/transfer';
import type { Signal } from '@preact/signals';
import { t } from '../i18n/index.js';
import { preference } from '../preferences.js';
import { keyLabel } from '../values/key-label.js';

export const layout: Signal<'tree' | 'list'> = preference('layout', 'tree', 'list');
/** As it is shown. */
export const separator: Signal<string> = preference<string>('separator', '/');

/** The folders that contain a key or a folder, from the outermost on. As in the tree, a name can begin with a separator. */
export function foldersAbove(name: Key): readonly Key[] {
  const divider = parseKey(separator.value);
  const folders: Key[] = [];
  for (let start = 0; divider !== '';) {
    const end = name.indexOf(divider, start + (name.startsWith(divider, start) ? divider.length : 0));
    start = end + divider.length;
    if (end < 0 || start === name.length) break;
    folders.push(name.slice(0, start));
  }
  return folders;
}

/** The name of an entry below a prefix, as it is shown. If the prefix ends within a name, that is shown as a whole. */
export function nameBelow(prefix: Key, name: Key): string {
  const start = foldersAbove(`${prefix}.`).at(-1)?.length;
  return keyLabel(name.slice(start)) || t('key.noName');
}
