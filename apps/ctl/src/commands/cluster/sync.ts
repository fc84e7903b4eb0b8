import { Administrator } from '../../administration/administrator.js';
import type { Run } from '../../command-line/command.js';
import { openFolder } from '../chosen-folder.js';
import { openTunnel } from '../tunnel.js';

export const sync: Run = async (invocation) => {
  await using folder = await openFolder(invocation);
  await using _tunnel = await openTunnel(invocation, folder);
  await using admin = await Administrator.connect(invocation, folder);
  const members = await admin.memberUrls();
  await folder.setMembers(members);
  invocation.host.stdout.write(
    `Each env and config.yml in the folder now has the members ${members.map(({ name }) => name).join(', ')}.\n`,
  );
};
