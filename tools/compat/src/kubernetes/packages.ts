/** The packages of Kubernetes' API server whose tests need etcd, by a short name. */
export const PACKAGES = {
  etcd3: 'k8s.io/apiserver/pkg/storage/etcd3',
  cacher: 'k8s.io/apiserver/pkg/storage/cacher',
  registry: 'k8s.io/apiserver/pkg/registry/generic/registry',
  factory: 'k8s.io/apiserver/pkg/storage/storagebackend/factory',
} as const;
export type PackageName = keyof typeof PACKAGES;

export const PACKAGE_NAMES = Object.keys(PACKAGES) as readonly PackageName[];
