import { type Clock, toLatin1 } from '@kontiki/std';
import { CompactedError } from '@kontiki/transfer';
import { CallError } from '../session/call-error.js';
import { replayEvents } from '../session/replay.js';
import type { Session } from '../session/session.js';
import { type KeySelector, rangeOf } from './read/key-selection.js';

/** The selected keys that were written or deleted after one revision, at least up to another, in latin1. @throws CallError */
export async function findTouchedKeys(
  session: Pick<Session, 'client'>,
  clock: Clock,
  selectors: readonly KeySelector[],
  after: number,
  upTo: number,
): Promise<ReadonlySet<string>> {
  const touched = new Set<string>();
  if (after >= upTo) return touched;
  try {
    for await (const events of replayEvents(session, clock, selectors.map(rangeOf), { first: after + 1, last: upTo }))
      for (const { kv } of events) touched.add(toLatin1(kv!.key));
  } catch (error) {
    throw error instanceof CompactedError ? CallError.of('Compacted') : error;
  }
  return touched;
}
