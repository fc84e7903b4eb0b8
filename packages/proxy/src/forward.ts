import { addressOf } from '@kontiki/daemon/address';
import { RpcError } from '@kontiki/daemon/grpc';
import type { Method, StreamCall, UnaryCall } from '@kontiki/grpc';
import { GrpcCallError, StatusCode } from '@kontiki/grpc/client';
import { type AnyMethodDefinition, election, health, kontiki, lock, rpc } from '@kontiki/proto';
import { type Clock, type Logger, messageOf, type Random } from '@kontiki/std';
import { decodeRequest } from './decode-request.js';
import { serveKeepAlives } from './keep-alives.js';
import { Logins } from './logins.js';
import type { Namespace } from './namespace.js';
import type { RangeCache } from './range-cache.js';
import { READS, type Upstream } from './upstream.js';
import type { Watches } from './watch/watches.js';

export interface ForwardOptions {
  readonly upstream: Upstream;
  readonly watches: Watches;
  readonly clock: Clock;
  readonly random: Random;
  /** `undefined` if nothing is cached. */
  readonly cache: RangeCache | undefined;
  readonly namespace: Namespace;
  /** The addresses that clients shall use; empty for those of the servers. */
  members(): readonly rpc.Member[];
  /** Whether serializable reads become linearizable. */
  readonly readsInOrder: boolean;
  /** Gets a line for each call; `undefined` for none. */
  readonly log: Logger | undefined;
}

const SERVICES = [
  rpc.KVDefinition,
  rpc.WatchDefinition,
  rpc.LeaseDefinition,
  rpc.ClusterDefinition,
  kontiki.RebuildsDefinition,
  kontiki.UsageDefinition,
  kontiki.QuotasDefinition,
  kontiki.ClientsDefinition,
  rpc.MaintenanceDefinition,
  rpc.AuthDefinition,
  lock.LockDefinition,
  election.ElectionDefinition,
  health.HealthDefinition,
];
const { range } = rpc.KVDefinition.methods;
const { authenticate } = rpc.AuthDefinition.methods;
/** As at a server: a late renewal loses a lease, and a late health check a proxy. */
const URGENT: ReadonlySet<string> = new Set([
  rpc.LeaseDefinition.methods.leaseKeepAlive.path,
  health.HealthDefinition.methods.check.path,
]);

/** The methods of a proxy: those of the servers, some of them with a shortcut. */
export function forwardingMethods(options: ForwardOptions): ReadonlyMap<string, Method> {
  const methods = new Map<string, Method>();
  for (const { methods: definitions } of SERVICES) {
    for (const definition of Object.values(definitions) as AnyMethodDefinition[]) {
      methods.set(definition.path, { ...methodOf(definition, options), isUrgent: URGENT.has(definition.path) });
    }
  }
  return methods;
}

function methodOf({ path, requestStream, responseStream }: AnyMethodDefinition, options: ForwardOptions): Method {
  const change = options.namespace.requests.get(path) ?? unchanged;
  const changeBack = options.namespace.responses.get(path) ?? unchanged;
  if (requestStream || responseStream) {
    const serve = streamHandler(path, options);
    return {
      kind: 'stream',
      open: (call) => {
        const changed = changedStream(call, change, changeBack);
        serve(changed).then(
          () => {
            call.end();
            options.log?.info('grpc call', { path, peer: call.peer, code: 0 });
          },
          (error: unknown) => {
            const [code, details] = statusOf(error);
            call.end(code, details);
            options.log?.info('grpc call', { path, peer: call.peer, code, details });
          },
        );
      },
    };
  }
  const serve = unaryHandler(path, options);
  return {
    kind: 'unary',
    handle(call) {
      // Invalid messages are rejected here if they must be decoded, else by the server.
      new Promise<Uint8Array>((resolve) => resolve(serve(call, change(call.message)))).then(changeBack).then(
        (response) => {
          call.respond(response);
          options.log?.info('grpc call', { path, peer: call.peer, code: 0, bytes: response.length });
        },
        (error: unknown) => {
          const [code, details] = statusOf(error);
          call.fail(code, details);
          options.log?.info('grpc call', { path, peer: call.peer, code, details });
        },
      );
    },
  };
}

type UnaryHandler = (call: UnaryCall, message: Uint8Array) => Promise<Uint8Array> | Uint8Array;

function unaryHandler(path: string, { upstream, cache, members, readsInOrder, clock }: ForwardOptions): UnaryHandler {
  const forward = (call: UnaryCall, message: Uint8Array): Promise<Uint8Array> => upstream.forward(call, message);
  if (path === rpc.ClusterDefinition.methods.memberList.path) {
    return (call, message) => {
      const listed = members();
      if (listed.length === 0) return forward(call, message);
      return rpc.MemberListResponse.encode(rpc.MemberListResponse.create({ members: listed })).finish();
    };
  }
  if (path === authenticate.path) {
    const logins = new Logins(clock);
    return (call, message) =>
      logins.attempt(addressOf(call.peer), decodeRequest(authenticate, message), () => forward(call, message));
  }
  if (path === range.path && readsInOrder) {
    return (call, message) =>
      forward(call, rpc.RangeRequest.encode({ ...decodeRequest(range, message), serializable: false }).finish());
  }
  if (cache === undefined) return forward;
  if (path === range.path) {
    return (call, message) => {
      // Only a server knows whether a token is still valid, and whether it has a leader.
      if (['token', 'authorization', 'hasleader'].some((name) => call.metadata(name) !== undefined)) {
        return forward(call, message);
      }
      return cache.get(decodeRequest(range, message), () => forward(call, message));
    };
  }
  if (READS.has(path)) return forward;
  // A client must see its own change at once, and the watcher of the cache may report it later than the response.
  return (call, message) => forward(call, message).finally(() => cache.clear());
}

function streamHandler(path: string, options: ForwardOptions): (call: StreamCall) => Promise<void> {
  if (path === rpc.WatchDefinition.methods.watch.path) return (call) => options.watches.serve(call);
  if (path === rpc.LeaseDefinition.methods.leaseKeepAlive.path) return (call) => serveKeepAlives(call, options);
  // All other streams have a single request.
  return async (call) => {
    const request = await call.read();
    if (request === undefined) return;
    await options.upstream.forwardStream(call, request, async (response) => {
      if (!call.write(response)) await call.drained();
    });
  };
}

/** A stream whose messages are changed on their way. */
function changedStream(
  call: StreamCall,
  change: (message: Uint8Array) => Uint8Array,
  changeBack: (message: Uint8Array) => Uint8Array,
): StreamCall {
  if (change === unchanged && changeBack === unchanged) return call;
  return Object.create(call, {
    metadata: { value: (name: string) => call.metadata(name) },
    onCancel: { value: (callback: () => void) => call.onCancel(callback) },
    drained: { value: () => call.drained() },
    cancelled: { get: () => call.cancelled },
    path: { value: call.path },
    deadlineMs: { value: call.deadlineMs },
    read: {
      value: async () => {
        const message = await call.read();
        return message && change(message);
      },
    },
    write: { value: (...parts: Uint8Array[]) => call.write(changeBack(Buffer.concat(parts))) },
  }) as StreamCall;
}

function unchanged(message: Uint8Array): Uint8Array {
  return message;
}

function statusOf(error: unknown): [code: number, details: string] {
  if (error instanceof GrpcCallError) return [error.grpcCode, error.message];
  if (error instanceof RpcError) return [error.code, error.message];
  return [StatusCode.Internal, `kontikid grpc-proxy: ${messageOf(error)}`];
}
