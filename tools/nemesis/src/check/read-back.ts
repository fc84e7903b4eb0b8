import { type Client, poll } from '@kontiki-tools/harness';
import { bytes, changeOf, entryOf } from './convert.js';
import type { Commit, Snapshot } from './evidence.js';
import { type Change, revisionOf } from './store.js';

/** The current revision, from a linearizable read. */
export async function currentRevision(client: Client): Promise<number> {
  const reply = await client.kv.range({ key: bytes('\0'), countOnly: true });
  if (!reply.ok) throw new Error(`the server does not answer: ${reply.details}`);
  return reply.response.header?.revision ?? 0;
}

/**
 * Returns all changes from revision `from` (or from the compacted revision, if that is later) to `to`, as a watch of
 * all keys reports them.
 */
export async function readLog(client: Client, from: number, to: number): Promise<Commit[]> {
  const log: Commit[] = [];
  let compacted: number | undefined;
  const stream = client.watch((response) => {
    if (response.canceled) compacted = response.compactRevision;
    appendChanges(log, response.events.map(changeOf));
  });
  const value = { key: bytes('\0'), rangeEnd: bytes('\0'), startRevision: from };
  stream.send({ requestUnion: { $case: 'createRequest', value } });
  await poll(() => (log.at(-1)?.revision ?? from - 1) >= to || compacted !== undefined, { timeoutMs: 30_000 });
  stream.cancel();
  return compacted !== undefined && compacted > from ? readLog(client, compacted, to) : [...log];
}

/** Adds changes to a history, those of one revision to one commit. */
export function appendChanges(log: Commit[], changes: readonly Change[]): void {
  for (const change of changes) {
    const revision = revisionOf(change);
    const earlier = log.at(-1)?.revision === revision ? log.pop()!.changes : [];
    log.push({ revision, changes: [...earlier, change] });
  }
}

/** The values of all puts of a history. */
export function writtenValues(log: readonly Commit[]): Set<string> {
  return new Set(
    log.flatMap(({ changes }) => changes.flatMap((change) => (change.type === 'put' ? [change.entry.value] : []))),
  );
}

/** All keys as of a past revision; undefined if it is compacted. */
export async function readSnapshot(client: Client, revision: number): Promise<Snapshot | undefined> {
  const reply = await client.kv.range({ key: bytes('\0'), rangeEnd: bytes('\0'), revision });
  if (reply.ok) return { revision, entries: new Map(reply.response.kvs.map(entryOf)) };
  if (reply.details.includes('has been compacted')) return undefined;
  throw new Error(`cannot read revision ${revision}: ${reply.details}`);
}
