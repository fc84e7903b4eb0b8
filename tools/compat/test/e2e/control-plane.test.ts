import { findKubernetes } from '@kontiki-tools/harness';
import { it } from 'vitest';
import { runControlPlane } from '../../src/kubernetes/control-plane/run.js';

const programs = findKubernetes();
const title = 'a real control plane works through kills of the leader and a rebuild';

it.skipIf(programs === undefined)(
  programs === undefined ? `${title} (there is no Kubernetes here: tools/setup/install-kubernetes.sh)` : title,
  () => runControlPlane({ kind: 'kontiki', hasProxy: false, programs: programs!, objects: 120, kills: 2, report() {} }),
);
