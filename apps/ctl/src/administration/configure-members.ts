import { existsSync } from 'node:fs';
import type { ClusterFolder } from '../cluster-folder/cluster-folder.js';
import { SETTINGS_FILE } from '../cluster-folder/names.js';
import { applySettings } from '../cluster-folder/shared-settings.js';

/** Writes the shared settings into the configuration of every member. @returns notes for the user */
export async function configureMembers(folder: ClusterFolder): Promise<readonly string[]> {
  const file = folder.at(SETTINGS_FILE);
  if (!existsSync(file)) {
    throw new Error(`there is no ${file}: create it, with lines such as emergency-compaction-retention: "10000"`);
  }
  const names = folder.state.members.map(({ name }) => name);
  return applySettings(folder, names);
}
