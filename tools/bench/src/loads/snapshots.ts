import { statfsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findEtcdctl } from '@kontiki-tools/harness';
import type { Figures } from '../figure.js';
import { answered } from '../key-space.js';
import type { Load, LoadContext } from '../load.js';
import { findEtcdutl, kontikictl, timeProgram } from '../programs.js';
import { fillGigabytes, LARGE_QUOTA, largeRange, PATIENCE } from './large-keys.js';

const GIGABYTES = 1;
/** The member, its snapshot, its backup and the learner. */
const COPIES = 4;
/** The disk that a member needs for each byte of values: also for history, its log and files that it rewrites. */
const DISK_FACTOR = 2;
/** The least that a Node program must do to verify a snapshot. etcdutl's status skips that. */
const SHA256_PROGRAM = `
  const [hash, buffer] = [require('node:crypto').createHash('sha256'), Buffer.alloc(2 ** 20)];
  const file = fs.openSync(process.argv[1]);
  for (let bytes; (bytes = fs.readSync(file, buffer)) > 0; ) hash.update(buffer.subarray(0, bytes));
  hash.digest();`;

/** How long the operator waits, with the tools of each server. */
export const snapshots: Load = {
  name: 'snapshots',
  title: 'snapshots, by kontikictl or by etcdctl and etcdutl',
  setup: { flags: [LARGE_QUOTA] },
  lacks: ({ gigabytes = GIGABYTES }) => (findEtcdutl() ? lackOfDisk(COPIES * gigabytes) : 'etcdutl, beside etcdctl'),
  figures: [
    { name: 'saveSeconds', title: 'snapshot save', unit: 's', better: 'less' },
    { name: 'statusSeconds', title: 'snapshot status', unit: 's', better: 'less' },
    { name: 'sha256Seconds', title: 'one SHA-256 pass in Node', unit: 's', better: 'less', onlyOnKontiki: true },
    { name: 'backupSeconds', title: 'a first backup', unit: 's', better: 'less', onlyOnKontiki: true },
    { name: 'restoreSeconds', title: 'until a restored member serves', unit: 's', better: 'less' },
    { name: 'copySeconds', title: 'until a new learner has applied its snapshot', unit: 's', better: 'less' },
    { name: 'joinSeconds', title: 'until a new learner serves', unit: 's', better: 'less' },
  ],
  async prepare(context) {
    const { gigabytes = GIGABYTES } = context.shape;
    await fillGigabytes(context.server.client, gigabytes);
    return { run: async () => ({ figures: await measureWaits(context) }) };
  },
};

async function measureWaits({ server }: LoadContext): Promise<Figures> {
  const { contestant, endpoint } = server;
  const { directory } = server.members[0]!;
  const isKontiki = contestant.kind === 'kontiki';
  const online = [...(isKontiki ? kontikictl(contestant) : [findEtcdctl(contestant.etcd)!]), `--endpoints=${endpoint}`];
  const offline = isKontiki ? kontikictl(contestant) : [findEtcdutl(contestant.etcd)!];
  const file = join(directory, 'snapshot.db');
  const countKeys = async (): Promise<number> =>
    answered(await server.client.kv.range({ ...largeRange(), countOnly: true }, PATIENCE)).count;
  // No step waits for the disk to take what an earlier one has left in the page cache.
  const flush = (): Promise<number> => timeProgram(['sync', '--file-system', directory]);
  const time = (command: readonly string[]): Promise<number> => flush().then(() => timeProgram(command));
  const keys = await countKeys();
  const saveSeconds = await time([...online, 'snapshot', 'save', file]);
  const statusSeconds = await time([...offline, 'snapshot', 'status', file]);
  const backup = [...online, 'backup', 'run', '--once', `--to=${join(directory, 'backup')}`];
  const sha256 = [contestant.node ?? process.execPath, '--eval', SHA256_PROGRAM, file];
  const ofKontiki = isKontiki ? { sha256Seconds: await time(sha256), backupSeconds: await time(backup) } : {};
  await flush();
  const restoreMs = await server.restore((flags) => timeProgram([...offline, 'snapshot', 'restore', file, ...flags]));
  if ((await countKeys()) !== keys) throw new Error(`the restored member does not have all ${keys} keys`);
  await flush();
  // The log of a restored member has no data, so both servers must send a snapshot.
  const { appliedMs, servesMs } = await server.joinLearner();
  return {
    saveSeconds,
    statusSeconds,
    ...ofKontiki,
    restoreSeconds: restoreMs / 1e3,
    copySeconds: appliedMs / 1e3,
    joinSeconds: servesMs / 1e3,
  };
}

function lackOfDisk(gigabytes: number): string | undefined {
  const { bavail, bsize } = statfsSync(tmpdir());
  const [needed, free] = [Math.ceil(DISK_FACTOR * gigabytes), Math.floor((bavail * bsize) / 1e9)];
  return free >= needed
    ? undefined
    : `${needed} GB in ${tmpdir()}, where ${free} GB are free: lower --gigabytes, or set TMPDIR`;
}
