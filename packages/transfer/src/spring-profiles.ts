/* Spring applies some documents of a file only for a profile or a platform. Their keys must not be mixed with the others. */
import { TransferError } from './messages.js';
import type { Node } from './node.js';

const CONDITION = /^spring\.(?:config\.activate\.|profiles(?:$|\[))/;
/** Of `spring.config.activate.on-profile`. */
const MAX_DEPTH = 4;

/** @param name  with dots between its parts */
export function isCondition(name: string): boolean {
  return CONDITION.test(name);
}

/** @throws TransferError if a document of YAML has a condition */
export function checkUnconditional(node: Node, path: readonly string[] = []): void {
  if (node.kind !== 'map') {
    if (isCondition(path.join('.'))) throw new TransferError('transfer.profile', { line: node.line });
  } else if (path.length < MAX_DEPTH) {
    for (const [name, child] of node.fields) {
      if (path.length > 0 || name.startsWith('spring')) checkUnconditional(child, [...path, name]);
    }
  }
}
