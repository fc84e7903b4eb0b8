/** A minimal model of a store, on which the checker replays the history. */

export interface Entry {
  readonly value: string;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly version: number;
  readonly lease: bigint;
}

/** The effect of one revision on one key. */
export type Change =
  | { readonly type: 'put'; readonly key: string; readonly entry: Entry }
  | { readonly type: 'delete'; readonly key: string; readonly modRevision: number };

/** Entries by key, as of some revision. */
export type State = Map<string, Entry>;

/** A write as requested. Every value is unique in a run, so that a change identifies its write. */
export type Write =
  | { readonly kind: 'put'; readonly key: string; readonly value: string; readonly lease: bigint }
  | { readonly kind: 'delete'; readonly prefix: string; readonly single: boolean }
  | {
      readonly kind: 'txn';
      /** The write happens only if this is the key's mod revision (0: the key does not exist). */
      readonly guard?: { readonly key: string; readonly modRevision: number };
      readonly puts: readonly { readonly key: string; readonly value: string }[];
      readonly deletes: readonly string[];
    }
  | { readonly kind: 'revoke'; readonly lease: bigint };

/** The changes that a write makes on `state` as `revision`; if there are none, it makes no revision. */
export function effects(write: Write, state: State, revision: number): readonly Change[] {
  switch (write.kind) {
    case 'put':
      return [putChange(state, write.key, write.value, write.lease, revision)];
    case 'delete':
      return deleteChanges(matching(state, write), revision);
    case 'txn': {
      const { guard } = write;
      if (guard !== undefined && (state.get(guard.key)?.modRevision ?? 0) !== guard.modRevision) return [];
      return [
        ...write.puts.map(({ key, value }) => putChange(state, key, value, 0n, revision)),
        ...deleteChanges(
          write.deletes.filter((key) => state.has(key)),
          revision,
        ),
      ];
    }
    case 'revoke':
      return deleteChanges(keysOf(state, write.lease), revision);
  }
}

/** Applies the changes to the state. */
export function apply(state: State, changes: readonly Change[]): void {
  for (const change of changes) {
    if (change.type === 'put') state.set(change.key, change.entry);
    else state.delete(change.key);
  }
}

export function revisionOf(change: Change): number {
  return change.type === 'put' ? change.entry.modRevision : change.modRevision;
}

/** The keys attached to a lease, sorted. */
export function keysOf(state: State, lease: bigint): string[] {
  return [...state].flatMap(([key, entry]) => (entry.lease === lease ? [key] : [])).sort();
}

function matching(state: State, { prefix, single }: { prefix: string; single: boolean }): string[] {
  if (single) return state.has(prefix) ? [prefix] : [];
  return [...state.keys()].filter((key) => key.startsWith(prefix)).sort();
}

function deleteChanges(keys: readonly string[], revision: number): Change[] {
  return keys.map((key) => ({ type: 'delete', key, modRevision: revision }));
}

function putChange(state: State, key: string, value: string, lease: bigint, revision: number): Change {
  const before = state.get(key);
  return {
    type: 'put',
    key,
    entry: {
      value,
      createRevision: before?.createRevision ?? revision,
      modRevision: revision,
      version: (before?.version ?? 0) + 1,
      lease,
    },
  };
}

/** One line, for messages and comparisons. */
export function printChange(change: Change): string {
  if (change.type === 'delete') return `delete ${change.key} @${change.modRevision}`;
  return `put ${change.key}=${printEntry(change.entry)}`;
}

export function printEntry(entry: Entry): string {
  const { value, createRevision, modRevision, version, lease } = entry;
  return `${value} @${modRevision} created ${createRevision} version ${version}${lease === 0n ? '' : ` lease ${lease}`}`;
}

export function printWrite(write: Write): string {
  switch (write.kind) {
    case 'put':
      return `put ${write.key}=${write.value}${write.lease === 0n ? '' : ` lease ${write.lease}`}`;
    case 'delete':
      return `delete ${write.prefix}${write.single ? '' : '*'}`;
    case 'txn': {
      const guard = write.guard === undefined ? '' : `if ${write.guard.key} is @${write.guard.modRevision}: `;
      const parts = [
        ...write.puts.map(({ key, value }) => `put ${key}=${value}`),
        ...write.deletes.map((key) => `delete ${key}`),
      ];
      return `txn ${guard}${parts.join(', ')}`;
    }
    case 'revoke':
      return `revoke ${write.lease}`;
  }
}
