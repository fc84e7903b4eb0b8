import { ControlPlane, churn, deploy, scale, Workspace } from '@kontiki-tools/compat/control-plane';
import { findKubernetes } from '@kontiki-tools/harness';
import type { Figures } from '../figure.js';
import type { Load, LoadContext } from '../load.js';

const PODS = 30;
/** 2,000 objects with the default of `--keys`. */
const KEYS_PER_OBJECT = 500;

/** What the members use while Kubernetes' own programs start and work. */
export const controlPlane: Load = {
  name: 'control-plane',
  title: 'a real control plane, 3 members, mTLS',
  setup: { members: 3, tls: 'mutual', flags: ['--watch-progress-notify-interval=5s'] },
  lacks: () => (findKubernetes() === undefined ? 'Kubernetes: run tools/setup/install-kubernetes.sh' : undefined),
  figures: [
    {
      name: 'readyCpuSeconds',
      title: 'CPU time of all members until the API server is ready',
      unit: 's',
      better: 'less',
    },
    { name: 'cpuSeconds', title: 'CPU time of all members until the end', unit: 's', better: 'less' },
    { name: 'memberPeakMegabytes', title: 'peak RSS of a member', unit: 'MB', better: 'less' },
  ],
  async prepare(context) {
    const workspace = new Workspace();
    return { run: async () => ({ figures: await run(context, workspace) }), close: () => workspace.close(false) };
  },
};

async function run({ server, shape }: LoadContext, workspace: Workspace): Promise<Figures> {
  const tls = server.tls!;
  // The certificate is for loopback and for clients, so the API server uses it for both.
  const files = {
    ca: workspace.write('ca.crt', tls.ca),
    cert: workspace.write('tls.crt', tls.cert!),
    key: workspace.write('tls.key', tls.key!),
  };
  const endpoints = server.members.map(({ endpoint }) => endpoint);
  const plane = await ControlPlane.start(workspace, { endpoints, files, tls }, { programs: findKubernetes()! });
  try {
    const readyCpuSeconds = server.usage().cpuSeconds;
    await deploy(plane);
    await scale(plane, PODS);
    await churn(plane, Math.ceil(shape.keys / KEYS_PER_OBJECT));
    await plane.ready();
    const { cpuSeconds, peakRssBytes } = server.usage();
    return { readyCpuSeconds, cpuSeconds, memberPeakMegabytes: peakRssBytes / endpoints.length / 1e6 };
  } finally {
    plane.api.close();
  }
}
