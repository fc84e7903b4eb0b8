import { rpc } from '@kontiki/proto';
import type { Invocation } from '../../command-line/command.js';
import { ExitCode } from '../../process/exit.js';
import { Session } from '../../session/session.js';
import { exitWith, type Prepared } from '../with-session.js';

/** The endpoints of the flags, or with `--cluster` those of all members. @throws Exit when these cannot be asked for */
export async function askedEndpoints(
  { flags }: Invocation,
  { settings, log, limited }: Prepared,
): Promise<readonly string[]> {
  if (!flags.isOn('cluster')) return settings.endpoints;
  await using session = await Session.open(settings, log);
  const { members } = await session
    .call(rpc.ClusterDefinition.methods.memberList, { linearizable: true }, limited)
    .catch(exitWith(ExitCode.Error, (text) => `failed to fetch endpoints from etcd cluster member list: ${text}`));
  return members.flatMap(({ clientURLs }) => clientURLs);
}

/** A session with one member alone. @throws Exit */
export function openEndpoint({ settings, log }: Prepared, endpoint: string): Promise<Session> {
  return Session.open({ ...settings, endpoints: [endpoint] }, log);
}
