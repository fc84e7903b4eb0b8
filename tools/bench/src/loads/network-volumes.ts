import type { Volume, VolumeWrites } from '@kontiki-tools/harness';
import type { Figure } from '../figure.js';
import { writeLimitMs } from '../limits/volume.js';
import type { Load } from '../load.js';
import type { NetworkVolume } from '../site.js';
import { prepareTraffic, TRAFFIC_FIGURES } from './kubernetes-traffic.js';

/** The limits of a general-purpose volume of the large clouds. */
const LIMITS = { bytesPerSecond: 125e6, requestsPerSecond: 3000 };
export const VOLUME: NetworkVolume = { latencyMs: 1, fileSystem: 'ext4', ...LIMITS };
export const SLOW_VOLUME: NetworkVolume = { latencyMs: 4, fileSystem: 'xfs', ...LIMITS };

const FIGURES: readonly Figure[] = [
  { name: 'limitMs', title: 'limit', unit: 'ms', better: 'less' },
  { name: 'deviceKilobytes', title: 'device KB per write', better: 'less' },
  { name: 'deviceRequests', title: 'device requests per write', better: 'less' },
  ...TRAFFIC_FIGURES,
];

/** Kubernetes' traffic to three members, each with a volume of its own. */
export function onVolumes(volume: NetworkVolume, writesPerSecond: number, { isNew = false } = {}): Load {
  const isSmall = writesPerSecond < 200;
  const objects = isSmall ? { nodes: 50, pods: 500 } : { nodes: 1000, pods: 5000 };
  return {
    name: `volume-${volume.latencyMs}ms-${writesPerSecond}${isNew ? '-new' : ''}`,
    title: `${volume.latencyMs} ms, ${writesPerSecond.toLocaleString('en')} writes/s${isNew ? ', first minute' : ''}`,
    setup: { members: 3, volume },
    figures: FIGURES,
    async prepare(context) {
      const { site, volumes, members } = context.server;
      const limitMs = await writeLimitMs(members[0]!.dataDirectory);
      const traffic = await site.fill(() =>
        prepareTraffic({ members: 3, writesPerSecond, isNew, ...objects }, context),
      );
      const before = await meanWrites(volumes);
      return {
        ...traffic,
        async run() {
          const outcome = await traffic.run();
          const after = await meanWrites(volumes);
          const { count } = outcome.work!;
          const deviceKilobytes = (after.bytes - before.bytes) / count / 1e3;
          const deviceRequests = (after.requests - before.requests) / count;
          return { ...outcome, figures: { ...outcome.figures, limitMs, deviceKilobytes, deviceRequests } };
        },
      };
    },
  };
}

async function meanWrites(volumes: readonly Volume[]): Promise<VolumeWrites> {
  const all = await Promise.all(volumes.map((volume) => volume.flush()));
  const mean = (name: keyof VolumeWrites): number => all.reduce((sum, each) => sum + each[name], 0) / all.length;
  return { bytes: mean('bytes'), requests: mean('requests') };
}
