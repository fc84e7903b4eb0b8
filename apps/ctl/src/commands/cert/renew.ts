import { CONNECTION_FLAGS, lifetimeOf, refuseFlags, usagesOf } from '../../administration/flag-values.js';
import { givenAuthority, renewedAuthority } from '../../administration/open-authority.js';
import { renewFiles } from '../../administration/renew-files.js';
import { adoptAuthority, renewAuthorities, renewHolders } from '../../administration/renew-folder.js';
import type { Scope } from '../../certificates/signing.js';
import type { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import { revocationRemedy } from '../../cluster-folder/holder-files.js';
import { absenceRemedy, absentClients } from '../../cluster-folder/issued-logins.js';
import type { Invocation, Run } from '../../command-line/command.js';
import { parseHost } from '../../formats/member-address.js';
import { badArguments } from '../../process/exit.js';
import { openFolder } from '../chosen-folder.js';
import { contextOf } from '../folder-context.js';

const ADDING = ['add-host', 'add-usage'];
const RESTART = 'Restart clients and members of etcd, which read a CA file only at their start.';

/** Except for a new key, each file is valid with the old and the new version of every other, so a kill does no harm. */
export const renew: Run = async (invocation) => {
  const { args, flags } = invocation;
  const added = { hosts: flags.list('add-host').map(parseHost), usages: usagesOf(flags, 'add-usage') };
  if (args.length === 0) refuseFlags(flags, ADDING, 'name the certificate that gets it');
  if (args.length > 0) refuseFlags(flags, ['long-lived'], 'it applies to the whole folder, so give no names');
  if (flags.isOn('long-lived'))
    refuseFlags(flags, ['valid-for', 'ca-cert'], "--long-lived uses the lifetime of the folder's CA");
  if (args.includes('ca')) refuseFlags(flags, ['new-key'], 'a CA gets a new key with `cert replace-ca`');
  if (flags.isSet('ca-cert')) refuseFlags(flags, ['new-key'], 'without a cluster folder, use `cert issue`');
  if (flags.isSet('ca-cert') && !args.includes('ca')) return renewNamedFiles(invocation, added);
  if (args.some((name) => /[/\\]|\.(?:crt|pem)$/.test(name))) {
    throw badArguments('a file needs --ca-cert and --ca-key; in the folder of a cluster, give a name such as m1');
  }
  await using folder = await openFolder(invocation);
  if (!args.includes('ca')) return await renewInFolder(invocation, folder, added);
  if (args.length > 1) throw badArguments('renew the CA by itself, and then the others');
  refuseFlags(flags, ADDING, 'a CA has no hosts and usages');
  return await renewAuthority(invocation, folder);
};

async function renewInFolder(invocation: Invocation, folder: ClusterFolder, added: Scope): Promise<void> {
  const { args, flags, host } = invocation;
  const replacesKey = flags.isOn('new-key');
  const renewal = { names: args, added, replacesKey, becomesLongLived: flags.isOn('long-lived') };
  const hasNewCaFiles = await renewHolders(contextOf(invocation, folder), renewal);
  for (const { name } of args.length === 0 ? await absentClients(folder) : []) {
    host.stdout.write(
      `Warning: ${name} is not in the folder, and was not renewed. Unless it has left or its key has leaked, ${absenceRemedy(folder, name)}\n`,
    );
  }
  host.stdout.write(`Copy each file to its member or client. ${hasNewCaFiles ? RESTART : 'Members need no restart.'}
Then: ${folder.command('cert check')}\n`);
  if (replacesKey) host.stdout.write(`Old keys stay valid. To revoke them, ${revocationRemedy(folder)}\n`);
}

async function renewAuthority(invocation: Invocation, folder: ClusterFolder): Promise<void> {
  const context = contextOf(invocation, folder);
  if (invocation.flags.isSet('ca-cert')) {
    refuseFlags(invocation.flags, ['valid-for'], 'the CA of --ca-cert is taken as it is');
    await adoptAuthority(context, await renewedAuthority(invocation, folder));
  } else await renewAuthorities(context);
  invocation.host.stdout.write(`Each member and client has a new ca.crt. Next: ${folder.command('cert renew')}
Then copy the .crt files. ${RESTART}\n`);
}

async function renewNamedFiles(invocation: Invocation, added: Scope): Promise<void> {
  const { args, flags, host } = invocation;
  refuseFlags(flags, ['dir', ...CONNECTION_FLAGS], 'with --ca-cert, only the named files are renewed');
  if (args.length === 0) throw badArguments('name the certificate files to renew');
  await renewFiles(args, {
    authority: await givenAuthority(invocation),
    authorityFile: flags.text('ca-cert'),
    added,
    lifetimeMs: (defaultMs) => lifetimeOf(flags, defaultMs),
    checkCaFile: (file) => refuseFlags(flags, ADDING, `${file} is a CA`),
    say: (line) => host.stdout.write(`${line}\n`),
  });
}
