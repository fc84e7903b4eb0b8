import { rmSync } from 'node:fs';
import type { Figures } from '../figure.js';
import type { Load } from '../load.js';
import type { BenchServer } from '../server.js';
import { fillGigabytes, LARGE_QUOTA } from './large-keys.js';
import { lackForSnapshots, RECOVERY_FIGURES, SAVE_FIGURE, SnapshotTools } from './snapshot-tools.js';

/** The member and either its snapshot or the learner. A restored Kontiki member also keeps the file that it converts. */
const COPIES = 2.5;

/** The memory and the waits of a store of this size, which `--gigabytes` multiplies. */
export function storeOfSize(size: number): Load {
  return {
    name: `size-${size}gb`,
    title: `${size} GB of 4 KB values`,
    setup: { flags: [LARGE_QUOTA] },
    runsMax: 1,
    lacks: ({ gigabytes = 1 }) => lackForSnapshots(COPIES * size * gigabytes),
    figures: [
      { name: 'loadSeconds', title: 'load the keys, 100 puts per transaction', unit: 's', better: 'less' },
      { name: 'loadedMegabytes', title: 'RSS after loading', unit: 'MB', better: 'less' },
      { name: 'restartSeconds', title: 'restart: start until the first answer', unit: 's', better: 'less' },
      { name: 'restartedMegabytes', title: 'RSS after the restart', unit: 'MB', better: 'less' },
      SAVE_FIGURE,
      ...RECOVERY_FIGURES,
    ],
    prepare: ({ server, shape: { gigabytes = 1 } }) =>
      Promise.resolve({ run: async () => ({ figures: await run(server, size * gigabytes) }) }),
  };
}

async function run(server: BenchServer, gigabytes: number): Promise<Figures> {
  const tools = new SnapshotTools(server);
  const startedAt = performance.now();
  await fillGigabytes(server.client, gigabytes);
  const loadSeconds = (performance.now() - startedAt) / 1e3;
  const loadedMegabytes = server.usage().rssBytes / 1e6;
  const keys = await tools.countKeys();
  await tools.flush();
  const { startMs } = await server.restart();
  const restartedMegabytes = server.usage().rssBytes / 1e6;
  const saved = await tools.save();
  const restored = await tools.restore(keys);
  rmSync(tools.file);
  const joined = await tools.joinLearner();
  return {
    loadSeconds,
    loadedMegabytes,
    restartSeconds: startMs / 1e3,
    restartedMegabytes,
    ...saved,
    ...restored,
    ...joined,
  };
}
