import { MAX_FILE_BYTES, MAX_NODES } from './limits.js';
import { TransferError } from './messages.js';

/** A part of a document in JSON or YAML, with the line in which it begins. */
export type Node = Scalar | List | Mapping;

export interface Scalar {
  /** `literal`: a number or a boolean. `binary`: the text is base64. */
  readonly kind: 'text' | 'literal' | 'null' | 'binary';
  /** Of a literal as it is written: `1.10` is not `1.1`, and long numbers keep their digits. */
  readonly text: string;
  readonly line: number;
}

export interface List {
  readonly kind: 'list';
  readonly items: readonly Node[];
  readonly line: number;
}

export interface Mapping {
  readonly kind: 'map';
  /** In the order of the file, repeated names included. */
  readonly fields: readonly Field[];
  readonly line: number;
}

export type Field = readonly [name: string, value: Node];

/** The value of a field; `undefined` if there is none, or the node is no map. */
export function fieldOf(node: Node | undefined, name: string): Node | undefined {
  return node?.kind === 'map' ? node.fields.find(([each]) => each === name)?.[1] : undefined;
}

/** Bounds the time and memory that a file takes: a few lines of aliases can stand for billions of values. */
export class Budget {
  #nodes = MAX_NODES;
  #characters = MAX_FILE_BYTES;

  /** Counts one node. @throws TransferError */
  spend(characters = 0): void {
    this.#characters -= characters;
    if (--this.#nodes < 0 || this.#characters < 0) throw new TransferError('transfer.expanded');
  }
}
