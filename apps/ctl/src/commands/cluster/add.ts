import { existsSync } from 'node:fs';
import { rpc } from '@kontiki/proto';
import { Administrator, openFolder } from '../../administration/administrator.js';
import { lifetimeOf } from '../../administration/flag-values.js';
import { folderAuthority } from '../../administration/open-authority.js';
import { checkNewName } from '../../cluster-folder/cluster-folder.js';
import { type Bootstrap, configuration, memberFiles, startCommand } from '../../cluster-folder/folder-files.js';
import { applicationLifetimeMs, recordLifetimes } from '../../cluster-folder/lifetimes.js';
import { DEPLOYMENTS_FILE } from '../../cluster-folder/names.js';
import { inheritSettings } from '../../cluster-folder/shared-settings.js';
import type { Run } from '../../command-line/command.js';
import { openTunnel } from '../../deploy/run/tunnel.js';
import { checkMembers, type MemberUrls, parseMember } from '../../formats/member-address.js';

/** The member's folder is written last. Until then the command can be repeated, and finds its own learner. */
export const add: Run = async (invocation) => {
  const { args, flags, host } = invocation;
  const member = parseMember(args[0]!);
  const { name, peerUrl } = member;
  await using folder = await openFolder(invocation);
  const validMs = lifetimeOf(flags, applicationLifetimeMs(folder));
  checkNewName(name);
  if (existsSync(folder.at(name))) {
    throw new Error(`${folder.at(name)} exists: choose another name, or move the folder of a removed member away`);
  }
  const authority = await folderAuthority(invocation, folder);
  await using _tunnel = await openTunnel(invocation, folder);
  await using admin = await Administrator.connect(invocation, folder);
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
  const added = waiting ?? (await admin.call(rpc.ClusterDefinition.methods.memberAdd, request)).member!;
  await recordLifetimes(folder, authority, [[name, validMs]]);
  await folder.setMembers([...existing, member]);
  await folder.createFolder(name, files);
  const start = existsSync(folder.at(DEPLOYMENTS_FILE))
    ? `To start it, run this with the package that the others have: ${folder.command('cluster deploy --package FILE')}`
    : `Copy its folder, and start the member beside the folder:\n   ${folder.at(name)} to ${member.hosts[0]}: ${startCommand(name)}`;
  host.stdout.write(`Added ${name} as a learner. ${start}
Kontiki promotes it when it has kept up for a minute. With etcd: kontikictl member promote ${added.ID.toString(16)}
`);
  for (const note of notes) host.stdout.write(`${note}\n`);
};
