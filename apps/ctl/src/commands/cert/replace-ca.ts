import { refuseFlags } from '../../administration/flag-values.js';
import { nextAuthority } from '../../administration/open-authority.js';
import {
  abortReplacement,
  finishReplacement,
  startReplacement,
  switchToNewCa,
} from '../../administration/replace-ca.js';
import { obstaclesToFinish, obstaclesToSwitch } from '../../administration/replacement-checks.js';
import type { Run } from '../../command-line/command.js';
import { openFolder } from '../chosen-folder.js';
import { contextOf } from '../folder-context.js';

const RESTART_ETCD = 'Restart members of etcd one at a time; Kontiki needs no restart.';

export const start: Run = async (invocation) => {
  const { flags, host } = invocation;
  await using folder = await openFolder(invocation);
  await startReplacement(contextOf(invocation, folder), {
    isGiven: flags.isSet('ca-cert'),
    // With --ca-cert, --ca-key is the key of the new CA.
    keyFile: flags.isSet('ca-cert') ? '' : flags.text('ca-key'),
    dialTimeoutMs: () => flags.number('dial-timeout'),
    nextAuthority: () => nextAuthority(invocation),
    refuseGiven: (reason) => refuseFlags(flags, ['ca-cert'], reason),
    warn: (message) => host.stderr.write(`Warning: ${message}\n`),
  });
  host.stdout.write(`Each ca.crt now has the old and the new CA. Copy it to every member. ${RESTART_ETCD}
The next step certifies the present keys again. If one has leaked, first run: ${folder.command('cert renew NAME --new-key')}
Next: ${folder.command('cert replace-ca switch')}\n`);
};

export const switchOver: Run = async (invocation) => {
  const { flags, host } = invocation;
  await using folder = await openFolder(invocation);
  await switchToNewCa(contextOf(invocation, folder), {
    hasKeyFile: flags.isSet('ca-key'),
    areClientsUpdated: flags.isOn('clients-updated'),
    findObstacles: (identity) => obstaclesToSwitch(invocation, folder, identity),
  });
  host.stdout.write(`All certificates are now of the new CA. Their keys are unchanged, so a leaked key that is in the folder stays valid.
Copy the .crt files to every member and client, and restart the clients. Import each browser.p12 again.
Next: ${folder.command('cert replace-ca finish --clients-updated')}\n`);
};

export const finish: Run = async (invocation) => {
  const { flags, host } = invocation;
  await using folder = await openFolder(invocation);
  await finishReplacement(contextOf(invocation, folder), {
    areClientsUpdated: flags.isOn('clients-updated'),
    findObstacles: (authority) => obstaclesToFinish(invocation, folder, authority),
  });
  host.stdout.write(`Each ca.crt now has only the new CA. Copy it to every member and client. ${RESTART_ETCD}
If a key has leaked, restart Kontiki members too, because connections with old certificates stay open until then.
Then: ${folder.command('cert check')}\n`);
};

export const abort: Run = async (invocation) => {
  const { flags, host } = invocation;
  await using folder = await openFolder(invocation);
  await abortReplacement(contextOf(invocation, folder), { dialTimeoutMs: () => flags.number('dial-timeout') });
  host.stdout.write(`Each ca.crt now has only the old CA. Copy it to every member and client. ${RESTART_ETCD}
Then: ${folder.command('cert check')}\n`);
};
