import { expect, it } from 'vitest';
import { canCreateMachines } from '../../src/guides/machines.js';
import { findPrograms, missingPrograms } from '../../src/guides/programs.js';
import { Runbook } from './alert-rig.js';
import { DeployedMachines } from './deployed-machines.js';

const isPossible = canCreateMachines() && missingPrograms('age-keygen openssl', findPrograms()).length === 0;

/** Stops at the first command that fails. */
const strictly = (commands: string): string => `trap 'trap - ERR; return 1' ERR\n${commands}`;

it.skipIf(!isPossible)('a folder without deploy.yml gets a backup', async () => {
  await using rig = await DeployedMachines.create();
  const founding = `kontikictl cluster init m1=10.0.0.1\nkontikictl cluster deploy --package kontiki_*.deb`;
  expect(await rig.run(strictly(founding))).toContain('see docs/guides/back-up-and-restore.md');

  const block = new Runbook('docs/guides/back-up-and-restore.md#add-a-backup').block('deploy.yml');
  expect(await rig.run(strictly(`. cluster/admin/env\n${block}`))).toMatch(/is sound.*backup.key decrypts/s);
});
