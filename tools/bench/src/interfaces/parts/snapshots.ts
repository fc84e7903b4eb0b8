import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { POD_BYTES } from '../../loads/kubernetes-objects.js';
import { lackForSnapshots } from '../../loads/snapshot-tools.js';
import { findEtcdutl, timeProgram } from '../../programs.js';
import { type Part, partOfPairs } from '../part.js';
import { besideEtcd, Tool } from '../tool.js';

const save = async (tool: Tool): Promise<number> => 1e3 * (await tool.save())['saveSeconds']!;

function status(tool: Tool, keys: number): Promise<number> {
  return tool.run(['snapshot', 'status', tool.file], { isOffline: true, prints: new RegExp(`, ${keys}, `) });
}

export const snapshots: Part = partOfPairs({
  name: 'snapshots',
  title: 'snapshots',
  unit: 'values of 4 KB',
  sizes: [100, 125_000],
  runs: [3, 3],
  lacks: () => lackForSnapshots(4),
  async pairs(stage) {
    const { size } = stage;
    const [ours, theirs] = [await Tool.open(stage, 'kontiki', POD_BYTES), await Tool.open(stage, 'etcd', POD_BYTES)];
    const pair = besideEtcd(ours, theirs);
    const backup = join(ours.directory, 'backup');
    const restore = async (tool: Tool, command?: readonly string[]): Promise<number> =>
      1e3 * (await tool.restore(size, command))['restoreSeconds']!;
    const runBackup = async (): Promise<number> => {
      rmSync(backup, { recursive: true, force: true });
      return 1e3 * (await ours.time([...ours.online, 'backup', 'run', '--once', `--to=${backup}`]));
    };
    return [
      pair('snapshot save', save),
      pair('snapshot status', (tool) => status(tool, size), 'etcdutl'),
      pair('hashkv', (tool) => tool.run(['hashkv', tool.file], { isOffline: true, prints: /^\d+, / }), 'etcdutl'),
      { name: 'first backup', versus: "etcdctl's save", ours: runBackup, theirs: () => save(theirs) },
      {
        name: 'backup verify',
        versus: "etcdutl's status",
        ours: () => ours.run(['backup', 'verify', `--from=${backup}`], { isOffline: true }),
        theirs: () => status(theirs, size),
      },
      pair('snapshot restore', (tool) => restore(tool), 'etcdutl'),
      {
        name: 'backup restore',
        versus: "etcdutl's restore",
        ours: () => restore(ours, ['backup', 'restore', `--from=${backup}`, '--at=latest']),
        theirs: () => restore(theirs),
      },
    ];
  },
});

/** Both tools read Kontiki's snapshot, because etcd needs minutes to store so many keys. */
export const statusOfManyKeys: Part = partOfPairs({
  name: 'status',
  title: 'snapshots',
  unit: 'keys',
  sizes: [1_500_000, 7_000_000],
  runs: [1, 1],
  lacks: () => lackForSnapshots(4),
  async pairs(stage) {
    const tool = await Tool.open(stage, 'kontiki', 8);
    await tool.save();
    await tool.server.members[0]!.kill();
    const theirs = async (): Promise<number> =>
      1e3 * (await timeProgram([findEtcdutl()!, 'snapshot', 'status', tool.file]));
    return [{ name: 'snapshot status', versus: 'etcdutl', ours: () => status(tool, stage.size), theirs }];
  },
});
