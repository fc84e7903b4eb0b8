import { shellWord } from '@kontiki/diagnosis/shell';
import { createCluster } from '../../administration/create-cluster.js';
import { CONNECTION_FLAGS, lifetimeOf, refuseFlags } from '../../administration/flag-values.js';
import { nextAuthority } from '../../administration/open-authority.js';
import { checkNewName } from '../../cluster-folder/cluster-folder.js';
import { startCommand } from '../../cluster-folder/folder-files.js';
import { ADMIN, BACKUP_KEY_FILE, DEPLOY_FILE, SETTINGS_FILE } from '../../cluster-folder/names.js';
import type { Run } from '../../command-line/command.js';
import { checkMembers, parseMember } from '../../formats/member-address.js';
import { initialFiles } from './init-backup.js';

export const init: Run = async (invocation) => {
  const { args, flags, host } = invocation;
  refuseFlags(flags, CONNECTION_FLAGS, 'this command connects to nobody, and an existing CA is --ca-cert and --ca-key');
  if (!flags.isSet('ca-cert')) refuseFlags(flags, ['ca-key'], 'it belongs to --ca-cert');
  const members = args.map(parseMember);
  for (const { name } of members) checkNewName(name);
  checkMembers(members);
  // An invalid value is reported before any file is read.
  lifetimeOf(flags);
  const files = await initialFiles(flags);
  const isForDeploy = DEPLOY_FILE in files;
  const isLongLived = !flags.isSet('valid-for') && !flags.isSet('ca-cert');
  const folder = await createCluster(flags.text('dir'), {
    members,
    files,
    isLongLived,
    lifetimeMs: (defaultMs) => lifetimeOf(flags, defaultMs),
    createAuthority: () => nextAuthority(invocation),
  });
  if (members.length % 2 === 0) {
    host.stderr.write(`Warning: ${members.length} members survive no more failures than ${members.length - 1}\n`);
  }
  const renewal = isLongLived
    ? `Certificates of members and applications last ten years, like the CA. After a year, run: ${folder.command(`cert renew ${ADMIN}`)}
   Safari rejects server certificates above 825 days. To open the console in it, create the folder with --valid-for 820d.`
    : `Renew the certificates from a timer, or they all expire after ${flags.isSet('valid-for') ? flags.text('valid-for') : '365d'}: kontikictl cert auto-renew --help`;
  if (isForDeploy) {
    const key = `${folder.at(BACKUP_KEY_FILE)} decrypts the backups. After deploying, move it to a safe place.\n`;
    return host.stdout.write(`1. Check ${folder.at(SETTINGS_FILE)} and ${folder.at(DEPLOY_FILE)}.
2. Install and start everything: ${folder.command('cluster deploy --package kontiki_*.deb')}
3. Work as root: . ${shellWord(folder.at(ADMIN, 'env'))}
4. ${renewal}
${BACKUP_KEY_FILE in files ? key : ''}Keep ${folder.path} secret and backed up: it has the key of the CA.
`);
  }
  const starts = members.map(({ name, hosts }) => `   ${folder.at(name)} to ${hosts[0]}: ${startCommand(name)}\n`);
  host.stdout.write(`1. Copy each member's folder to its machine, and start the member beside the folder:
${starts.join('')}2. Enable authentication: ${folder.command('cluster enable-auth')}
3. Work as root: . ${shellWord(folder.at(ADMIN, 'env'))}
4. ${renewal}
Emergency compaction is on: old history is dropped before it fills the database. See ${folder.at(SETTINGS_FILE)}.
Keep ${folder.path} secret and backed up: it has the key of the CA.
`);
};
