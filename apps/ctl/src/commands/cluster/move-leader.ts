import { rpc } from '@kontiki/proto';
import type { Run } from '../../command-line/command.js';
import { badArguments } from '../../exit.js';
import { parseUint64 } from '../../go/integer.js';
import { exitWith, prepare } from '../with-session.js';
import { openEndpoint } from './endpoints.js';

const { methods } = rpc.MaintenanceDefinition;

/** Only the leader can hand over, so it is looked for among the endpoints first. */
export const moveLeader: Run = async (invocation) => {
  const { args } = invocation;
  if (args.length !== 1) throw badArguments('move-leader command needs 1 argument');
  const target = parseUint64(args[0]!, 16);
  if ('problem' in target) throw badArguments(target.problem);
  const prepared = await prepare(invocation);
  const { settings, limited, print } = prepared;
  for (const endpoint of settings.endpoints) {
    await using session = await openEndpoint(prepared, endpoint);
    const { header, leader } = await session.call(methods.status, {}, limited).catch(exitWith());
    if (header?.memberId !== leader) continue;
    const response = await session.call(methods.moveLeader, { targetID: target.value }, limited).catch(exitWith());
    return print.show('moveLeader', { from: leader, to: target.value, response });
  }
  throw badArguments(`no leader endpoint given at [${settings.endpoints.join(' ')}]`);
};
