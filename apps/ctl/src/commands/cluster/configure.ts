import { configureMembers } from '../../administration/configure-members.js';
import type { Run } from '../../command-line/command.js';
import { openFolder } from '../chosen-folder.js';

export const configure: Run = async (invocation) => {
  const { stdout } = invocation.host;
  await using folder = await openFolder(invocation);
  for (const note of await configureMembers(folder)) stdout.write(`${note}\n`);
  stdout.write('Each config.yml is up to date. Members read it when they start, so restart them one at a time.\n');
};
