import { RpcError } from '@kontiki/daemon/grpc';
import { rpc } from '@kontiki/proto';
import { WatchStreams, type WatchStreamsOptions } from '@kontiki/rules';
import type { Parts } from '../../../member-parts.js';
import type { PlanSender } from '../../../reads/plan-sender.js';
import { type Service, type StreamCall, service } from '../../service.js';

export interface WatchServiceOptions extends WatchStreamsOptions {
  readonly plans: PlanSender;
  /** Must call back before the member ends streams that their clients will resume. */
  beforeEnd?(callback: () => void): void;
}

export function watchService(
  { consensus, store, auth }: Parts<'consensus' | 'store' | 'auth'>,
  { plans, beforeEnd, ...options }: WatchServiceOptions,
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
  beforeEnd?.(() => streams.notifyProgress());
  return service(rpc.WatchDefinition, { watch: (stream) => streams.serve(stream) });
}
