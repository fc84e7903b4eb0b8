import { rpc } from '@kontiki/proto';
import type { Run } from '../../command-line/command.js';
import { parseUint64 } from '../../formats/go/integer.js';
import { badArguments } from '../../process/exit.js';
import { Session } from '../../session/session.js';
import { exitWith, prepare } from '../with-session.js';

const { methods } = rpc.MaintenanceDefinition;

/** Only the leader can hand over, so it is looked for among the endpoints first. */
export const moveLeader: Run = async (invocation) => {
  const { args } = invocation;
  if (args.length !== 1) throw badArguments('move-leader command needs 1 argument');
  const target = parseUint64(args[0]!, 16);
  if ('problem' in target) throw badArguments(target.problem);
  const { settings, log, limited, print } = await prepare(invocation);
  await using session = await Session.open(settings, log);
  const noLeader = badArguments(`no leader endpoint given at [${settings.endpoints.join(' ')}]`);
  // All are asked at once, because some may not answer.
  const answers = session.client.endpoints.map(async (endpoint) => {
    const { header, leader } = await session.call(methods.status, {}, { ...limited, endpoint }).catch(exitWith());
    if (header?.memberId !== leader) throw noLeader;
    return { endpoint, leader };
  });
  const { endpoint, leader } = await Promise.any(answers).catch(({ errors }: AggregateError) => {
    throw errors.find((error) => error !== noLeader) ?? noLeader;
  });
  const request = { targetID: target.value };
  const response = await session.call(methods.moveLeader, request, { ...limited, endpoint }).catch(exitWith());
  return print.show('moveLeader', { from: leader, to: target.value, response });
};
