import { existsSync } from 'node:fs';
import { openFolder } from '../../administration/administrator.js';
import { SETTINGS_FILE } from '../../cluster-folder/names.js';
import { applySettings } from '../../cluster-folder/shared-settings.js';
import type { Run } from '../../command-line/command.js';

export const configure: Run = async (invocation) => {
  const { stdout } = invocation.host;
  await using folder = await openFolder(invocation);
  const file = folder.at(SETTINGS_FILE);
  if (!existsSync(file)) {
    throw new Error(`there is no ${file}: create it, with lines such as emergency-compaction-retention: "10000"`);
  }
  const names = folder.state.members.map(({ name }) => name);
  for (const note of await applySettings(folder, names)) stdout.write(`${note}\n`);
  stdout.write('Each config.yml is up to date. Members read it when they start, so restart them one at a time.\n');
};
