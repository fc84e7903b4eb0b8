import { refuseFlags } from '../../administration/flag-values.js';
import { SETTINGS_FILE } from '../../cluster-folder/names.js';
import { initialSettings } from '../../cluster-folder/shared-settings.js';
import type { Flags } from '../../command-line/flag.js';
import { initialDeployFiles } from '../../deploy/folder/initial-files.js';
import { checkServiceFlags } from './backup-flags.js';

/** The files at the top of a new folder, by name. @throws Exit */
export async function initialFiles(flags: Flags): Promise<Readonly<Record<string, string>>> {
  if (!flags.isSet('backup-machine')) {
    const names = ['backup-to', 'backup-recipient', 'backup-variables', 'no-compaction'];
    refuseFlags(flags, names, 'it belongs to --backup-machine');
    return { [SETTINGS_FILE]: initialSettings({ appliedBy: 'configure', compacts: false, audits: false }) };
  }
  const files = await initialDeployFiles({
    machine: flags.text('backup-machine'),
    to: flags.text('backup-to'),
    recipients: flags.isSet('backup-recipient') ? flags.list('backup-recipient') : undefined,
    variablesFile: flags.isSet('backup-variables') ? flags.text('backup-variables') : undefined,
    compacts: !flags.isOn('no-compaction'),
  });
  checkServiceFlags([`--to=${flags.text('backup-to')}`]);
  return files;
}
