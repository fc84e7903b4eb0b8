/** The life of the Helm chart in a real control plane. `run.ts` starts this in a network that is empty. */
import { findKubernetes } from '@kontiki-tools/harness';
import { runControlPlane } from '../control-plane/run.js';
import { Kubelet } from './kubelet.js';
import { exerciseChart } from './lifecycle.js';
import { type Family, PodNetwork } from './pod-network.js';

const network = new PodNetwork(process.argv[2] as Family);
const store = { kind: 'kontiki', hasProxy: false, objects: 0, kills: 0 } as const;
const options = { ...store, programs: findKubernetes()!, serviceRange: network.serviceRange, report: console.log };
try {
  await runControlPlane({ ...options, compactionSeconds: 300 }, async (plane, _store, _options, step, workspace) => {
    const kubelet = await Kubelet.start(plane, network, workspace.directory);
    try {
      await Promise.race([exerciseChart({ plane, kubelet, workspace, step }), kubelet.failed]);
    } finally {
      kubelet.stop();
    }
  });
  process.exit(0);
} catch (error) {
  console.error((error as Error).message);
  process.exit(1);
}
