import { addMember } from '../../administration/add-member.js';
import { startCommand } from '../../cluster-folder/folder-files.js';
import type { Run } from '../../command-line/command.js';
import { checkFinished } from '../../deploy/folder/progress-files.js';
import { parseMember } from '../../formats/member-address.js';
import { openFolder } from '../chosen-folder.js';
import { contextOf } from '../folder-context.js';

export const add: Run = async (invocation) => {
  const { args, host } = invocation;
  const member = parseMember(args[0]!);
  const { name } = member;
  await using folder = await openFolder(invocation);
  await checkFinished(folder);
  const { id, isDeployed, notes } = await addMember(contextOf(invocation, folder), member);
  const start = isDeployed
    ? `To start it and wait for its promotion, run this with the package that the others have: ${folder.command('cluster deploy --package FILE')}`
    : `Copy its folder, and start the member beside the folder:\n   ${folder.at(name)} to ${member.hosts[0]}: ${startCommand(name)}`;
  host.stdout.write(`Added ${name} as a learner. ${start}
Kontiki promotes it when it has kept up for a minute. With etcd, send this to the leader: kontikictl member promote ${id.toString(16)}
`);
  for (const note of notes) host.stdout.write(`${note}\n`);
};
