import { rpc } from '@kontiki/proto';
import { WatchStreams, type WatchStreamsOptions } from '@kontiki/rules';
import type { Parts } from '../member-parts.js';
import { type Service, service } from './service.js';

export function watchService(
  { consensus, store, auth }: Parts<'consensus' | 'store' | 'auth'>,
  options: WatchStreamsOptions,
): Service {
  const { clusterId, memberId } = consensus;
  const source = { clusterId, memberId, term: () => consensus.term(), revision: () => store.revision, store, auth };
  const streams = new WatchStreams(source, options);
  return service(rpc.WatchDefinition, { watch: (stream) => streams.serve(stream) });
}
