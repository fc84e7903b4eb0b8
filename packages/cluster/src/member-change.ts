/**
 * Encodes membership changes as log entries, in etcd's format: the context of a raft configuration change is JSON about
 * the member. Its ids are 64-bit JSON numbers, which JSON.stringify cannot write.
 */

import type { MembershipChange } from '@kontiki/raft';
import type { Member, MemberChange } from './membership.js';
import { decodeRebuild, encodeRebuild } from './rebuild.js';

/** etcd's JSON of a member, without the id: keys in this order, empty values omitted. */
interface MemberJson extends Marks {
  readonly peerURLs?: readonly string[] | null;
  readonly isLearner?: boolean;
  readonly name?: string;
  readonly clientURLs?: readonly string[];
  readonly isPromote?: boolean;
  /** Only in an entry of Kontiki that adds a learner. */
  readonly maxLearners?: number | undefined;
}

/** The fields of a member that only Kontiki has. */
const MARKS = ['autoPromote', 'promoteIfEven', 'wasAutoPromoted'] as const;
type Marks = Pick<Member, (typeof MARKS)[number]>;

function marksOf(source: Marks): Marks {
  return Object.fromEntries(MARKS.filter((mark) => source[mark] === true).map((mark) => [mark, true]));
}

/** The inverse of {@link describeMember}. @throws SyntaxError if the text is not JSON */
export function parseMember(id: bigint, text: string): Member {
  const json = JSON.parse(text) as MemberJson;
  return {
    id,
    peerUrls: json.peerURLs ?? [],
    isLearner: json.isLearner ?? false,
    name: json.name ?? '',
    clientUrls: json.clientURLs ?? [],
    ...marksOf(json),
  };
}

/** Returns etcd's JSON of a member. */
export function describeMember(
  member: Member,
  more: Pick<MemberJson, 'isPromote' | 'maxLearners'> & { readonly clusterIdentity?: string | undefined } = {},
): string {
  const json: MemberJson = {
    peerURLs: member.peerUrls,
    ...(member.isLearner && { isLearner: true }),
    ...(member.name !== '' && { name: member.name }),
    ...(member.clientUrls.length > 0 && { clientURLs: member.clientUrls }),
    ...marksOf(member),
    ...more,
  };
  return `{"id":${member.id},${JSON.stringify(json).slice(1)}`;
}

/** @param id  of the proposal */
export function encodeMemberChange(id: bigint, change: MemberChange): MembershipChange {
  const context = (text: string): Uint8Array => new TextEncoder().encode(text);
  const single = (
    action: 'addVoter' | 'addLearner' | 'remove' | 'update',
    node: bigint,
    json: string,
  ): MembershipChange => ({ kind: 'change', id, step: { action, node }, context: context(json) });
  const empty = { peerUrls: [], isLearner: false, name: '', clientUrls: [] };
  switch (change.kind) {
    case 'add':
      return single(
        change.member.isLearner ? 'addLearner' : 'addVoter',
        change.member.id,
        describeMember(change.member, { maxLearners: change.maxLearners }),
      );
    case 'promote': {
      const member: Member = { ...empty, id: change.id, ...(change.isUnasked && { wasAutoPromoted: true }) };
      return single('addVoter', change.id, describeMember(member, { isPromote: true }));
    }
    case 'remove':
      return single('remove', change.id, change.rebuild === undefined ? '' : encodeRebuild(change.rebuild));
    case 'update':
      return single('update', change.id, describeMember({ ...empty, id: change.id, peerUrls: change.peerUrls }));
  }
}

/**
 * Decodes the change of a log entry; `undefined` for one that leaves a joint configuration, which concerns no member.
 * @throws SyntaxError if its context is not JSON
 */
export function decodeMemberChange(change: MembershipChange): MemberChange | undefined {
  if (change.kind !== 'change') return undefined;
  const { action, node: id } = change.step;
  const context = new TextDecoder().decode(change.context);
  if (action === 'remove') {
    const rebuild = decodeRebuild(context);
    return { kind: 'remove', id, ...(rebuild && { rebuild }) };
  }
  const json = JSON.parse(context) as MemberJson;
  if (action === 'update') return { kind: 'update', id, peerUrls: json.peerURLs ?? [] };
  if (json.isPromote === true)
    return { kind: 'promote', id, ...(json.wasAutoPromoted === true && { isUnasked: true }) };
  const { maxLearners } = json;
  return { kind: 'add', member: parseMember(id, context), ...(maxLearners !== undefined && { maxLearners }) };
}
