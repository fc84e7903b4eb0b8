import { type ChangeSource, type RecordedChanges, SnapshotReader } from '@kontiki/datadir/offline';
import { kv, lease } from '@kontiki/proto';
import { compare, EMPTY, toLatin1 } from '@kontiki/std';
import type { Catalog } from '../catalog.js';
import { BackupError } from '../errors.js';
import { type Entry, type PollEntry, readSegment } from '../format/changes-file.js';
import { FORMAT_1_CHAIN } from '../format/format-1.js';
import { type FullSnapshot, lastPollOf, type Segment } from '../format/index-record.js';
import type { Poll } from '../format/poll.js';
import { formatTime } from '../format-time.js';
import { changesUsers, hidesUsers } from '../restorable.js';
import { type Extent, Scratch } from '../storage/scratch.js';
import { accessWarningOf } from './access-warning.js';
import type { BackupReader } from './backup-reader.js';
import { bumpAbove } from './bump-step.js';
import { findPosition, NO_SURVIVOR, type Position, type Wanted } from './find-point.js';

/** For a lease that had ended before its TTL could be asked for. */
const DEFAULT_TTL_SECONDS = 60;
const MAX_NAMED_LEASES = 5;

type Rows = (readonly [Uint8Array, Uint8Array])[];

export interface PointOptions extends Wanted {
  /** For a revision whose users are not known: those of which of the polls around it. Default: it is refused. */
  readonly usersFrom?: 'before' | 'after' | undefined;
  /** Called before files are read, with their size. It may throw. */
  readonly onPlan?: (position: Position, bytes: number) => void;
}

/** The state of a cluster at one point: a snapshot, and what has changed since. Its files are on this machine, and sound. */
export interface RestorePoint extends AsyncDisposable {
  readonly chain: number;
  readonly revision: number;
  /** The number of the last poll that counts. */
  readonly poll: number;
  /** When that poll was made. */
  readonly timeMs: number;
  readonly full: FullSnapshot;
  readonly snapshot: Extent['file'];
  readonly changes: ChangeSource;
  /** Leases that keys may be attached to, and whose TTL at this point is not certain. */
  readonly uncertainLeases: readonly bigint[];
  /** The granted TTL of each lease, in seconds. In format 1 also of some that had ended. */
  readonly leases: ReadonlyMap<bigint, number>;
  /** Takes the revision beyond all that the backup has seen, in any chain. */
  readonly bumpRevision: number;
  /** What is not known exactly, and damage that did not matter. */
  readonly notes: readonly string[];
  /** The changes of users and roles that a restore of this point takes back. */
  readonly accessWarning: string | undefined;
}

/** @throws BackupError `UNKNOWN_POINT`, `KEY`, `MISMATCH`, and those of the storage */
export function openPoint(reader: BackupReader, options: PointOptions): Promise<RestorePoint> {
  return reader.despiteDamage(async (catalog) => {
    const position = await findPosition(reader, catalog, options);
    const { full, segments } = pathTo(position);
    checkUsers(position, segments.at(-1), options);
    const files = [full, ...segments].map(({ file }) => file);
    for (const file of files) reader.checkKey(file);
    options.onPlan?.(
      position,
      files.reduce((sum, { bytes }) => sum + bytes, 0),
    );
    const scratch = await Scratch.create(reader.options.scratch);
    let snapshot: (Extent & AsyncDisposable) | undefined;
    const dispose = async (): Promise<void> => {
      await snapshot?.[Symbol.asyncDispose]();
      await scratch[Symbol.asyncDispose]();
    };
    try {
      // Changes first: a writer replaces the latest files of them every few minutes.
      const copies: (readonly [Segment, Extent])[] = [];
      for (const segment of segments) copies.push([segment, await reader.copy(segment, scratch)]);
      snapshot = await reader.openSnapshot(full);
      const entries = async function* (): AsyncGenerator<Entry, void, undefined> {
        for (const [segment, extent] of copies) yield* readSegment(segment, extent);
      };
      const { revision, window } = position;
      const replay = window.chain === FORMAT_1_CHAIN ? replayFormat1 : replayPolls;
      const {
        tables,
        notes,
        usersHash = full.at.usersHash,
        ...state
      } = revision < full.at.revision
        ? await lookBack(snapshot, full, revision)
        : await replay(await leasesOf(snapshot), full, entries(), position, options);
      const read = (): AsyncIterable<RecordedChanges> => changesBetween(entries(), full.at.revision, revision);
      const damage = [...catalog.damage.values()].map((reason) => `Not needed for this point: ${reason}`);
      return {
        ...state,
        chain: window.chain,
        revision,
        full,
        snapshot: snapshot.file,
        changes: { read, lastRevision: revision, ...(tables && { tables }) },
        bumpRevision: bumpBeyond(catalog, revision),
        notes: [...position.notes, ...notes, ...damage],
        // Format 1 has no hash of the users, and a note of its own.
        accessWarning: window.chain === FORMAT_1_CHAIN ? undefined : accessWarningOf(catalog, usersHash),
        [Symbol.asyncDispose]: dispose,
      };
    } catch (error) {
      await dispose();
      throw error;
    }
  });
}

