import { rpc } from '@kontiki/proto';
import { WatchStreams, type WatchStreamsOptions } from '@kontiki/rules';
import type { Node } from '../consensus/node.js';
import { type Service, service } from './service.js';

export function watchService(node: Node, options: WatchStreamsOptions): Service {
  const streams = new WatchStreams(node, options);
  return service(rpc.WatchDefinition, { watch: (stream) => streams.serve(stream) });
}
