import { SnapshotReader } from '@kontiki/datadir/offline';
import { kv } from '@kontiki/proto';
import { toLatin1 } from '@kontiki/std';
import type { SavedKey } from '@kontiki/transfer';
import { humanBytes } from '../../formats/human-bytes.js';
import { leaseHexOf } from '../../formats/lease-hex.js';
import { BackupError } from '../errors.js';
import { isSelected, type KeySelector } from './key-selection.js';
import type { RestorePoint } from './restore-point.js';

/** Of the keys and values under the prefixes, which are held in memory. */
const MAX_PREFIX_BYTES: number = 128 << 20;
/** What a key takes beside its bytes. */
const OVERHEAD_BYTES = 250;

/** Its value and lease can be put back; it gets new revisions. */
export interface KeyState {
  /** Latin1. */
  readonly value: string;
  readonly lease: bigint;
  readonly createRevision: number;
}

/** The selected keys at a point, by their latin1 names. @throws BackupError `REFUSED` if they are too large */
export async function readKeys(
  { snapshot, full, revision, changes }: RestorePoint,
  selectors: readonly KeySelector[],
  maxBytes: number = MAX_PREFIX_BYTES,
): Promise<ReadonlyMap<string, KeyState>> {
  const versions = (await SnapshotReader.open(snapshot)).versionsAt(Math.min(full.at.revision, revision));
  return selectKeys({ versions, changes: changes.read() }, selectors, maxBytes);
}

interface Saved {
  readonly versions: ReturnType<SnapshotReader['versionsAt']>;
  readonly changes?: AsyncIterable<{ readonly events: readonly kv.Event[] }>;
}

/** The selected keys of a snapshot, after the changes that follow it. @throws BackupError `REFUSED` if they are too large */
export async function selectKeys(
  saved: Saved,
  selectors: readonly KeySelector[],
  maxBytes: number = MAX_PREFIX_BYTES,
): Promise<ReadonlyMap<string, KeyState>> {
  const keys = new Map<string, KeyState>();
  let bytes = 0;
  const apply = ({ key, value, lease, createRevision }: kv.KeyValue, exists: boolean): void => {
    if (!isSelected(key, selectors)) return;
    const name = toLatin1(key);
    const before = keys.get(name);
    if (before !== undefined) bytes -= OVERHEAD_BYTES + key.length + before.value.length;
    if (!exists) return void keys.delete(name);
    keys.set(name, { value: toLatin1(value), lease, createRevision });
    bytes += OVERHEAD_BYTES + key.length + value.length;
    if (bytes <= maxBytes) return;
    throw new BackupError(
      'REFUSED',
      `the keys take more than ${humanBytes(maxBytes)}: put them back in parts, with longer prefixes`,
    );
  };
  for await (const versions of saved.versions) {
    for (const version of versions) apply(kv.KeyValue.decode(version), true);
  }
  for await (const { events } of saved.changes ?? []) {
    for (const event of events) apply(event.kv!, event.type === kv.Event_EventType.PUT);
  }
  return keys;
}

export function savedKeysOf(keys: ReadonlyMap<string, KeyState>): readonly SavedKey[] {
  return [...keys].map(([key, state]) => ({ ...state, key, lease: leaseHexOf(state.lease) }));
}
