import type { Backend } from '@kontiki/mvcc';
import type { ConfState } from '@kontiki/raft';

const TABLE = 'meta';
const CONSISTENT_INDEX = key('consistent_index');
const TERM = key('term');
const CONF_STATE = key('confState');
const STORAGE_VERSION = key('storageVersion');

/** The last applied entry. It is written in the same commit as the changes of that entry. */
export interface Applied {
  readonly index: number;
  readonly term: number;
}

/** The tables of a database, for reading. */
export type Rows = Pick<Backend, 'get'>;

/** The raft configuration as of the applied index; undefined if nothing was applied yet. */
export function confStateIn(database: Rows): ConfState | undefined {
  const bytes = database.get(TABLE, CONF_STATE);
  return bytes === undefined ? undefined : parseConfState(new TextDecoder().decode(bytes));
}

/** Reads the last applied entry of a database. */
export function appliedIn(database: Rows): Applied {
  const number = (name: Uint8Array): number => {
    const bytes = database.get(TABLE, name);
    if (bytes === undefined) return 0;
    return Number(new DataView(bytes.buffer, bytes.byteOffset, 8).getBigUint64(0));
  };
  return { index: number(CONSISTENT_INDEX), term: number(TERM) };
}

/** The `meta` table, without the keys that mvcc stores there for compactions. */
export class MetaTable {
  readonly #backend: Pick<Backend, 'get' | 'put'>;

  constructor(backend: Pick<Backend, 'get' | 'put'>) {
    this.#backend = backend;
  }

  /** { index: 0, term: 0 } for a fresh database. */
  applied(): Applied {
    return appliedIn(this.#backend);
  }

  saveApplied(applied: Applied): void {
    this.#backend.put(TABLE, CONSISTENT_INDEX, uint64(applied.index));
    this.#backend.put(TABLE, TERM, uint64(applied.term));
  }

  confState(): ConfState | undefined {
    return confStateIn(this.#backend);
  }

  saveConfState(state: ConfState): void {
    this.#backend.put(TABLE, CONF_STATE, key(printConfState(state)));
  }

  storageVersion(): string | undefined {
    return this.#text(STORAGE_VERSION);
  }

  saveStorageVersion(version: string): void {
    this.#backend.put(TABLE, STORAGE_VERSION, key(version));
  }

  #text(name: Uint8Array): string | undefined {
    const bytes = this.#backend.get(TABLE, name);
    return bytes === undefined ? undefined : new TextDecoder().decode(bytes);
  }
}

function key(text: string): Uint8Array {
  return new TextEncoder().encode(text);
}

function uint64(value: number): Uint8Array {
  const bytes = new Uint8Array(8);
  // For each batch of entries. A `DataView` would make V8 move the bytes out of its heap.
  for (let at = 7, rest = value; rest > 0; at--, rest = Math.floor(rest / 256)) bytes[at] = rest % 256;
  return bytes;
}

/** etcd's JSON. Ids are numbers of 64 bits, which `JSON.stringify` cannot print. */
function printConfState(state: ConfState): string {
  const list = (name: string, ids: readonly bigint[] | undefined): string =>
    ids === undefined || ids.length === 0 ? '' : `"${name}":[${ids.join(',')}],`;
  return (
    `{${list('voters', state.voters)}${list('learners', state.learners)}` +
    `${list('voters_outgoing', state.votersOutgoing)}${list('learners_next', state.learnersNext)}` +
    `"auto_leave":${state.autoLeave ?? false}}`
  );
}

function parseConfState(json: string): ConfState {
  const stored = JSON.parse(json.replace(/\d+/g, '"$&"')) as {
    voters?: string[];
    learners?: string[];
    voters_outgoing?: string[];
    learners_next?: string[];
    auto_leave: boolean;
  };
  const ids = (list: string[] | undefined): bigint[] => (list ?? []).map(BigInt);
  return {
    voters: ids(stored.voters),
    learners: ids(stored.learners),
    ...(stored.voters_outgoing !== undefined && {
      votersOutgoing: ids(stored.voters_outgoing),
      learnersNext: ids(stored.learners_next),
      autoLeave: stored.auto_leave,
    }),
  };
}
