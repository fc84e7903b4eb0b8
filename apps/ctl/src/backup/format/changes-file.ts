/*
 * What the frames of a file of changes contain:
 *
 *   changes  time of receipt in milliseconds, 8 bytes | an etcdserverpb.WatchResponse with the events of whole revisions
 *   poll     JSON: a poll, and what it has found outside of the history of keys
 *
 * Format 1 has no polls, and three other kinds: see format-1.ts.
 */
import { type kv, lease, rpc } from '@kontiki/proto';
import { damaged } from '../errors.js';
import type { Extent } from '../storage/scratch.js';
import { encodeFrame, readFrames } from './frame.js';
import type { Segment } from './index-record.js';
import { fromStoredPoll, type Poll, type StoredPoll, toStoredPoll } from './poll.js';

export const KIND = { header: 1, lease: 2, changes: 3, end: 4, poll: 5 } as const;
const TIME_BYTES = 8;

/** Of a table of the database: key and value, in base64. */
export type Row = readonly [key: string, value: string];

/** The tables with users, roles, and whether authentication is on. */
export const USER_TABLES: readonly string[] = ['auth', 'authRoles', 'authUsers'];

/** What a poll has found outside of the history of keys. */
export interface Findings {
  /**
   * The rows of `USER_TABLES`. Only a check that has read a snapshot has them; its leases are complete then, and the
   * events before it have no times.
   */
  readonly users?: Readonly<Record<string, readonly Row[]>>;
  /** Decimal id and granted TTL in seconds of those that are new or changed since the previous poll; 0 if ended. */
  readonly leases: readonly (readonly [id: string, ttlSeconds: number])[];
  /** Leases that may have keys at this poll, and had ended a moment later, before their TTL could be asked for. */
  readonly missedLeases?: readonly string[];
  /** Each an encoded `etcdserverpb.AlarmMember`, in base64. */
  readonly alarms: readonly string[];
}

export interface ChangesEntry {
  readonly kind: 'changes';
  /** When they were received; 0 if they were read from a snapshot. */
  readonly timeMs: number;
  readonly events: readonly kv.Event[];
  /** Of the last event so far. */
  readonly revision: number;
  /** Format 1: the cluster had later revisions when it sent them. */
  readonly isBehind: boolean;
  /** Format 1: those that the file names for the first time. */
  readonly leases: readonly lease.Lease[];
}

export interface PollEntry extends Findings {
  readonly kind: 'poll';
  readonly poll: Poll;
}

export type Entry = ChangesEntry | PollEntry;

export function encodeChanges(timeMs: number, events: readonly Omit<kv.Event, 'prevKv'>[]): Uint8Array {
  const withoutPrevious = events.map(({ type, kv }) => ({ type, kv, prevKv: undefined }));
  const response = rpc.WatchResponse.encode({ ...rpc.WatchResponse.create(), events: withoutPrevious }).finish();
  const time = Buffer.alloc(TIME_BYTES);
  time.writeBigUInt64BE(BigInt(timeMs));
  return encodeFrame(KIND.changes, Buffer.concat([time, response]));
}

export function encodePoll(poll: Poll, findings: Findings): Uint8Array {
  return encodeFrame(KIND.poll, Buffer.from(JSON.stringify({ check: toStoredPoll(poll), ...findings })));
}

/** @returns the last revision; undefined unless the events are whole revisions that follow `revision` without a gap */
export function revisionAfter(revision: number, events: readonly Pick<kv.Event, 'kv'>[]): number | undefined {
  let last = revision;
  for (const { kv } of events) {
    const next = kv?.modRevision;
    if (next !== last + 1 && (next !== last || last === revision)) return undefined;
    last = next;
  }
  return last;
}

export function isOpenFile(name: string): boolean {
  return name.endsWith('.open');
}

/**
 * Reads a file of either format.
 * @param revision  before its first change
 * @throws BackupError `CORRUPT`
 */
export async function* readEntries(
  name: string,
  extent: Extent,
  revision: number,
): AsyncGenerator<Entry, void, undefined> {
  let last = revision;
  let leases: lease.Lease[] = [];
  for await (const { kind, body } of readFrames(name, extent, isOpenFile(name))) {
    if (kind === KIND.changes) {
      const timeMs = Number(new DataView(body.buffer, body.byteOffset).getBigUint64(0));
      const { header, events } = rpc.WatchResponse.decode(body.subarray(TIME_BYTES));
      const next = revisionAfter(last, events);
      if (next === undefined) throw damaged(name, `revisions are missing after ${last}`);
      last = next;
      yield { kind: 'changes', timeMs, events, revision: last, isBehind: (header?.revision ?? 0) > last, leases };
      leases = [];
    } else if (kind === KIND.poll) {
      const { check, ...findings } = JSON.parse(Buffer.from(body).toString()) as Findings & { check: StoredPoll };
      yield { kind: 'poll', poll: fromStoredPoll(check), ...findings };
    } else if (kind === KIND.lease) leases.push(lease.Lease.decode(body));
    else if (kind !== KIND.header && kind !== KIND.end) throw damaged(name, `it has a frame of unknown kind ${kind}`);
  }
}

/** Reads a segment, and checks that it ends where it should. @throws BackupError `CORRUPT` */
export async function* readSegment(
  { file, from, to }: Segment,
  extent: Extent,
): AsyncGenerator<Entry, void, undefined> {
  let revision = from.revision;
  for await (const entry of readEntries(file.name, extent, from.revision)) {
    if (entry.kind === 'changes') revision = entry.revision;
    yield entry;
  }
  if (revision < to.revision) throw damaged(file.name, `it ends at revision ${revision}, before ${to.revision}`);
}
