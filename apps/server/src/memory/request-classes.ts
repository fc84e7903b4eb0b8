/* Assigns writes to the classes of the admission table. Kubernetes' keys are recognized under any `--etcd-prefix`. */
import type { RequestClass } from './states.js';

const KUBERNETES = {
  /** Written before each compaction. */
  compactionKey: 'compact_rev_key',
  /** What an API server or a controller manager creates when it starts. */
  created: /\/(?:masterleases|peerserverleases|leases\/kube-system)\//,
  /** Heartbeats, leader elections, and the steps of deleting a namespace. */
  updated: /\/(?:masterleases|peerserverleases|leases|namespaces)\//,
  /** An API server registers its address with a lease of 15 s. */
  maxTtlSeconds: 30,
};

/** @param grows  whether the put creates the key, or attaches a key that has no lease */
export function classOfPut(key: string, grows: boolean): RequestClass {
  if (key === KUBERNETES.compactionKey) return 'cleanup';
  if ((grows ? KUBERNETES.created : KUBERNETES.updated).test(key)) return 'control plane';
  return grows ? 'growth' : 'update';
}

export function classOfGrant(ttlSeconds: number): RequestClass {
  return ttlSeconds <= KUBERNETES.maxTtlSeconds ? 'control plane' : 'growth';
}
