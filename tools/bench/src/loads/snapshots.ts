import { join } from 'node:path';
import type { Figures } from '../figure.js';
import type { Load, LoadContext } from '../load.js';
import { fillGigabytes, LARGE_QUOTA } from './large-keys.js';
import { lackForSnapshots, RECOVERY_FIGURES, SAVE_FIGURE, SnapshotTools } from './snapshot-tools.js';

const GIGABYTES = 1;
/** The member, its snapshot, its backup and the learner. */
const COPIES = 4;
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
  conditions: ({ gigabytes = GIGABYTES }) => `One member has ${gigabytes} GB of 4 KB values.`,
  setup: { flags: [LARGE_QUOTA] },
  lacks: ({ gigabytes = GIGABYTES }) => lackForSnapshots(COPIES * gigabytes),
  figures: [
    SAVE_FIGURE,
    { name: 'statusSeconds', title: 'snapshot status', unit: 's', better: 'less' },
    { name: 'sha256Seconds', title: 'one SHA-256 pass in Node', unit: 's', better: 'less', onlyOnKontiki: true },
    { name: 'backupSeconds', title: 'a first backup', unit: 's', better: 'less', onlyOnKontiki: true },
    ...RECOVERY_FIGURES,
  ],
  async prepare(context) {
    const { gigabytes = GIGABYTES } = context.shape;
    await fillGigabytes(context.server.client, gigabytes);
    return { run: async () => ({ figures: await measureWaits(context) }) };
  },
};

async function measureWaits({ server }: LoadContext): Promise<Figures> {
  const { kind, node = process.execPath } = server.contestant;
  const tools = new SnapshotTools(server);
  const { online, offline, directory, file } = tools;
  const keys = await tools.countKeys();
  const saved = await tools.save();
  const statusSeconds = await tools.time([...offline, 'snapshot', 'status', file]);
  const backup = [...online, 'backup', 'run', '--once', `--to=${join(directory, 'backup')}`];
  const sha256 = [node, '--eval', SHA256_PROGRAM, file];
  const ofKontiki =
    kind === 'kontiki' ? { sha256Seconds: await tools.time(sha256), backupSeconds: await tools.time(backup) } : {};
  return { ...saved, statusSeconds, ...ofKontiki, ...(await tools.restore(keys)), ...(await tools.joinLearner()) };
}
