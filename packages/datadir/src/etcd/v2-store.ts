/**
 * The store of etcd's v2 API, as JSON. Members of etcd up to 3.5 also store the membership there and prefer it to the tables. A snapshot for
 * another member carries it beside the database; an etcd that receives a snapshot without it stops.
 *
 * ```
 * /0/members/<id>/raftAttributes   {"peerURLs":[…],"isLearner":true}
 * /0/members/<id>/attributes       {"name":…,"clientURLs":[…]}; once the member has published itself
 * /0/removed_members/<id>          removed
 * /0/version                       the cluster version
 * /1                               keys of clients: none
 * ```
 */
import { hexId, isStarted, type Member, type PersistedMembership } from '@kontiki/cluster';

/** Layout of the JSON. */
const VERSION = 2;

interface Node {
  readonly Path: string;
  readonly CreatedIndex: number;
  readonly ModifiedIndex: number;
  /** The zero time: the node does not expire. */
  readonly ExpireTime: '0001-01-01T00:00:00Z';
  readonly Value: string;
  /** `null` for a file; empty for a directory without files. */
  readonly Children: Readonly<Record<string, Node>> | null;
}

/** Contents of a directory by name: the text of a file, or another directory. */
interface Folder {
  readonly [name: string]: string | Folder;
}

/** Encodes the store of a cluster with these members, as UTF-8 JSON. */
export function encodeV2Store({ members, removed, clusterVersion }: PersistedMembership): Uint8Array {
  const about: Folder = {
    members: Object.fromEntries(members.map((member) => [hexId(member.id), attributesOf(member)])),
    ...(removed.length > 0 && { removed_members: Object.fromEntries(removed.map((id) => [hexId(id), 'removed'])) }),
    ...(clusterVersion !== undefined && { version: clusterVersion }),
  };
  const store = { Root: nodeOf('/', { 0: about, 1: {} }), CurrentIndex: 0, CurrentVersion: VERSION };
  return new TextEncoder().encode(JSON.stringify(store));
}

/** The members in a store, and the removed ones; none if it is missing or invalid. */
export function decodeV2Members(store: Uint8Array | undefined): Pick<PersistedMembership, 'members' | 'removed'> {
  try {
    const { Root } = JSON.parse(new TextDecoder().decode(store)) as { readonly Root: Node };
    const below = (name: string): [string, Node][] =>
      Object.entries(Root.Children!['0']!.Children![name]?.Children ?? {});
    const members = below('members').map(([id, { Children }]): Member => {
      const { peerURLs, isLearner } = JSON.parse(Children!['raftAttributes']!.Value) as Record<string, unknown>;
      const { name, clientURLs } = JSON.parse(Children!['attributes']?.Value ?? '{}') as Record<string, unknown>;
      return {
        id: BigInt(`0x${id}`),
        peerUrls: textsOf(peerURLs),
        isLearner: isLearner === true,
        name: typeof name === 'string' ? name : '',
        clientUrls: textsOf(clientURLs),
      };
    });
    return { members, removed: below('removed_members').map(([id]) => BigInt(`0x${id}`)) };
  } catch {
    // etcd 3.7 needs no store, so the table of members must do without one.
    return { members: [], removed: [] };
  }
}

/** The path of one key, user or role that clients have put into a store; undefined if there is none, or no valid store. */
export function findV2StoreData(store: Uint8Array | undefined): string | undefined {
  try {
    const { Root } = JSON.parse(new TextDecoder().decode(store)) as { readonly Root: Node };
    const { 1: keys, 2: auth } = Root.Children!;
    const folders = [keys, auth?.Children?.['users'], auth?.Children?.['roles']];
    return folders.flatMap((folder) => Object.values(folder?.Children ?? {}))[0]?.Path;
  } catch {
    // etcd 3.7 needs no store.
    return undefined;
  }
}

function textsOf(value: unknown): readonly string[] {
  return Array.isArray(value) ? value.filter((one) => typeof one === 'string') : [];
}

function attributesOf(member: Member): Folder {
  const { peerUrls, isLearner, name, clientUrls } = member;
  return {
    raftAttributes: JSON.stringify({ peerURLs: peerUrls, ...(isLearner && { isLearner }) }),
    ...(isStarted(member) && {
      attributes: JSON.stringify({ name, ...(clientUrls.length > 0 && { clientURLs: clientUrls }) }),
    }),
  };
}

function nodeOf(path: string, contents: string | Folder): Node {
  const isFile = typeof contents === 'string';
  const below = (name: string): string => (path === '/' ? `/${name}` : `${path}/${name}`);
  return {
    Path: path,
    CreatedIndex: 0,
    ModifiedIndex: 0,
    ExpireTime: '0001-01-01T00:00:00Z',
    Value: isFile ? contents : '',
    Children: isFile
      ? null
      : Object.fromEntries(Object.entries(contents).map(([name, inner]) => [name, nodeOf(below(name), inner)])),
  };
}
