import { statfsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findEtcdctl } from '@kontiki-tools/harness';
import type { Figure, Figures } from '../figure.js';
import { answered } from '../key-space.js';
import { findEtcdutl, kontikictl, timeProgram } from '../programs.js';
import type { BenchServer } from '../server.js';
import { largeRange, PATIENCE } from './large-keys.js';

/** The disk that a member needs for each byte of values: also for history, its log and files that it rewrites. */
const DISK_FACTOR = 2;

export const SAVE_FIGURE: Figure = { name: 'saveSeconds', title: 'snapshot save', unit: 's', better: 'less' };
/** Those of `restore` and `joinLearner`. */
export const RECOVERY_FIGURES: readonly Figure[] = [
  { name: 'restoreSeconds', title: 'until a restored member serves', unit: 's', better: 'less' },
  { name: 'copySeconds', title: 'until a new learner has applied its snapshot', unit: 's', better: 'less' },
  { name: 'joinSeconds', title: 'until a new learner serves', unit: 's', better: 'less' },
];

/** Times what an operator does with the snapshot of a single member, with the tools of that server. */
export class SnapshotTools {
  /** The command lines of the tool that calls the member, and of the one that works on files. */
  readonly online: readonly string[];
  readonly offline: readonly string[];
  /** Is removed with the member. */
  readonly directory: string;
  /** The snapshot. */
  readonly file: string;
  readonly #server: BenchServer;

  constructor(server: BenchServer) {
    const { contestant, endpoint } = server;
    const isKontiki = contestant.kind === 'kontiki';
    this.online = [
      ...(isKontiki ? kontikictl(contestant) : [findEtcdctl(contestant.etcd)!]),
      `--endpoints=${endpoint}`,
    ];
    this.offline = isKontiki ? kontikictl(contestant) : [findEtcdutl(contestant.etcd)!];
    this.directory = server.members[0]!.directory;
    this.file = join(this.directory, 'snapshot.db');
    this.#server = server;
  }

  /** Empties the disk's queue, so that the next step does not wait for what an earlier one has left in the page cache. */
  async flush(): Promise<void> {
    await timeProgram(['sync', '--file-system', this.directory]);
  }

  /** @returns seconds */
  async time(command: readonly string[]): Promise<number> {
    await this.flush();
    return timeProgram(command);
  }

  async countKeys(): Promise<number> {
    return answered(await this.#server.client.kv.range({ ...largeRange(), countOnly: true }, PATIENCE)).count;
  }

  async save(): Promise<Figures> {
    return { saveSeconds: await this.time([...this.online, 'snapshot', 'save', this.file]) };
  }

  /** Replaces the member's data, by default by the saved snapshot. @throws Error unless it has so many keys afterwards */
  async restore(keys: number, args: readonly string[] = ['snapshot', 'restore', this.file]): Promise<Figures> {
    await this.flush();
    const command = [...this.offline, ...args];
    const restoreMs = await this.#server.restore((flags) => timeProgram([...command, ...flags]));
    if ((await this.countKeys()) !== keys) throw new Error(`the restored member does not have all ${keys} keys`);
    return { restoreSeconds: restoreMs / 1e3 };
  }

  /** Must follow `restore`: the log of a restored member has no data, so both servers must send a snapshot. */
  async joinLearner(): Promise<Figures> {
    await this.flush();
    const { appliedMs, servesMs } = await this.#server.joinLearner();
    return { copySeconds: appliedMs / 1e3, joinSeconds: servesMs / 1e3 };
  }
}

/** What the machine lacks for these tools. @param gigabytes  the values in all copies that exist at the same time */
export function lackForSnapshots(gigabytes: number): string | undefined {
  if (!findEtcdutl()) return 'etcdutl, beside etcdctl';
  const { bavail, bsize } = statfsSync(tmpdir());
  const [needed, free] = [Math.ceil(DISK_FACTOR * gigabytes), Math.floor((bavail * bsize) / 1e9)];
  return free >= needed
    ? undefined
    : `${needed} GB in ${tmpdir()}, where ${free} GB are free: lower --gigabytes, or set TMPDIR`;
}
