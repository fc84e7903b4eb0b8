import { existsSync } from 'node:fs';
import { rpc } from '@kontiki/proto';
import { checkNewName } from '../cluster-folder/cluster-folder.js';
import { type Bootstrap, configuration, memberFiles } from '../cluster-folder/folder-files.js';
import { applicationLifetimeMs, recordLifetimes } from '../cluster-folder/lifetimes.js';
import { DEPLOYMENTS_FILE } from '../cluster-folder/names.js';
import { inheritSettings } from '../cluster-folder/shared-settings.js';
import type { MemberAddress } from '../formats/member-address.js';
import { checkMembers, type MemberUrls } from '../formats/member-address.js';
import { failedWith } from '../session/error-kinds.js';
import type { FolderContext } from './folder-context.js';

export interface AddedMember {
  readonly id: bigint;
  /** Whether the cluster is one of `cluster deploy`, which then also starts the member. */
  readonly isDeployed: boolean;
  /** What the user should know about the settings that it inherits. */
  readonly notes: readonly string[];
}

/** The member's folder is written last. Until then the command can be repeated, and finds its own learner. */
export async function addMember(context: FolderContext, member: MemberAddress): Promise<AddedMember> {
  const { folder } = context;
  const { name, peerUrl } = member;
  const validMs = context.lifetimeMs(applicationLifetimeMs(folder));
  checkNewName(name);
  if (existsSync(folder.at(name))) {
    throw new Error(`${folder.at(name)} exists: choose another name, or move the folder of a removed member away`);
  }
  const authority = await context.openAuthority();
  await using _tunnel = await context.openTunnel();
  await using admin = await context.connect();
  const members = await admin.members();
  const waiting = members.find((each) => each.name === '' && each.peerURLs.includes(peerUrl));
  const others = members.filter((each) => each !== waiting);
  const existing = others.map((other): MemberUrls => {
    const [clientUrl] = other.clientURLs;
    if (clientUrl !== undefined) return { name: other.name, clientUrl, peerUrl: other.peerURLs[0]! };
    const remedy = `start it, or run \`kontikictl member remove ${other.ID.toString(16)}\``;
    throw new Error(`the member at ${other.peerURLs.join()} has not started yet: ${remedy}`);
  });
  checkMembers([member], existing);
  const peers = others.flatMap((other) => other.peerURLs.map((url) => ({ name: other.name, peerUrl: url })));
  const bootstrap: Bootstrap = { members: [...peers, member], state: 'existing' };
  const text = configuration(member, bootstrap);
  const { text: config, notes } = await inheritSettings(folder, member, { text, others: existing });
  const files = await memberFiles(member, { authority, trusted: await folder.trustedBy('member'), validMs, config });

  // A learner that never starts costs no vote.
  const request = { peerURLs: [peerUrl], isLearner: true, autoPromote: true };
  const explain = (cause: Error): never => {
    if (!failedWith(cause, 'TooManyLearners')) throw cause;
    const learners = others.filter(({ isLearner }) => isLearner).map((each) => each.name);
    throw new Error(
      `the cluster takes no further learner besides ${learners.join(', ')}. A new member is promoted a minute after it ` +
        'has caught up: repeat this command when `kontikictl member list` shows that, or raise max-learners in settings.yml',
      { cause },
    );
  };
  const added = waiting ?? (await admin.call(rpc.ClusterDefinition.methods.memberAdd, request).catch(explain)).member!;
  await recordLifetimes(folder, authority, [[name, validMs]]);
  await folder.setMembers([...existing, member]);
  await folder.createFolder(name, files);
  return { id: added.ID, isDeployed: existsSync(folder.at(DEPLOYMENTS_FILE)), notes };
}