/** The last full snapshot before a position, and the changes from there through the next poll. */
function pathTo({ window, revision, lastPoll, notAfterMs = Number.POSITIVE_INFINITY }: Position): {
  readonly full: FullSnapshot;
  readonly segments: readonly Segment[];
} {
  if (revision < window.first.revision) return { full: window.fulls[0]!, segments: [] };
  const full = window.fulls.findLast(
    ({ at }) => at.revision <= revision && at.number <= lastPoll && at.timeMs <= notAfterMs,
  )!;
  const isNeeded = ({ from, to }: Segment): boolean =>
    to.number > full.at.number && (from.revision < revision || (from.revision === revision && from.number < lastPoll));
  return { full, segments: window.segments.filter(isNeeded) };
}

function checkUsers({ revision, window }: Position, last: Segment | undefined, { usersFrom }: PointOptions): void {
  const { first } = window;
  if (revision < first.revision && usersFrom !== 'after') {
    throw new BackupError(
      'UNKNOWN_POINT',
      `the users at revision ${revision} are not known: the backup has a gap before it. The nearest point is revision ` +
        `${first.revision} (${formatTime(first.timeMs)}). To take them from there, give --users-from=after`,
    );
  }
  if (last === undefined || !hidesUsers(last) || usersFrom !== undefined) return;
  const { from, to } = last;
  if (revision <= from.revision || revision >= to.revision) return;
  const [before, after] = [from, to].map((poll) => `revision ${poll.revision} (${formatTime(poll.timeMs)})`);
  const reason = changesUsers(last) ? 'users, roles or authentication were changed' : NO_SURVIVOR;
  throw new BackupError(
    'UNKNOWN_POINT',
    `the users at revision ${revision} are not known: ${reason} between the nearest ` +
      `points, ${before} and ${after}. To take them from one of these, give --users-from=before or --users-from=after`,
  );
}

/**
 * Clients of a cluster that was restored before have seen its revisions too.
 */
function bumpBeyond({ records }: Catalog, revision: number): number {
  return bumpAbove(
    revision,
    records.reduce((most, record) => Math.max(most, lastPollOf(record).revision), 0),
  );
}

async function* changesBetween(
  entries: AsyncIterable<Entry>,
  after: number,
  upTo: number,
): AsyncGenerator<RecordedChanges, void, undefined> {
  for await (const entry of entries) {
    if (entry.kind !== 'changes') continue;
    const events = entry.events.filter(({ kv }) => kv!.modRevision > after && kv!.modRevision <= upTo);
    yield { events, leases: entry.leases.map(({ ID, TTL }) => ({ id: ID, ttlSeconds: TTL })) };
    if (entry.revision >= upTo) return;
  }
}

