import { isRunning, REBUILD_PHASES, type RebuildState } from '@kontiki/cluster';
import { RpcError } from '@kontiki/daemon/grpc';
import { errors, kontiki } from '@kontiki/proto';
import { clusterHeader } from '@kontiki/rules';
import type { Parts } from '../../member-parts.js';
import { RebuildRefusedError } from '../../membership/rebuild-checks.js';
import { type Service, service } from '../service.js';
import { fromMember } from './cluster.js';

export function rebuildsService(member: Parts<'consensus' | 'membership' | 'rebuilds'>): Service {
  return service(kontiki.RebuildsDefinition, {
    async start({ ID }) {
      const { rebuild, rejoins } = await member.rebuilds.start(ID).catch((error: unknown) => {
        if (!(error instanceof RebuildRefusedError)) throw error;
        const { Unavailable, FailedPrecondition } = errors.GrpcCode;
        throw new RpcError(error.isTransient ? Unavailable : FailedPrecondition, error.message);
      });
      const members = member.membership.list().map(fromMember);
      return { header: clusterHeader(member.consensus), rebuild: fromRebuild(rebuild), members, rejoins };
    },

    // The call has passed a read barrier before its authorization.
    list() {
      return {
        header: clusterHeader(member.consensus),
        rebuilds: member.membership.rebuilds().filter(isRunning).map(fromRebuild),
      };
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
