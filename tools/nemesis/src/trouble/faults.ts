import { closeSync, openSync, readdirSync, readFileSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import type { Cluster, ClusterMember, SmallDisk, SmallDiskKind } from '@kontiki-tools/harness';

/** The value of a key that is written once, before the trouble. */
export const VICTIM_VALUE = 'this value is going to rot';

export interface FaultTarget {
  readonly cluster: Cluster;
  readonly member: ClusterMember;
  /** Of its own, if the fault asks for one. */
  readonly disk: SmallDisk | undefined;
}

/** A kind of trouble of one member. It lasts until the cluster is disposed. */
export interface TroubleFault {
  readonly description: string;
  readonly disk?: SmallDiskKind;
  /** Of each put, if not the usual size. */
  readonly valueBytes?: number;
  inject(target: FaultTarget): void;
}

export const TROUBLE_FAULTS = {
  space: {
    description: 'another file fills the disk',
    disk: 'tmpfs',
    // etcd allocates its database 16 MiB at a time, and notices nothing before that is used up.
    valueBytes: 20_000,
    inject: ({ disk }) => disk!.fill(),
  },
  corruption: {
    description: 'a bit of a value flips in the database, and the member reads all its data',
    inject({ member }) {
      flipVictim(join(member.process.dataDirectory, 'member', 'snap'));
      void member.client.maintenance.hashKV({});
    },
  },
  link: {
    description: 'all its links get a delay of 300 ms each way, and half the bandwidth that the writes need',
    inject({ cluster, member }) {
      for (const { name } of cluster.members) {
        if (name !== member.name) cluster.links.setBoth(member.name, name, { delayMs: 300, bytesPerSecond: 100_000 });
      }
    },
  },
  stall: {
    description: 'its file system is frozen, so that every write hangs',
    disk: 'ext4',
    inject: ({ disk }) => disk!.freeze(),
  },
} as const satisfies Record<string, TroubleFault>;

export type TroubleName = keyof typeof TROUBLE_FAULTS;

/** Changes the files in place, below a running server. @throws Error if none has the value */
function flipVictim(directory: string): void {
  let flipped = 0;
  for (const entry of readdirSync(directory, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile() || (entry.name !== 'db' && !entry.name.endsWith('.kvs'))) continue;
    const path = join(entry.parentPath, entry.name);
    const bytes = readFileSync(path);
    const file = openSync(path, 'r+');
    for (let at = bytes.indexOf(VICTIM_VALUE); at >= 0; at = bytes.indexOf(VICTIM_VALUE, at + 1)) {
      flipped += writeSync(file, Uint8Array.of(bytes[at]! ^ 1), 0, 1, at);
    }
    closeSync(file);
  }
  if (flipped === 0) throw new Error(`the value to be damaged is in no database below ${directory}`);
}
