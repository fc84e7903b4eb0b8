import type { etcdserver, internal } from '@kontiki/proto';
import { RequestTag } from '@kontiki/proto/tags';
import { VarintReader } from '@kontiki/std';

/** The v3 request that a v2 request is translated to, or the v2 request itself if there is none. */
type Translated = Pick<internal.InternalRaftRequest, 'clusterMemberAttrSet' | 'clusterVersionSet' | 'v2'>;

const ATTRIBUTES = /^\/0\/members\/([0-9a-f]{1,16})\/attributes$/;
const CLUSTER_VERSION = '/0/version';
const varint = new VarintReader();

/**
 * Whether an entry is a request of etcd's v2 API, with which members up to 3.5 publish their attributes and set the
 * cluster version. Like other entries it starts with an id. Then follows the method in capital letters, where the other
 * entries have a message, which never starts with one.
 */
export function isV2Request(data: Uint8Array): boolean {
  const at = data[0] === RequestTag.ID ? varint.read64(data, 1, data.length) : 0;
  if (at < 0) return false;
  const first = data[at + 2];
  return data[at] === RequestTag.Method && first !== undefined && first >= 0x41 && first <= 0x5a;
}

/** Translates a request about a member or the cluster version to the v3 API. Any other request is returned as `v2`. */
export function translateV2Request(request: etcdserver.Request): Translated {
  const { Method, Path, Val } = request;
  const [, member] = ATTRIBUTES.exec(Path) ?? [];
  if (Method === 'PUT' && member !== undefined) {
    const { name, clientURLs } = JSON.parse(Val) as { name?: string; clientURLs?: string[] | null };
    return {
      clusterMemberAttrSet: {
        memberID: BigInt(`0x${member}`),
        memberAttributes: { name: name ?? '', clientUrls: clientURLs ?? [] },
      },
      clusterVersionSet: undefined,
      v2: undefined,
    };
  }
  if (Method === 'PUT' && Path === CLUSTER_VERSION) {
    return { clusterMemberAttrSet: undefined, clusterVersionSet: { ver: Val }, v2: undefined };
  }
  return { clusterMemberAttrSet: undefined, clusterVersionSet: undefined, v2: request };
}
