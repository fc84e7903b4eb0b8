import type { Member } from '@kontiki/cluster';
import { rpc } from '@kontiki/proto';
import { clusterHeader } from '@kontiki/rules';
import type { Node } from '../consensus/node.js';
import { type Service, service } from './service.js';

export function clusterService(node: Node): Service {
  return service(rpc.ClusterDefinition, {
    async memberList(request) {
      if (request.linearizable) await node.readBarrier();
      return { header: clusterHeader(node), members: node.membership.list().map(fromMember) };
    },

    async memberAdd(request) {
      const { member, members } = await node.members.add(request.peerURLs, request.isLearner, request.autoPromote);
      return { header: clusterHeader(node), member: fromMember(member), members: members.map(fromMember) };
    },

    async memberRemove(request) {
      const members = await node.members.remove(request.ID);
      return { header: clusterHeader(node), members: members.map(fromMember) };
    },

    async memberUpdate(request) {
      const members = await node.members.update(request.ID, request.peerURLs);
      return { header: clusterHeader(node), members: members.map(fromMember) };
    },

    async memberPromote(request) {
      const members = await node.members.promote(request.ID);
      return { header: clusterHeader(node), members: members.map(fromMember) };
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
