import { shellWord } from '@kontiki/diagnosis/shell';
import { lastDelivery } from '../../administration/delivery.js';
import { CONNECTION_FLAGS, lifetimeOf, refuseFlags } from '../../administration/flag-values.js';
import { issueClient, issueFiles, type Subject } from '../../administration/issue-client.js';
import { givenAuthority } from '../../administration/open-authority.js';
import { BROWSER_FILE, PASSPHRASE_FILE } from '../../cluster-folder/browser-files.js';
import { ADMIN } from '../../cluster-folder/names.js';
import type { Invocation, Run } from '../../command-line/command.js';
import { parseHost } from '../../formats/member-address.js';
import { badArguments } from '../../process/exit.js';
import { openFolder } from '../chosen-folder.js';
import { contextOf } from '../folder-context.js';

export const issue: Run = async (invocation) => {
  const { args, flags, host } = invocation;
  const name = args[0]!;
  if (flags.isSet('ca-cert') || flags.isOn('offline')) refuseFlags(flags, ['ssh', 'ssh-user'], 'no member is asked');
  if (flags.isSet('ca-cert')) return issueWithoutFolder(invocation, name);
  // The administrator's certificate is what the cluster would be asked with.
  const isOffline = flags.isOn('offline') || name === ADMIN;
  if (name === ADMIN) refuseFlags(flags, ['no-login'], `${ADMIN} logs in as root`);
  if (isOffline || flags.isOn('no-login')) refuseFlags(flags, ['role', 'prefix'], 'no user is created');
  if (isOffline && !flags.isOn('no-login')) refuseFlags(flags, ['person'], 'no user is created');
  if (flags.isSet('prefix') && flags.text('prefix') === '')
    throw badArguments('--prefix is empty, which would grant access to all keys: give a prefix such as team-a/');
  await using folder = await openFolder(invocation);
  const hasPassword = await issueClient(contextOf(invocation, folder), {
    ...subjectOf(invocation, name),
    isPerson: flags.isOn('person'),
    isOffline,
    roles: flags.list('role'),
    prefix: flags.isSet('prefix') ? flags.text('prefix') : undefined,
    timeoutMs: () => flags.number('command-timeout'),
  });
  const use = `. ${shellWord(folder.at(name, 'env'))}`;
  host.stdout.write(`Wrote ca.crt, client.crt and client.key to ${folder.at(name)}. To use them: ${use}\n`);
  const deliveries = await Promise.all(folder.state.members.map((member) => lastDelivery(folder, member.name)));
  if (name !== ADMIN && deliveries.some((each) => each !== undefined)) {
    host.stdout.write(
      `If \`cert auto-renew\` still runs, add ${name} to its --copy program, or give it --skip ${name}.\n`,
    );
  }
  if (!flags.isOn('person')) return;
  const login = hasPassword ? ` as ${name} with the password in ${folder.at(name, 'password')}` : '';
  host.stdout.write(`For the console, import ca.crt and ${BROWSER_FILE} into the browser. The passphrase is in ${folder.at(name, PASSPHRASE_FILE)}
Then open ${folder.state.members[0]!.clientUrl}/console/ and log in${login}\n`);
};

async function issueWithoutFolder(invocation: Invocation, name: string): Promise<void> {
  refuseFlags(
    invocation.flags,
    ['dir', 'role', 'prefix', 'person', ...CONNECTION_FLAGS],
    'with --ca-cert, only files are written',
  );
  await issueFiles(subjectOf(invocation, name), {
    openAuthority: () => givenAuthority(invocation),
    lifetimeMs: () => lifetimeOf(invocation.flags),
  });
  invocation.host.stdout.write(`Wrote ca.crt, client.crt and client.key to ${name}.\n`);
}

function subjectOf({ flags }: Invocation, name: string): Subject {
  return { name, logsIn: !flags.isOn('no-login'), hosts: () => flags.list('host').map(parseHost) };
}