async function leasesOf({ file }: Extent): Promise<Map<bigint, number>> {
  const rows = await SnapshotReader.table(file, 'lease');
  return new Map(rows.map(([, value]) => lease.Lease.decode(value)).map(({ ID, TTL }) => [ID, TTL]));
}

interface Replayed extends Pick<RestorePoint, 'poll' | 'timeMs' | 'leases' | 'uncertainLeases' | 'notes'> {
  readonly tables?: ReadonlyMap<string, Rows>;
  /** Default: that of the snapshot. */
  readonly usersHash?: string;
}

/** For a revision in the snapshot's own history: all else is as in the snapshot, plus the leases that keys were attached to. */
async function lookBack(snapshot: Extent, { at }: FullSnapshot, revision: number): Promise<Replayed> {
  const leases = await leasesOf(snapshot);
  const attached = new Set<bigint>();
  for await (const versions of (await SnapshotReader.open(snapshot.file)).versionsAt(revision)) {
    for (const version of versions) attached.add(kv.KeyValue.decode(version).lease);
  }
  attached.delete(0n);
  for (const id of attached) leases.getOrInsert(id, DEFAULT_TTL_SECONDS);
  const notes = [`Users, roles, leases and alarms are as of ${formatTime(at.timeMs)}`];
  if (attached.size > 0) notes.push(describeUncertain([...attached], leases));
  const tables = new Map([['lease', sorted([...leases].map(leaseRow))]]);
  return { poll: at.number, timeMs: at.timeMs, tables, leases, uncertainLeases: [...attached], notes };
}

async function replayFormat1(
  leases: Map<bigint, number>,
  { at }: FullSnapshot,
  entries: AsyncIterable<Entry>,
  { revision }: Position,
): Promise<Replayed> {
  for await (const entry of entries) {
    if (entry.kind !== 'changes' || (entry.events[0]?.kv?.modRevision ?? 0) > revision) continue;
    for (const { ID, TTL } of entry.leases) if (TTL > 0) leases.set(ID, TTL);
  }
  const note =
    'This point is in format 1, which has users, roles, whether authentication is on, alarms and leases without keys ' +
    `only as of the full snapshot of ${formatTime(at.timeMs)}: check them before clients connect`;
  return { poll: revision, timeMs: at.timeMs, leases, uncertainLeases: [], notes: [note] };
}

