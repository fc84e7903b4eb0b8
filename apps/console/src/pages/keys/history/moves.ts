/* A move of many keys takes several transactions. The history of a folder shows them as one entry. */
import type { ChangedRevision, Key, Write } from '@kontiki/transfer';

/** What a revision has done if it has only replaced the beginning of some names. */
export interface Move {
  readonly from: Key;
  readonly to: Key;
  /** The new name for each old one. */
  readonly names: ReadonlyMap<Key, Key>;
}

/** An entry of a folder's history: one revision, or the consecutive ones of a move, newest first. */
export interface Entry {
  readonly revisions: readonly ChangedRevision[];
  /** Present if there are several. */
  readonly move?: Move;
}

/** The move that the writes of one revision are; `undefined` if they are anything else. */
export function moveOf(writes: readonly Write[]): Move | undefined {
  const keysOf = (wanted: Write['kind']): Key[] =>
    writes.flatMap(({ target, kind }) => (kind === wanted && 'key' in target ? target.key : [])).sort();
  const [deleted, created] = [keysOf('deleted'), keysOf('created')];
  if (deleted.length === 0 || deleted.length !== created.length || 2 * deleted.length !== writes.length)
    return undefined;
  let [from, to] = [deleted[0]!, created[0]!];
  while (from !== '' && from.at(-1) === to.at(-1)) [from, to] = [from.slice(0, -1), to.slice(0, -1)];
  if (!deleted.every((key, at) => key.startsWith(from) && created[at] === to + key.slice(from.length)))
    return undefined;
  return { from, to, names: new Map(deleted.map((key, at) => [key, created[at]!])) };
}

/**
 * Joins consecutive revisions that replace the same beginning of different names.
 *
 * @param readMove  is asked only for revisions with several changes, and for their neighbours if they are moves
 * @returns what `history` returns
 */
export async function* joinMoves(
  history: AsyncIterator<ChangedRevision, number>,
  readMove: (revision: number) => Promise<Move | undefined>,
): AsyncGenerator<Entry, number> {
  let next = await history.next();
  /** Of `next`, if it has been read. */
  let ahead: { readonly move: Move | undefined } | undefined;
  while (!next.done) {
    const revisions = [next.value];
    let first = ahead;
    let joined: (Move & { readonly names: Map<Key, Key> }) | undefined;
    for (;;) {
      ahead = undefined;
      next = await history.next();
      // Only the last transaction of a move is not filled.
      if (next.done || !mayBeMove(revisions[0]!, 1) || !mayBeMove(next.value, 2)) break;
      first ??= { move: await readMove(revisions[0]!.revision) };
      if (first.move === undefined) break;
      ahead = { move: await readMove(next.value.revision) };
      joined ??= { ...first.move, names: new Map(first.move.names) };
      if (ahead.move === undefined || !isEarlierPart(ahead.move, joined)) break;
      for (const [key, name] of ahead.move.names) joined.names.set(key, name);
      revisions.push(next.value);
    }
    yield revisions.length > 1 ? { revisions, move: joined! } : { revisions };
  }
  return next.value;
}

function mayBeMove({ counts: { changed, created, deleted } }: ChangedRevision, minKeys: number): boolean {
  return changed === 0 && created + deleted >= minKeys;
}

/** A key that is moved twice, as into its own folder, is part of two moves. */
function isEarlierPart({ from, to, names }: Move, later: Move): boolean {
  if (from !== later.from || to !== later.to) return false;
  return [...names].every(([key, name]) => !later.names.has(key) && !later.names.has(name));
}
