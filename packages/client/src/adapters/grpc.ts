import { GrpcChannel, type TlsMaterial } from '@kontiki/grpc/client';
import type { Clock } from '@kontiki/std';
import { type Endpoint, serverNameOf, socketAddressOf } from '../endpoints/endpoint.js';
import { EtcdError } from '../errors.js';
import type { CallOptions, Transport } from '../transport.js';
import { diagnose } from './diagnosis.js';
import { ResendingStream } from './resending-stream.js';

export interface GrpcOptions {
  readonly tls: TlsMaterial | undefined;
  readonly keepalive: { readonly timeMs: number; readonly timeoutMs: number };
  readonly clock: Clock;
  readonly privateSetting?: number | undefined;
}

/** The maximum of gRPC. Callers limit their requests themselves. */
const MAX_MESSAGE_BYTES = 2 ** 31 - 1;

/** gRPC over its own socket. @throws EtcdError `INVALID_ARGUMENT` */
export function connectGrpc(
  endpoint: Endpoint,
  { tls = {}, keepalive, clock, privateSetting }: GrpcOptions,
): Transport {
  try {
    const options = {
      ...targetOf(endpoint),
      keepalive,
      clock,
      privateSetting,
      maxMessageBytes: MAX_MESSAGE_BYTES,
      userAgent: 'kontiki-client',
    };
    const channel = new GrpcChannel(endpoint.isTls ? { ...options, tls } : options);
    const open = channel.stream.bind(channel);
    return Object.assign(channel, {
      stream: (path: string, call?: CallOptions) => new ResendingStream(() => open(path, call)),
      diagnose: (failure: unknown) => diagnose(endpoint, failure),
    });
  } catch (cause) {
    throw new EtcdError('INVALID_ARGUMENT', (cause as Error).message, { cause });
  }
}

function targetOf(endpoint: Endpoint): { readonly address: string; readonly authority?: string } {
  const { address } = endpoint;
  return 'host' in socketAddressOf(endpoint) ? { address } : { address, authority: serverNameOf(endpoint) };
}
