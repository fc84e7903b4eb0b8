import { readFile } from 'node:fs/promises';
import { decodeSecret } from '@kontiki/daemon/flags';
import { BACKUP_KEY_FILE, DEPLOY_FILE, SETTINGS_FILE, VARIABLES_FILE } from '../../cluster-folder/names.js';
import { initialSettings } from '../../cluster-folder/shared-settings.js';
import { badArguments } from '../../process/exit.js';
import { deployText, parseDeploySettings, parseVariables } from './deploy-settings.js';

export interface InitialBackup {
  readonly machine: string;
  readonly to: string;
  /** `undefined`: a key is generated, and stored in the folder. */
  readonly recipients: readonly string[] | undefined;
  /** A file with the variables of the backup service, which is copied into the folder. */
  readonly variablesFile: string | undefined;
  readonly compacts: boolean;
}

/** The files at the top of a new folder for `cluster deploy`, by name. @throws Exit */
export async function initialDeployFiles(backup: InitialBackup): Promise<Readonly<Record<string, string>>> {
  const { machine, to, variablesFile, compacts } = backup;
  const { ageEncryptor, generateKey } = await import('../../backup/storage/age.js');
  const key = backup.recipients === undefined ? await generateKey() : undefined;
  const recipients = backup.recipients ?? [key!.recipient];
  const variables = variablesFile === undefined ? '' : VARIABLES_FILE;
  const text = deployText({ machine, to, recipients, variables });
  const files: Record<string, string> = {
    '.gitignore': '# This folder has private keys.\n*\n',
    [SETTINGS_FILE]: initialSettings({ appliedBy: 'deploy', compacts, audits: true }),
    [DEPLOY_FILE]: text,
    ...(key && { [BACKUP_KEY_FILE]: key.text }),
  };
  try {
    ageEncryptor(recipients);
    parseDeploySettings(text);
    if (variablesFile === undefined) return files;
    files[VARIABLES_FILE] = decodeSecret(await readFile(variablesFile));
    parseVariables(files[VARIABLES_FILE]);
    return files;
  } catch (error) {
    throw badArguments(`the backup cannot be set up: ${(error as Error).message}`);
  }
}
