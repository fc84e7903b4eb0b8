import { RpcError } from '@kontiki/daemon/grpc';
import type { MvccStore } from '@kontiki/mvcc';
import { type AnyMethodDefinition, errors, kontiki, rpc, type ServiceDefinition } from '@kontiki/proto';
import type { Counter } from '@kontiki/std';
import type { Consensus } from '../../consensus/consensus.js';
import { ServerError } from '../../errors.js';
import type { Parts } from '../../member-parts.js';
import type { ClientGate } from '../../membership/client-gate.js';
import type { RpcMetrics } from '../diagnostics/metrics.js';
import type { Call } from '../service.js';

/**
 * A check that runs before the handler of a call. Throws the error that the client gets. One that cannot decide yet
 * returns a promise, which the call waits for.
 */
export type Check = (call: Call) => Promise<void> | void;

/** Creates the check for the calls of one method, if it needs one. */
export type Interceptor = (service: ServiceDefinition, method: AnyMethodDefinition) => Check | undefined;

/** The checks for the calls of one method, in the order of the interceptors. */
export function checksOf(
  interceptors: readonly Interceptor[],
  service: ServiceDefinition,
  method: AnyMethodDefinition,
): readonly Check[] {
  return interceptors.flatMap((intercept) => intercept(service, method) ?? []);
}

/** Runs the checks in order. @returns a promise only if one of them does */
export function runChecks(checks: readonly Check[], call: Call, start = 0): Promise<void> | undefined {
  for (let i = start; i < checks.length; i++) {
    const decided = checks[i]!(call);
    if (decided !== undefined) return decided.then(() => runChecks(checks, call, i + 1));
  }
  return undefined;
}

/** Counts calls by the API version that the client sends. */
export function countClient(metrics: RpcMetrics): Interceptor {
  return (_service, method) => {
    const kind = method.requestStream || method.responseStream ? 'stream' : 'unary';
    // Successive calls mostly have the same version, so the last counter is kept.
    let last: { readonly version: string | undefined; readonly counter: Counter } | undefined;
    return (call) => {
      const version = call.metadata('client-api-version');
      if (last === undefined || last.version !== version) {
        // The replacement character shows that the bytes were not UTF-8.
        if (version?.includes('\ufffd')) throw new ServerError('InvalidClientAPIVersion');
        last = { version, counter: metrics.clientRequests(kind, version ?? 'unknown') };
      }
      last.counter.add();
    };
  };
}

/** Rejects every method while the gate is closed, on whichever way the call has arrived. */
export function refuseUntilGateOpens(gate: ClientGate): Interceptor {
  return () => () => {
    if (!gate.isOpen)
      throw new RpcError(errors.GrpcCode.Unavailable, `etcdserver: ${gate.refusal}; use another member`);
  };
}

const { put, txn } = rpc.KVDefinition.methods;
const WRITES: ReadonlySet<string> = new Set([put.path, txn.path, rpc.LeaseDefinition.methods.leaseGrant.path]);

/** Delays the writes of a member at its quota or memory budget while an emergency compaction makes room. */
export function waitForRoom({ emergencyCompaction }: Parts<'emergencyCompaction'>): Interceptor {
  return (_service, { path }) =>
    emergencyCompaction !== undefined && WRITES.has(path) ? () => emergencyCompaction.waitForRoom() : undefined;
}

/** Besides the KV service. A small member waits for running scans before it loads a snapshot, so none may begin then. */
const READ_KEYS: ReadonlySet<string> = new Set([
  rpc.LeaseDefinition.methods.leaseLeases.path,
  rpc.MaintenanceDefinition.methods.hashKV.path,
  kontiki.UsageDefinition.methods.measure.path,
  kontiki.ClientsDefinition.methods.list.path,
]);

/** Holds requests for keys while a snapshot of the leader is loaded. Status, health checks and lease renewals go on. */
export function waitWhilePaused(store: Pick<MvccStore, 'paused'>): Interceptor {
  return (service, method) => {
    if (service !== rpc.KVDefinition && !READ_KEYS.has(method.path)) return undefined;
    return (call) =>
      store.paused?.then(() => {
        if (call.cancelled) throw new RpcError(errors.GrpcCode.Canceled, 'context canceled');
      });
  };
}

/** Methods that a learner serves. `KV.Range` checks by itself that the request is serializable. */
const SERVED_BY_LEARNERS: ReadonlySet<string> = new Set([
  rpc.MaintenanceDefinition.methods.status.path,
  rpc.MaintenanceDefinition.methods.snapshot.path,
  rpc.KVDefinition.methods.range.path,
]);

/** Rejects the other calls on a learner, because its state may be outdated. A read replica serves all of them. */
export function refuseOnLearner(consensus: Pick<Consensus, 'servesClients'>): Interceptor {
  return (service, method) => {
    if (!isEtcdService(service) || SERVED_BY_LEARNERS.has(method.path)) return undefined;
    return () => {
      if (!consensus.servesClients) throw new ServerError('NotSupportedForLearner');
    };
  };
}

function isEtcdService({ fullName }: ServiceDefinition): boolean {
  return fullName.startsWith('etcdserverpb.');
}
