import type { Member } from '@kontiki/cluster';
import { rpc } from '@kontiki/proto';
import { clusterHeader } from '@kontiki/rules';
import type { Parts } from '../member-parts.js';
import { type Service, service } from './service.js';

export function clusterService(local: Parts<'consensus' | 'membership' | 'members'>): Service {
  return service(rpc.ClusterDefinition, {
    async memberList(request, call) {
      if (request.linearizable) {
        await local.consensus.readBarrier();
        await call.admitAgain();
      }
      return { header: clusterHeader(local.consensus), members: local.membership.list().map(fromMember) };
    },

    async memberAdd(request) {
      const { member, members } = await local.members.add(request.peerURLs, request.isLearner, request.autoPromote);
      return { header: clusterHeader(local.consensus), member: fromMember(member), members: members.map(fromMember) };
    },

    async memberRemove(request) {
      const members = await local.members.remove(request.ID);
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
