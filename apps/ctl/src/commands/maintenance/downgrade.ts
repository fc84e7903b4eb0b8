import { rpc } from '@kontiki/proto';
import type { Run } from '../../command-line/command.js';
import { badArguments } from '../../process/exit.js';
import { exitWith, withSession } from '../with-session.js';

const { VALIDATE, ENABLE, CANCEL } = rpc.DowngradeRequest_DowngradeAction;

export const validate: Run = downgrade(VALIDATE, 'downgradeValidate', targetOf);
export const enable: Run = downgrade(ENABLE, 'downgradeEnable', targetOf);
export const cancel: Run = downgrade(CANCEL, 'downgradeCancel', () => '');

function downgrade(
  action: rpc.DowngradeRequest_DowngradeAction,
  kind: 'downgradeValidate' | 'downgradeEnable' | 'downgradeCancel',
  versionOf: (args: readonly string[]) => string,
): Run {
  return async (invocation) => {
    const version = versionOf(invocation.args);
    await withSession(invocation, async ({ session, print, limited }) => {
      const request = { action, version };
      const response = await session
        .call(rpc.MaintenanceDefinition.methods.downgrade, request, limited)
        .catch(exitWith());
      print.show(kind, { response });
    });
  };
}

function targetOf([version, ...more]: readonly string[]): string {
  if (version === undefined) throw badArguments('TARGET_VERSION not provided');
  if (more.length > 0) throw badArguments('too many arguments');
  if (version === '') throw badArguments('target version not provided');
  return version;
}
