import { rpc } from '@kontiki/proto';
import type { Run } from '../../command-line/command.js';
import { badArguments, Exit, ExitCode } from '../../exit.js';
import { parseUint64 } from '../../go/integer.js';
import { quote } from '../../go/quote.js';
import { isSerializable } from '../../session/consistency.js';
import { exitWith, withSession } from '../../session/open.js';

const { methods } = rpc.ClusterDefinition;
const NO_URLS = 'member peer urls not provided';

export const add: Run = async (invocation) => {
  const { args, flags, host } = invocation;
  const [name, ...more] = args;
  if (name === undefined) throw badArguments('member name not provided');
  if (more.length > 0) {
    const urls = args.filter((each) => each.toLowerCase().startsWith('http'));
    throw badArguments(`too many arguments${urls.map((url) => `, did you mean --peer-urls=${url}`).join('')}`);
  }
  const peerUrls = flags.text('peer-urls');
  if (peerUrls === '') throw badArguments(NO_URLS);
  const request = { peerURLs: splitUrls(peerUrls), isLearner: flags.isOn('learner') };
  await withSession(invocation, async ({ session, print, limited }) => {
    const response = await session.call(methods.memberAdd, request, limited).catch(exitWith());
    print.show('memberAdd', { response });
    if (print.format !== 'simple') return;
    // What the new member needs to be told at its first start.
    const cluster = response.members.flatMap((member) =>
      member.peerURLs.map((url) => `${member.ID === response.member?.ID ? name : member.name}=${url}`),
    );
    host.stdout.write(`
ETCD_NAME=${quote(name)}
ETCD_INITIAL_CLUSTER=${quote(cluster.join(','))}
ETCD_INITIAL_ADVERTISE_PEER_URLS=${quote(peerUrls)}
ETCD_INITIAL_CLUSTER_STATE="existing"
`);
  });
};

export const remove: Run = async (invocation) => {
  const id = memberIdOf(invocation.args);
  await withSession(invocation, async ({ session, print, limited }) => {
    const response = await session.call(methods.memberRemove, { ID: id }, limited).catch(exitWith());
    print.show('memberRemove', { id, response });
  });
};

export const update: Run = async (invocation) => {
  const id = memberIdOf(invocation.args);
  const peerUrls = invocation.flags.text('peer-urls');
  if (peerUrls === '') throw badArguments(NO_URLS);
  await withSession(invocation, async ({ session, print, limited }) => {
    const request = { ID: id, peerURLs: splitUrls(peerUrls) };
    const response = await session.call(methods.memberUpdate, request, limited).catch(exitWith());
    print.show('memberUpdate', { id, response });
  });
};

export const promote: Run = async (invocation) => {
  const id = memberIdOf(invocation.args);
  await withSession(invocation, async ({ session, print, limited }) => {
    const response = await session.call(methods.memberPromote, { ID: id }, limited).catch(exitWith());
    print.show('memberPromote', { id, response });
  });
};

/** How long `rebuild` repeats requests: removing the leader causes an election. */
const REBUILD_MS = 30_000;
const REBUILD_PAUSE_MS = 500;

/**
 * Removes a member and adds its address anew, as a learner: its process joins again with empty data, and the leader promotes it when it has
 * caught up. Its alarms end, or the cluster would go on rejecting writes.
 */
export const rebuild: Run = async (invocation) => {
  const id = memberIdOf(invocation.args);
  const { host } = invocation;
  const patiently = async <T>(request: () => Promise<T>, mayRepeat = (_error: Error): boolean => true): Promise<T> => {
    const untilMs = host.now() + REBUILD_MS;
    for (;;) {
      try {
        return await request();
      } catch (error) {
        if (host.now() >= untilMs || !mayRepeat(error as Error)) throw error;
        await host.sleep(REBUILD_PAUSE_MS);
      }
    }
  };
  await withSession(invocation, async ({ session, print, limited }) => {
    const list = (): Promise<rpc.MemberListResponse> =>
      session.call(methods.memberList, { linearizable: true }, limited);
    const { members } = await list().catch(exitWith());
    const member = members.find(({ ID }) => ID === id);
    if (member === undefined) throw new Exit(ExitCode.Error, `no member has the ID ${id.toString(16)}`);
    if (members.filter(({ isLearner }) => !isLearner).length < 3) {
      throw new Exit(ExitCode.Error, 'a member can be rebuilt only if at least two other voters have the data');
    }
    // For some seconds after a member has connected, as when its start has revealed the damage, the cluster counts as unhealthy.
    await patiently(
      () => session.call(methods.memberRemove, { ID: id }, limited),
      ({ message }) => message.includes('etcdserver: unhealthy cluster'),
    ).catch(exitWith());
    await patiently(async () => {
      // An attempt without a response may have succeeded.
      const { members: remaining } = await list();
      if (remaining.some(({ peerURLs }) => peerURLs.join() === member.peerURLs.join())) return;
      await session.call(methods.memberAdd, { peerURLs: member.peerURLs, isLearner: true }, limited);
    }).catch(exitWith());
    const { alarm } = rpc.MaintenanceDefinition.methods;
    const { GET, DEACTIVATE } = rpc.AlarmRequest_AlarmAction;
    await patiently(async () => {
      const { alarms } = await session.call(alarm, { action: GET }, limited);
      for (const active of alarms.filter(({ memberID }) => memberID === id)) {
        await session.call(alarm, { ...active, action: DEACTIVATE }, limited);
      }
    }).catch(exitWith());
    print.show('memberList', { response: await patiently(list).catch(exitWith()) });
  });
};

export const list: Run = async (invocation) => {
  const linearizable = !isSerializable(invocation.flags);
  await withSession(invocation, async ({ session, print, limited }) => {
    const response = await session.call(methods.memberList, { linearizable }, limited).catch(exitWith());
    print.show('memberList', { response });
  });
};

function memberIdOf(args: readonly string[]): bigint {
  if (args.length !== 1) throw badArguments('member ID is not provided');
  const id = parseUint64(args[0]!, 16);
  if ('problem' in id) throw badArguments(`bad member ID arg (${id.problem}), expecting ID in Hex`);
  return id.value;
}

/** @throws Exit for what cannot be the address of a member */
function splitUrls(text: string): readonly string[] {
  const urls = text.split(',').map((url) => url.trim());
  for (const url of urls) {
    const [, scheme = '', address = '', path] = /^(?:([a-z]+):\/\/)?([^/]*)(\/.*)?$/i.exec(url) ?? [];
    if (!/^(?:https?|unixs?)$/i.test(scheme)) {
      throw new Exit(ExitCode.Error, `URL scheme must be http, https, unix, or unixs: ${url}`);
    }
    if (/^unix/i.test(scheme)) continue;
    if (!/:[^:\]]*$/.test(address))
      throw new Exit(ExitCode.Error, `URL address does not have the form "host:port": ${url}`);
    if (path !== undefined) throw new Exit(ExitCode.Error, `URL must not contain a path: ${url}`);
  }
  return urls;
}
