import { describeMember, hexId, type Member } from '@kontiki/cluster';
import { type HttpHandler, onlyGet } from '@kontiki/daemon/http';

export interface MembersPorts {
  readonly clusterId: bigint;
  readonly membership: { list(): readonly Member[] };
}

/** Handles `/members`: the member list, for joining members and tools. */
export function membersHandler(ports: MembersPorts): HttpHandler {
  return onlyGet(() => ({
    status: 200,
    headers: { 'Content-Type': 'application/json', 'X-Etcd-Cluster-ID': hexId(ports.clusterId) },
    body: membersJson(ports.membership.list()),
  }));
}

/** Encodes members as one line of JSON. Ids are JSON numbers, as etcd expects, which JSON.stringify cannot write. */
export function membersJson(members: readonly Member[]): string {
  return `[${members.map((member) => describeMember(member)).join(',')}]\n`;
}