/** What is outside of the history of keys: as of the last poll up to the position, and the leases of keys since. */
async function replayPolls(
  leases: Map<bigint, number>,
  full: FullSnapshot,
  entries: AsyncIterable<Entry>,
  { revision, lastPoll }: Position,
  { usersFrom }: PointOptions,
): Promise<Replayed> {
  const tables = new Map<string, Rows>();
  let before: Poll = full.at;
  let after: PollEntry | undefined;
  /** Keys that were attached to a lease that no poll has seen since, and still are at the position. */
  const attached = new Map<string, { readonly id: bigint; staysAttached: boolean }>();
  const follow = ({ key, modRevision, lease: id }: kv.KeyValue): void => {
    if (id === 0n && attached.size === 0) return;
    const name = toLatin1(key);
    const known = attached.get(name);
    if (modRevision > revision) {
      if (known !== undefined && known.id !== id) known.staysAttached = false;
    } else if (id === 0n) attached.delete(name);
    else attached.set(name, { id, staysAttached: true });
  };
  for await (const entry of entries) {
    if (entry.kind === 'changes') for (const event of entry.events) follow(event.kv!);
    else if (entry.poll.revision > revision || entry.poll.number > lastPoll) {
      after = entry;
      break;
    } else {
      before = entry.poll;
      const missed = new Set(entry.missedLeases?.map(BigInt));
      for (const [key, { id }] of attached) {
        if (missed.has(id)) attached.set(key, { id, staysAttached: false });
        else attached.delete(key);
      }
      applyLeases(leases, entry);
      setUsers(tables, entry);
      tables.set('alarm', sorted(entry.alarms.map((alarm) => [Buffer.from(alarm, 'base64'), EMPTY])));
    }
  }
  if (after !== undefined && after.poll.revision < revision) {
    throw new BackupError('UNKNOWN_POINT', `poll ${lastPoll} is not the one before revision ${revision}: check --at`);
  }
  // At a poll, nothing may depend on whether the next one exists yet.
  if (before.revision === revision) after = undefined;
  const notes: string[] = [];
  const uncertain = new Set<bigint>();
  if (after !== undefined) {
    const [earlier, later] = [before, after.poll].map(({ timeMs }) => formatTime(timeMs));
    notes.push(`Leases without keys and alarms are as of the last poll before this point, at ${earlier}`);
    // A restored cluster may have had the same keys with another lease of the same id.
    if (after.poll.mayFollowRestore) for (const id of leases.keys()) uncertain.add(id);
    if (before.usersHash !== after.poll.usersHash || (after.poll.mayFollowRestore && usersFrom !== undefined)) {
      if (usersFrom === 'after') setUsers(tables, after);
      notes.push(`Users, roles and whether authentication is on are as of ${usersFrom === 'after' ? later : earlier}`);
    }
  }
  const laterLeases = new Map(leases);
  if (after !== undefined) applyLeases(laterLeases, after);
  for (const id of after?.missedLeases ?? []) laterLeases.delete(BigInt(id));
  // An id can be granted again. It has not been, if one of its keys was attached until the next poll.
  const certain = new Set([...attached.values()].flatMap(({ id, staysAttached }) => (staysAttached ? id : [])));
  for (const { id } of attached.values()) {
    const ttl = certain.has(id) ? laterLeases.get(id) : undefined;
    if (ttl === undefined) uncertain.add(id);
    else uncertain.delete(id);
    leases.set(id, ttl ?? leases.get(id) ?? laterLeases.get(id) ?? DEFAULT_TTL_SECONDS);
  }
  if (uncertain.size > 0) notes.push(describeUncertain([...uncertain], leases));
  // The rows of the snapshot also have the time that was left.
  if (before !== full.at || attached.size > 0) tables.set('lease', sorted([...leases].map(leaseRow)));
  const { usersHash } = usersFrom === 'after' && after !== undefined ? after.poll : before;
  return {
    poll: before.number,
    timeMs: before.timeMs,
    tables,
    usersHash,
    leases,
    uncertainLeases: [...uncertain],
    notes,
  };
}

function applyLeases(leases: Map<bigint, number>, { users, leases: found }: PollEntry): void {
  if (users !== undefined) leases.clear();
  for (const [id, ttlSeconds] of found) {
    if (ttlSeconds === 0) leases.delete(BigInt(id));
    else leases.set(BigInt(id), ttlSeconds);
  }
}

function setUsers(tables: Map<string, Rows>, { users = {} }: PollEntry): void {
  for (const [table, rows] of Object.entries(users)) {
    tables.set(
      table,
      rows.map(([key, value]) => [Buffer.from(key, 'base64'), Buffer.from(value, 'base64')]),
    );
  }
}

function leaseRow([ID, TTL]: readonly [bigint, number]): Rows[number] {
  const key = Buffer.alloc(8);
  key.writeBigInt64BE(ID);
  return [key, lease.Lease.encode({ ID, TTL, RemainingTTL: 0 }).finish()];
}

function sorted(rows: Rows): Rows {
  return rows.sort(([a], [b]) => compare(a, b));
}

function describeUncertain(ids: readonly bigint[], leases: ReadonlyMap<bigint, number>): string {
  const named = ids.slice(0, MAX_NAMED_LEASES).map((id) => `${id.toString(16)} with ${leases.get(id)} s`);
  const more = ids.length > named.length ? ` and ${ids.length - named.length} more` : '';
  return `No poll has seen which TTL some leases had at this point. Restored: ${named.join(', ')}${more}`;
}
