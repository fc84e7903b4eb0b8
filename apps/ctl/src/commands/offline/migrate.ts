import { migrate as migrateDirectory, type OfflineError } from '@kontiki/datadir/offline';
import type { Run } from '../../command-line/command.js';
import { badArguments, Exit } from '../../process/exit.js';
import { memberOf, runOffline } from './run-offline.js';

export const migrate: Run = async (invocation) => {
  const { flags } = invocation;
  const asked = {
    ...memberOf(flags),
    targetVersion: flags.text('target-version'),
    force: flags.isOn('force'),
  };
  await runOffline(invocation, 'migrate', (options) => migrateDirectory({ ...options, ...asked })).catch(
    (error: unknown) => {
      // What is wrong with the version is wrong with the arguments.
      const isOption = error instanceof Exit && (error.cause as Partial<OfflineError>).code === 'OFFLINE_OPTION';
      throw isOption ? badArguments((error as Exit).message) : error;
    },
  );
};
