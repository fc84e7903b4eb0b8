import type { Command } from '../../command-line/command.js';
import { DIR, explained } from '../cert/definition.js';

const DEPLOY = `
Logs in to each machine with the system's ssh, as root or as a user with sudo. It inspects all machines and prints its
plan. Then it installs the package, copies files, starts a new cluster or member, enables authentication, and starts
and verifies the backup. Members restart one at a time, and only while the others keep a quorum.

It never deletes or moves data, changes the membership, or creates the cluster a second time. If it is interrupted, run
it again. The exit code is 1 if a machine or a member is left that does not match the folder.
`;
const DEPLOY_EXAMPLES = `  # Set up or upgrade the cluster
  kontikictl cluster deploy --package kontiki.deb

  # Preview a change of settings.yml
  kontikictl cluster deploy --dry-run

  # Without a quorum: copy renewed certificates
  kontikictl cluster deploy --files-only m1 m2 m3`;

export const deployCommand: Command = {
  use: 'deploy [--files-only name...]',
  summary: 'Makes the machines match the cluster folder, over SSH',
  description: DEPLOY,
  examples: DEPLOY_EXAMPLES,
  flags: [
    DIR,
    { name: 'package', type: 'string', usage: 'Debian package to install (default: use the installed programs)' },
    { name: 'dry-run', type: 'bool', usage: 'print the plan, and change nothing' },
    { name: 'ssh-user', type: 'string', usage: 'user on the machines (default: as in your SSH configuration)' },
    { name: 'start', type: 'strings', usage: 'stopped members to start, or `backup`' },
    { name: 'files-only', type: 'bool', usage: 'only install and copy for the named members; needs no quorum' },
    { name: 'allow-downtime', type: 'bool', usage: 'restart members even if the others then have no quorum' },
    { name: 'allow-downgrade', type: 'bool', usage: 'install a package that is older than the installed one' },
    { name: 'overwrite', type: 'bool', usage: 'replace files that were not deployed from this folder' },
    { name: 'wait', type: 'duration', initial: 300_000, usage: 'time that a member or the backup gets to start' },
  ],
  load: async () => explained((await import('./deploy.js')).deploy),
};
