import type { Socket } from 'node:net';
import type { AcceptOptions, GrpcLimits, GrpcServer, GrpcServerOptions } from '@kontiki/grpc';

/** The values of `--grpc-engine`: `@kontiki/grpc`, or `@grpc/grpc-js` on Node's `http2`. */
export const GRPC_ENGINES = ['builtin', 'grpc-js'] as const;
export type GrpcEngineName = (typeof GRPC_ENGINES)[number];

/** What a program needs of its gRPC server. */
export interface GrpcEngine
  extends Pick<GrpcServer, 'openUnaryCalls' | 'queuedBytes' | 'isBusy' | 'isPacing' | 'drain'> {
  /** Absent if the engine cannot tell. */
  readonly stalledBytes?: number;
  closeInactive?(keep: number): number;
  /** Takes over an HTTP/2 connection. Bytes that were read from it must be back in the socket. */
  accept(socket: Socket, options?: Pick<AcceptOptions, 'identity' | 'onGreeted' | 'onFirstCall' | 'counter'>): void;
}

/** The options that both engines follow. */
export interface GrpcEngineOptions extends Pick<GrpcServerOptions, 'methods' | 'overloaded' | 'clock' | 'logger'> {
  readonly limits: Partial<
    Pick<
      GrpcLimits,
      | 'maxReceiveBytes'
      | 'maxConcurrentStreams'
      | 'maxUnaryCallsOfAll'
      | 'streamHighWaterBytes'
      | 'keepaliveIntervalMs'
      | 'keepaliveTimeoutMs'
    >
  >;
}

export type CreateGrpcEngine = (options: GrpcEngineOptions) => GrpcEngine;

/** The error for a flag that only the built-in engine can follow. @param lack  what grpc-js does not do */
export function needsBuiltinEngine(flag: string, lack: string): string {
  return `${flag} cannot work with --grpc-engine=grpc-js, which ${lack}: remove one of the two`;
}
