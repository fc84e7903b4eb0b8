import { RpcError } from '@kontiki/daemon/grpc';
import { rpc } from '@kontiki/proto';
import { WatchStreams, type WatchStreamsOptions } from '@kontiki/rules';
import type { Parts } from '../../../member-parts.js';
import type { PlanSender } from '../../../reads/plan-sender.js';
import { type Service, type StreamCall, service } from '../../service.js';

export interface WatchServiceOptions extends WatchStreamsOptions {
  readonly plans: PlanSender;
  /** Must call back when the member stops, before it closes its connections. */
  onStop?(callback: () => void): void;
}

export function watchService(
  { consensus, store, auth }: Parts<'consensus' | 'store' | 'auth'>,
  { plans, onStop, ...options }: WatchServiceOptions,
): Service {
  const { clusterId, memberId } = consensus;
  const source = { clusterId, memberId, term: () => consensus.term(), revision: () => store.revision, store, auth };
  const streams = new WatchStreams(source, {
    ...options,
    responsePerRevision: true,
    revocationError: ({ code, message }) => new RpcError(code, message),
    maxWholeBytes: (stream) => plans.maxEventBytes(stream as StreamCall<never, never>),
    writePlanned: (stream, responses) => plans.write(stream as StreamCall<never, never>, responses),
  });
  onStop?.(() => streams.notifyProgress());
  return service(rpc.WatchDefinition, { watch: (stream) => streams.serve(stream) });
}
