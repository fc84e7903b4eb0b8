/** A scenario of the Helm chart in a real control plane. `run.ts` starts this in a network that is empty. */
import { findKubernetes } from '@kontiki-tools/harness';
import { runControlPlane } from '../control-plane/run.js';
import { requireAuthentication } from './authentication.js';
import { backUpControlPlane } from './backup.js';
import { ClusterDns } from './cluster-dns.js';
import { takeOverFromBitnami } from './from-bitnami.js';
import { exerciseGeneratedTls } from './generated-tls.js';
import { killAtEachStep } from './kills.js';
import { Kubelet } from './kubelet.js';
import { exerciseChart } from './lifecycle.js';
import { loseVolumes, restoreRelease } from './lost-volumes.js';
import { changeAddressWithSize, shrinkWithMishaps } from './mishaps.js';
import { PodNetwork } from './pod-network.js';
import { resize } from './resize.js';
import { updateUnderDnsCache } from './rolling-update.js';
import type { ChartScenario } from './run.js';
import { exposeApiServer } from './service-account.js';

const scenario = process.argv[2] as ChartScenario;
const network = new PodNetwork(scenario === 'chart-ipv6' ? 'IPv6' : 'IPv4');
const dnsCacheSeconds = Number(process.env['KONTIKI_DNS_CACHE_SECONDS'] ?? (scenario === 'chart-update' ? 30 : 0));
const backup = { nodeAddress: network.nodeAddress, restores: Number(process.argv[3]) };
const store = { kind: 'kontiki', hasProxy: false, founders: 1, objects: 0, kills: 0 } as const;
const options = { ...store, programs: findKubernetes()!, serviceRange: network.serviceRange, report: console.log };
try {
  await runControlPlane({ ...options, compactionSeconds: 300 }, async (plane, _store, _options, step, workspace) => {
    const apiPort = await exposeApiServer(plane, network.nodeAddress);
    const dns = await ClusterDns.start(network.nodeAddress, dnsCacheSeconds * 1000);
    const kubelet = await Kubelet.start(plane, network, dns, workspace.directory);
    try {
      const context = { plane, kubelet, workspace, step };
      const scenarios: Record<ChartScenario, () => Promise<void>> = {
        'chart-ipv4': () => exerciseChart(context),
        'chart-ipv6': () => exerciseChart(context),
        'chart-backup': () => backUpControlPlane(context, backup),
        'chart-tls': () => exerciseGeneratedTls(context, apiPort),
        'chart-auth': () => requireAuthentication(context),
        'chart-bitnami': () => takeOverFromBitnami(context),
        'chart-resize': () => resize(context),
        'chart-address': () => changeAddressWithSize(context),
        'chart-shrink': () => shrinkWithMishaps(context, network),
        'chart-volumes': () => loseVolumes(context),
        'chart-restore': () => restoreRelease(context),
        'chart-update': () => updateUnderDnsCache(context, dns),
        'chart-kill-actor': () => killAtEachStep(context, 'actor'),
        'chart-kill-subject': () => killAtEachStep(context, 'subject'),
      };
      await Promise.race([scenarios[scenario](), kubelet.failed]);
    } finally {
      kubelet.stop();
      dns.close();
    }
  });
  process.exit(0);
} catch (error) {
  console.error((error as Error).message);
  process.exit(1);
}
