/*
 * Changes that a cluster made after a snapshot, and what a restored database gets of them: rows behind the history of the snapshot, and the
 * leases that keys are attached to.
 */
import type { RecordChunks } from '@kontiki/bbolt';
import type { Records } from '@kontiki/mvcc';
import { decodeRevision, encodeRevision } from '@kontiki/mvcc/internal';
import { kv } from '@kontiki/proto';
import { compare } from '@kontiki/std';
import { OfflineError } from '../errors.js';
import { encodeLeaseRow } from '../tables/leases.js';
import { LatestVersions } from './latest-versions.js';
import { OrdinalSet } from './ordinal-set.js';

/** Some changes, as a watch of all keys reports them. */
export interface RecordedChanges {
  /** The events of whole revisions, in the server's order: the position within a revision is the sub-revision. */
  readonly events: readonly kv.Event[];
  /** Leases that events name, with their granted TTL. */
  readonly leases: readonly RecordedLease[];
}

export interface RecordedLease {
  readonly id: bigint;
  /** 0 if it is not known, because the lease had ended before it could be read. It is restored with 60 s then. */
  readonly ttlSeconds: number;
}

const DEFAULT_TTL_SECONDS = 60;

/** The changes between a snapshot and the revision to restore. */
export interface ChangeSource {
  /** Must return the same changes at each call: every revision after that of the snapshot, in order and without gaps. */
  read(): AsyncIterable<RecordedChanges>;
  /** Later versions in the snapshot are left out. It must not be compacted. Default: none are. */
  readonly lastRevision?: number;
  /** All rows of tables that take the place of those of the snapshot, by name and in key order: users, leases, alarms. */
  readonly tables?: ReadonlyMap<string, Records>;
}

/**
 * The rows of the history table: those of a snapshot, then one for each change.
 * @param compactedRevision  of the snapshot, whose latest rows may have been removed by the compaction; -1 if nothing was compacted
 * @throws OfflineError `OFFLINE_CORRUPT` if the changes do not continue the snapshot
 */
export async function* appendChanges(
  history: RecordChunks,
  changes: ChangeSource,
  compactedRevision: number,
): AsyncGenerator<Records, void, undefined> {
  // An empty store is at revision 1.
  let latest = Math.max(1, compactedRevision);
  const { lastRevision = Number.POSITIVE_INFINITY } = changes;
  const isWanted = ([key]: Records[number]): boolean => decodeRevision(key).main <= lastRevision;
  for await (const chunk of history as AsyncIterable<Records>) {
    const records = isWanted(chunk.at(-1)!) ? chunk : chunk.filter(isWanted);
    if (records.length === 0) break;
    latest = Math.max(latest, decodeRevision(records.at(-1)![0]).main);
    yield records;
  }
  let sub = 0;
  const snapshotRevision = latest;
  for await (const { events } of changes.read()) {
    const records: (readonly [Uint8Array, Uint8Array])[] = [];
    for (const event of events) {
      const { key, modRevision } = event.kv!;
      sub = modRevision === latest && latest > snapshotRevision ? sub + 1 : 0;
      if (sub === 0 && modRevision !== latest + 1) {
        throw new OfflineError('OFFLINE_CORRUPT', `revision ${latest} is followed by ${modRevision} in the changes`);
      }
      latest = modRevision;
      const isDelete = event.type === kv.Event_EventType.DELETE;
      records.push([encodeRevision(modRevision, sub, isDelete), isDelete ? encodeKey(key) : encode(event.kv!)]);
    }
    if (records.length > 0) yield records;
  }
}

/**
 * The rows of the lease table of a snapshot, and those of the leases that keys were attached to since. An id can be
 * granted again, so a recorded TTL counts more than that of the snapshot.
 */
export async function* addLeases(rows: RecordChunks, changes: ChangeSource): AsyncGenerator<Records, void, undefined> {
  const { added, unknown } = await findLeases(changes);
  let at = 0;
  for await (const records of rows as AsyncIterable<Records>) {
    const merged: (readonly [Uint8Array, Uint8Array])[] = [];
    for (const row of records) {
      while (at < added.length && compare(added[at]![0], row[0]) < 0) merged.push(added[at++]!);
      const recorded = at < added.length && compare(added[at]![0], row[0]) === 0 ? added[at++]! : undefined;
      merged.push(recorded === undefined || unknown.has(recorded) ? row : recorded);
    }
    yield merged;
  }
  if (at < added.length) yield added.slice(at);
}

/**
 * Rows of the leases that keys are attached to by the changes, in order of their ids. Leases that have ended meanwhile are not among them,
 * so that memory is only needed for those that exist.
 * @returns the rows, and those of them whose TTL was not recorded
 */
async function findLeases(changes: ChangeSource): Promise<{ added: Records; unknown: ReadonlySet<Records[number]> }> {
  const unknown = new Set<Records[number]>();
  const attaching = await findAttached(changes);
  if (attaching === undefined) return { added: [], unknown };
  const ids = new Set<bigint>();
  let ordinal = 0;
  for await (const { events } of changes.read()) {
    for (const event of events) if (attaching.has(ordinal++)) ids.add(event.kv!.lease);
  }
  const ttls = new Map<bigint, number>();
  for await (const { leases } of changes.read()) {
    for (const { id, ttlSeconds } of leases) if (ids.has(id) && ttlSeconds > 0) ttls.set(id, ttlSeconds);
  }
  const added = [...ids].map((id) => {
    const row = encodeLeaseRow(id, ttls.get(id) ?? DEFAULT_TTL_SECONDS);
    if (!ttls.has(id)) unknown.add(row);
    return row;
  });
  return { added: added.sort(([a], [b]) => compare(a, b)), unknown };
}

/** The positions of events that are the latest of their key and attach it to a lease. Undefined if no event names a lease. */
async function findAttached(changes: ChangeSource): Promise<OrdinalSet | undefined> {
  const keys = new LatestVersions();
  const attached = new OrdinalSet();
  let hasLeases = false;
  do {
    let ordinal = 0;
    for await (const { events } of changes.read()) {
      for (const event of events) {
        ordinal++;
        const { key, lease } = event.kv!;
        if (lease !== 0n) hasLeases = true;
        keys.set(encodeKey(key), lease === 0n ? 0 : ordinal);
      }
    }
    if (!hasLeases) return undefined;
    for (const number of keys.numbers()) if (number > 0) attached.add(number - 1);
  } while (keys.next());
  return attached;
}

function encode(keyValue: kv.KeyValue): Uint8Array {
  return kv.KeyValue.encode(keyValue).finish();
}

/** The stored form of a delete. */
function encodeKey(key: Uint8Array): Uint8Array {
  return encode(kv.KeyValue.create({ key }));
}
