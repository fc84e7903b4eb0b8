import { type CommandOptions, SnapshotReader } from '@kontiki/datadir/offline';
import { lease } from '@kontiki/proto';
import type { Clock } from '@kontiki/std';
import { type Findings, type Row, USER_TABLES } from '../format/changes-file.js';
import { hashUsers, KeyDigest } from '../hashes.js';
import type { Scratch } from '../storage/scratch.js';
import type { ClusterStatus, SourceConnection } from './source.js';

/** The whole state of a cluster at one moment. Only a snapshot has it: no request returns the hashes of passwords. */
export interface ClusterSnapshot {
  readonly reader: SnapshotReader;
  readonly status: ClusterStatus;
  /** The cluster has had this state by then. */
  readonly timeMs: number;
  readonly findings: Findings;
  /** Fingerprint of users, roles, and whether authentication is on. */
  readonly usersHash: string;
  readonly processes: readonly string[];
  /** The raft log had no later entry with an effect on the snapshot. */
  readonly lastRaftIndex: number;
}

export interface ReceiveOptions extends CommandOptions {
  readonly clock: Clock;
  onBytes(bytes: number): void;
}

/** Receives a snapshot into a temporary file, and verifies its checksum. @throws whatever the connection throws */
export async function receiveSnapshot(
  connection: SourceConnection,
  scratch: Scratch,
  options: ReceiveOptions,
): Promise<ClusterSnapshot> {
  const before = await connection.status();
  const asking = connection.processes();
  let timeMs: number | undefined;
  let processes: readonly string[] = [];
  let lastRaftIndex = 0;
  async function* download(): AsyncGenerator<number, void, undefined> {
    for await (const chunk of connection.snapshot()) {
      timeMs ??= options.clock.now();
      options.onBytes((await scratch.append([chunk])).end);
      yield scratch.end;
    }
    processes = await asking;
    // The connection has lasted, so the processes are those of the cluster that has sent the snapshot.
    lastRaftIndex = (await connection.status()).raftIndex;
  }
  const reader = await SnapshotReader.openGrowing(scratch.file, download(), options);
  const table = (name: string) => SnapshotReader.table(scratch.file, name);
  const users: Record<string, readonly Row[]> = {};
  for (const name of USER_TABLES) users[name] = (await table(name)).map(([key, value]) => [base64(key), base64(value)]);
  const setting = (name: string): Buffer =>
    Buffer.from(users['auth']!.find(([key]) => key === base64(Buffer.from(name)))?.[1] ?? '', 'base64');
  const isAuthEnabled = setting('authEnabled')[0] === 1;
  // A cluster that never had users may have no such row.
  const authRevision = setting('authRevision').length === 8 ? Number(setting('authRevision').readBigUInt64BE()) : 1;
  const { revision } = reader;
  if (revision < before.revision || authRevision < before.authRevision) {
    throw new Error(`a member has sent a snapshot of revision ${revision}, which is behind ${before.revision}`);
  }
  const leases = (await table('lease')).map(([, value]) => lease.Lease.decode(value));
  return {
    reader,
    status: { ...before, revision, authRevision, isAuthEnabled },
    timeMs: timeMs!,
    findings: {
      users,
      leases: leases.map(({ ID, TTL }) => [String(ID), TTL]),
      alarms: (await table('alarm')).map(([key]) => base64(key)).sort(),
    },
    usersHash: hashUsers(isAuthEnabled, authRevision, users['authUsers'], users['authRoles']),
    processes,
    lastRaftIndex,
  };
}

export async function digestAt(reader: SnapshotReader, revision: number): Promise<KeyDigest> {
  const digest = new KeyDigest();
  for await (const versions of reader.versionsAt(revision, { reuseMemory: true })) {
    for (const version of versions) digest.add(version);
  }
  return digest;
}

export function base64(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('base64');
}
