import { rpc } from '@kontiki/proto';
import { fromLatin1 } from '@kontiki/std';
import { systemClock } from '@kontiki/std/node';
import { CompactedError, changesIn, type KeyChange, rangeOf, readHistory, type Selected } from '@kontiki/transfer';
import { CallError } from './call-error.js';
import { changeOf, replayOf } from './replay.js';
import type { CallOptions, Session } from './session.js';

/** A revision with more changes is watched again, so that they need not be held. */
const MAX_HELD_KEYS = 1000;

/**
 * Yields the changes of a key or a folder, newest first. Those of a key end with the version that a compaction has kept.
 *
 * @returns the revision at which the history begins
 * @throws CallError; CompactedError if a compaction removes a revision while it is read
 */
export async function* readChanges(
  session: Session,
  target: Selected,
  limits: CallOptions,
): AsyncGenerator<KeyChange, number, undefined> {
  const range = rangeOf(target);
  const read = (options: object): Promise<rpc.RangeResponse> => {
    const request = { key: fromLatin1(range.from || '\0'), rangeEnd: fromLatin1(range.end), ...options };
    return session.call(rpc.KVDefinition.methods.range, request, limits);
  };
  const replay = replayOf(session, systemClock);
  const { header } = await read({ countOnly: true });
  const history = readHistory(replay, range, { newest: header!.revision, maxKeys: MAX_HELD_KEYS });
  let earliest = Number.POSITIVE_INFINITY;
  let next = await history.next();
  for (; !next.done; next = await history.next()) {
    const { revision, changes } = next.value;
    yield* changes.length < MAX_HELD_KEYS ? changes : changesIn(replay, range, { first: revision, last: revision });
    earliest = revision;
  }
  const [kept] = 'key' in target && next.value > 1 ? (await read({ revision: next.value })).kvs : [];
  if (kept !== undefined && kept.modRevision < earliest) yield changeOf(kept);
  return next.value;
}

/** The revision at which the history begins, which only a watch tells. `undefined` if the watch fails otherwise. */
export function oldestRevision(session: Session, target: Selected, compacted: number): Promise<number | undefined> {
  return changesIn(replayOf(session, systemClock), rangeOf(target), { first: compacted, last: compacted })
    .next()
    .then(
      () => undefined,
      (error: unknown) => (error instanceof CompactedError ? error.oldest : undefined),
    );
}

/** Whether a revision is the last that changed the keys. `false` if the revision before it cannot be read. */
export async function isLastChange(
  session: Session,
  target: Selected,
  revision: number,
  limits: CallOptions,
): Promise<boolean> {
  if (revision <= 1) return false;
  const range = rangeOf(target);
  const request = { key: fromLatin1(range.from || '\0'), countOnly: true };
  let last = 0;
  try {
    const { header } = await session.call(rpc.KVDefinition.methods.range, request, limits);
    const span = { first: revision - 1, last: header!.revision };
    for await (const change of changesIn(replayOf(session, systemClock), range, span)) {
      last = change.revision;
      if (last > revision) break;
    }
  } catch (error) {
    if (error instanceof CompactedError || error instanceof CallError) return false;
    throw error;
  }
  return last === revision;
}
