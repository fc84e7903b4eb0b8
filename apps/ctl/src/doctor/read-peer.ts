import type { ConnectionOptions } from 'node:tls';
import type { PeerFacts, StoredMember } from '@kontiki/diagnosis';
import { type Deadline, get, type HttpResult, parseJson } from '../session/http.js';
import { checkScheme, readCertificate } from './read-tls.js';

/** Asks a peer URL for the stored membership, which needs neither a login nor a quorum. */
export async function readPeer(
  url: string,
  tls: ConnectionOptions | undefined,
  deadline: Deadline,
): Promise<PeerFacts> {
  const [result, certificate] = await Promise.all([
    get(url, '/members', tls, deadline),
    readCertificate(url, 'peer', tls, deadline),
  ]);
  // A peer port need not admit this client: its certificate shows that it is open.
  const failure = result.failure && !certificate ? await checkScheme(url, result.failure, deadline) : undefined;
  return { url, isGiven: false, certificate, failure, ...parseMembership(result) };
}

/** @returns `undefined` if it is not the response of a peer port to `/members` */
export function parseMembership({ body, headers }: HttpResult): Pick<PeerFacts, 'clusterId' | 'members'> | undefined {
  const clusterId = headers?.['x-etcd-cluster-id'];
  // Ids are JSON numbers of 64 bits.
  const list = parseJson(body?.replace(/"id":(\d+)/g, (_, id: string) => `"id":"${BigInt(id).toString(16)}"`));
  if (typeof clusterId !== 'string' || !Array.isArray(list)) return undefined;
  if (!list.every((each) => /^[\da-f]+$/.test(each?.id))) return undefined;
  const texts = (value: unknown): readonly string[] => (Array.isArray(value) ? value.map(String) : []);
  const members = list.map(
    ({ id, name = '', peerURLs, clientURLs, isLearner }): StoredMember => ({
      id,
      name: String(name),
      peerUrls: texts(peerURLs),
      clientUrls: texts(clientURLs),
      isLearner: isLearner === true,
    }),
  );
  return { clusterId, members };
}
