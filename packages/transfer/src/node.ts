import { MAX_NODES, maxExpandedBytes } from './limits.js';
import { TransferError } from './messages.js';

/** A part of a document in JSON, YAML or TOML, with the line in which it begins. */
export type Node = Scalar | List | Mapping;

export interface Scalar {
  /** `literal`: a number or a boolean. `binary`: the text is base64. */
  readonly kind: 'text' | 'literal' | 'null' | 'binary';
  /** Of a literal as it is written: `1.10` is not `1.1`, and long numbers keep their digits. */
  readonly text: string;
  /** Of a literal that JSON spells differently, such as `.5`; `null` if JSON has no such number. */
  readonly json?: string | null;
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
  nodes = 0;
  characters = 0;
  readonly #maxCharacters: number;

  constructor(fileBytes: number) {
    this.#maxCharacters = maxExpandedBytes(fileBytes);
  }

  /** @throws TransferError */
  spend(characters = 0, nodes = 1): void {
    this.characters += characters;
    this.nodes += nodes;
    if (this.nodes > MAX_NODES || this.characters > this.#maxCharacters) throw new TransferError('transfer.expanded');
  }
}
