/*
 * What `cluster init --backup-machine` adds to a folder, for `cluster deploy`.
 */
import { readFile } from 'node:fs/promises';
import { decodeSecret } from '@kontiki/daemon/flags';
import { refuseFlags } from '../../administration/flag-values.js';
import { BACKUP_KEY_FILE, DEPLOY_FILE, SETTINGS_FILE, VARIABLES_FILE } from '../../cluster-folder/names.js';
import { initialSettings } from '../../cluster-folder/shared-settings.js';
import type { Flags } from '../../command-line/flag.js';
import { deployText, parseDeploySettings, parseVariables } from '../../deploy/folder/deploy-settings.js';
import { badArguments } from '../../process/exit.js';

/** The files at the top of a new folder, by name. @throws Exit */
export async function initialFiles(flags: Flags): Promise<Readonly<Record<string, string>>> {
  if (!flags.isSet('backup-machine')) {
    const names = ['backup-to', 'backup-recipient', 'backup-variables', 'no-compaction'];
    refuseFlags(flags, names, 'it belongs to --backup-machine');
    return { [SETTINGS_FILE]: initialSettings({ appliedBy: 'configure', compacts: false, audits: false }) };
  }
  const { ageEncryptor, generateKey } = await import('../../backup/storage/age.js');
  const key = flags.isSet('backup-recipient') ? undefined : await generateKey();
  const recipients = key === undefined ? flags.list('backup-recipient') : [key.recipient];
  const variables = flags.isSet('backup-variables') ? VARIABLES_FILE : '';
  const text = deployText({
    machine: flags.text('backup-machine'),
    to: flags.text('backup-to'),
    recipients,
    variables,
  });
  const files: Record<string, string> = {
    '.gitignore': '# This folder has private keys.\n*\n',
    [SETTINGS_FILE]: initialSettings({ appliedBy: 'deploy', compacts: !flags.isOn('no-compaction'), audits: true }),
    [DEPLOY_FILE]: text,
    ...(key && { [BACKUP_KEY_FILE]: key.text }),
  };
  try {
    ageEncryptor(recipients);
    parseDeploySettings(text);
    if (variables === '') return files;
    files[VARIABLES_FILE] = decodeSecret(await readFile(flags.text('backup-variables')));
    parseVariables(files[VARIABLES_FILE]);
    return files;
  } catch (error) {
    throw badArguments(`the backup cannot be set up: ${(error as Error).message}`);
  }
}
