import type { AnyMethodDefinition } from '@kontiki/proto';
import type { Counter, Histogram } from '@kontiki/std';
import type { MethodMetrics as CallMetrics } from '../../observability/grpc-metrics.js';

/** Metrics of one method, looked up only once. */
export interface MethodMetrics extends CallMetrics {
  /** Only for methods that etcd also measures as requests. */
  readonly requestSeconds?: (code: number) => Histogram;
}

/** Metrics of all gRPC calls. */
export interface RpcMetrics {
  of(method: AnyMethodDefinition): MethodMetrics;
  /** @param apiVersion  as sent by the client */
  clientRequests(kind: 'unary' | 'stream', apiVersion: string): Counter;
  /** Streams that failed for another reason than a disconnected client. */
  streamFailures(kind: 'send' | 'receive', method: AnyMethodDefinition): Counter;
  /** Sizes of the messages without gRPC and HTTP/2 framing. */
  readonly receivedBytes: Counter;
  readonly sentBytes: Counter;
}
