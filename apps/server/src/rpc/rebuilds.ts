import { isRunning, REBUILD_PHASES, type RebuildState } from '@kontiki/cluster';
import { RpcError } from '@kontiki/daemon/grpc';
import { errors, kontiki } from '@kontiki/proto';
import { clusterHeader } from '@kontiki/rules';
import type { Node } from '../consensus/node.js';
import { RebuildRefusedError } from '../membership/rebuild-checks.js';
import { fromMember } from './cluster.js';
import { type Service, service } from './service.js';

export function rebuildsService(node: Node): Service {
  return service(kontiki.RebuildsDefinition, {
    async start({ ID }) {
      const { rebuild, rejoins } = await node.rebuilds.start(ID).catch((error: unknown) => {
        if (!(error instanceof RebuildRefusedError)) throw error;
        const { Unavailable, FailedPrecondition } = errors.GrpcCode;
        throw new RpcError(error.isTransient ? Unavailable : FailedPrecondition, error.message);
      });
      const members = node.membership.list().map(fromMember);
      return { header: clusterHeader(node), rebuild: fromRebuild(rebuild), members, rejoins };
    },

    async list() {
      await node.readBarrier();
      return { header: clusterHeader(node), rebuilds: node.membership.rebuilds().filter(isRunning).map(fromRebuild) };
    },
  });
}

function fromRebuild({ id, replacementId, name, peerUrls, phase }: RebuildState): kontiki.Rebuild {
  return {
    ID: id,
    replacementID: replacementId,
    name,
    peerURLs: [...peerUrls],
    phase: REBUILD_PHASES.indexOf(phase) as kontiki.Rebuild_Phase,
  };
}
