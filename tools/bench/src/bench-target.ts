import type { ServerKind } from '@kontiki-tools/harness';

/** A server that is measured. */
export interface BenchTarget {
  /** The name in tables and in the JSON: `kontiki`, `etcd`, `kontiki, Node 26.1.0`. */
  readonly name: string;
  readonly kind: ServerKind;
  /** The path of etcd; default: see `findEtcd`. */
  readonly etcd?: string;
  /** The `main.js` of Kontiki; default: see `findKontiki`. */
  readonly kontiki?: string;
  /** The Node binary that runs Kontiki; default: that of this process. */
  readonly node?: string;
  /** The `--grpc-engine` of Kontiki; default: the built-in one. */
  readonly grpcEngine?: 'grpc-js';
  /** The `--feature-gates` of Kontiki. */
  readonly featureGates?: string | undefined;
  /** The NODE_OPTIONS of Kontiki. */
  readonly nodeOptions?: string;
}
