import { rpc } from '@kontiki/proto';
import { fromLatin1 } from '@kontiki/std';
import {
  CompactedError,
  type History,
  type KeyChange,
  rangeOf,
  readHistory,
  replay,
  type Selected,
} from '@kontiki/transfer';
import { failedWith } from './error-kinds.js';
import { changeOf } from './replay.js';
import type { Session } from './session.js';

/** A revision with more changes is watched again, so that they need not be held. */
const MAX_HELD_KEYS = 1000;

/**
 * Yields the changes of a key or a folder, newest first. Those of a key end with the version that a compaction has kept.
 *
 * @returns the revision at which the history begins, and whether the last change is the version kept there
 * @throws CallError, TransferError; CompactedError if a compaction removes a revision while it is read
 */
export async function* readChanges(
  session: Session,
  source: History,
  target: Selected,
  { hasOnlyDeletes, ...limits }: { readonly timeoutMs: number; readonly hasOnlyDeletes: boolean },
): AsyncGenerator<KeyChange, { readonly oldest: number; readonly endsWithKept: boolean } | undefined, undefined> {
  const range = rangeOf(target);
  const read = (options: object): Promise<rpc.RangeResponse> => {
    const request = { key: fromLatin1(range.from || '\0'), rangeEnd: fromLatin1(range.end), ...options };
    return session.call(rpc.KVDefinition.methods.range, request, limits);
  };
  const { header } = await read({ countOnly: true });
  const history = readHistory(source, range, { newest: header!.revision, maxKeys: MAX_HELD_KEYS, hasOnlyDeletes });
  let earliest = Number.POSITIVE_INFINITY;
  let next = await history.next();
  for (; !next.done; next = await history.next()) {
    const { revision, changes } = next.value;
    const all = changes.length < MAX_HELD_KEYS ? changes : replay(source, range, { first: revision, last: revision });
    for await (const change of all) if (!hasOnlyDeletes || change.kind === 'deleted') yield change;
    earliest = revision;
  }
  // The history may begin in a backup. Its snapshot is not fetched for one line, so the key is taken as it is now.
  const readKept = (revision: number): Promise<rpc.RangeResponse> =>
    read({ revision }).catch((error: unknown) => (failedWith(error, 'Compacted') ? read({}) : Promise.reject(error)));
  const [kept] = 'key' in target && next.value > 1 && !hasOnlyDeletes ? (await readKept(next.value)).kvs : [];
  const endsWithKept = kept !== undefined && kept.modRevision < earliest && kept.modRevision <= next.value;
  if (endsWithKept) yield changeOf(kept);
  return { oldest: next.value, endsWithKept };
}

/** The revision at which the history begins, which only a watch tells. `undefined` if the watch fails otherwise. */
export function oldestRevision(history: History, target: Selected, compacted: number): Promise<number | undefined> {
  return replay(history, rangeOf(target), { first: compacted, last: compacted + 1 })
    .next()
    .then(
      () => undefined,
      (error: unknown) => (error instanceof CompactedError ? error.oldest : undefined),
    );
}
