import { Administrator } from '../../administration/administrator.js';
import { enableAuthentication } from '../../administration/enable-authentication.js';
import type { Run } from '../../command-line/command.js';
import { openFolder } from '../chosen-folder.js';
import { openTunnel } from '../tunnel.js';

/** The members may have been started a moment ago. */
const START_MS = 30_000;

export const enableAuth: Run = async (invocation) => {
  const { flags, host } = invocation;
  await using folder = await openFolder(invocation);
  await using _tunnel = await openTunnel(invocation, folder);
  await using admin = await Administrator.connect(invocation, folder);
  await admin.members(flags.isSet('command-timeout') ? undefined : START_MS);
  host.stdout.write(`${await enableAuthentication(admin, folder)}\n`);
};
