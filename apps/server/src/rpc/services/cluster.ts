import type { Member } from '@kontiki/cluster';
import { rpc } from '@kontiki/proto';
import { clusterHeader } from '@kontiki/rules';
import type { Parts } from '../../member-parts.js';
import { type Service, service, type UnaryCall } from '../service.js';

export function clusterService(local: Parts<'consensus' | 'membership' | 'members'>): Service {
  const authorizeAfterBarrier = async (call: UnaryCall): Promise<void> => {
    await local.consensus.readBarrier();
    await call.admitAgain();
  };
  return service(rpc.ClusterDefinition, {
    async memberList(request, call) {
      if (request.linearizable) await authorizeAfterBarrier(call);
      return { header: clusterHeader(local.consensus), members: local.membership.list().map(fromMember) };
    },

    async memberAdd({ peerURLs, isLearner, autoPromote }, call) {
      const { member, members } = await local.members.add(peerURLs, isLearner, autoPromote, () =>
        authorizeAfterBarrier(call),
      );
      return { header: clusterHeader(local.consensus), member: fromMember(member), members: members.map(fromMember) };
    },

    async memberRemove(request, call) {
      const members = await local.members.remove(request.ID, () => authorizeAfterBarrier(call));
      return { header: clusterHeader(local.consensus), members: members.map(fromMember) };
    },

    async memberUpdate(request) {
      const members = await local.members.update(request.ID, request.peerURLs);
      return { header: clusterHeader(local.consensus), members: members.map(fromMember) };
    },

    async memberPromote(request) {
      const members = await local.members.promote(request.ID);
      return { header: clusterHeader(local.consensus), members: members.map(fromMember) };
    },
  });
}

export function fromMember(member: Member): rpc.Member {
  return {
    ID: member.id,
    name: member.name,
    peerURLs: [...member.peerUrls],
    clientURLs: [...member.clientUrls],
    isLearner: member.isLearner,
  };
}
