import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import type { Authority } from '../certificates/authority.js';
import { pemOf } from '../certificates/chain.js';
import { ClusterFolder, trustedPart } from '../cluster-folder/cluster-folder.js';
import { type Bootstrap, clientFiles, configuration, memberFiles } from '../cluster-folder/folder-files.js';
import { applicationLifetimeMs, recordLifetimes } from '../cluster-folder/lifetimes.js';
import { ADMIN, BACKUP, DEPLOY_FILE, SETTINGS_FILE } from '../cluster-folder/names.js';
import { parseSettings } from '../cluster-folder/settings-text.js';
import { configure } from '../cluster-folder/shared-settings.js';
import type { Files } from '../files/durable-files.js';
import type { MemberAddress } from '../formats/member-address.js';
import type { FolderContext } from './folder-context.js';

export interface NewCluster extends Pick<FolderContext, 'lifetimeMs'> {
  readonly members: readonly MemberAddress[];
  /** The files at the top of the folder, by name. With the settings of a deployment, the backup gets a certificate. */
  readonly files: Readonly<Record<string, string>>;
  /** Whether the certificates of members and applications last as long as the CA. */
  readonly isLongLived: boolean;
  /** Called once the folder is known to be free. */
  createAuthority(): Promise<Authority>;
}

/** Writes the folder of a new cluster: its CA, and the files of the members and of the administrator. */
export async function createCluster(
  path: string,
  { members, files, isLongLived, lifetimeMs, createAuthority }: NewCluster,
): Promise<ClusterFolder> {
  const validMs = lifetimeMs();
  const isForDeploy = DEPLOY_FILE in files;
  if (isForDeploy && members.some(({ name }) => name.toLowerCase() === BACKUP)) {
    throw new Error(`the name ${BACKUP} is that of the backup service: choose another`);
  }
  return ClusterFolder.create(path, members, files, async (planned) => {
    const authority = await createAuthority();
    const { chain, keyText } = authority;
    const bootstrap: Bootstrap = { members, state: 'new', token: `cluster-${randomBytes(8).toString('hex')}` };
    if (isLongLived) await planned.update({ longLived: [1] });
    const options = {
      authority,
      trusted: trustedPart(chain, 'member'),
      validMs: lifetimeMs(applicationLifetimeMs(planned)),
    };
    await recordLifetimes(planned, authority, [
      ...members.map(({ name }) => [name, options.validMs] as const),
      [ADMIN, validMs],
    ]);
    const shared = parseSettings(files[SETTINGS_FILE]!);
    const folders = new Map<string, Files>([[join('ca', '1'), { 'ca.crt': pemOf(chain), 'ca.key': keyText }]]);
    for (const member of members) {
      const config = configure(configuration(member, bootstrap), member.name, { shared });
      folders.set(member.name, await memberFiles(member, { ...options, config }));
    }
    if (isForDeploy) {
      const backup = await authority.issue({ CN: BACKUP }, { hosts: [], usages: ['client'] }, options.validMs);
      await recordLifetimes(planned, authority, [[BACKUP, options.validMs]]);
      folders.set(BACKUP, clientFiles(backup, chain, planned.environment(BACKUP)));
    }
    const root = await authority.issue({ CN: 'root' }, { hosts: [], usages: ['client'] }, validMs);
    return folders.set(ADMIN, clientFiles(root, chain, planned.environment(ADMIN)));
  });
}
