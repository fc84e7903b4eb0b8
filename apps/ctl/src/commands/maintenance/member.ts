import { rpc } from '@kontiki/proto';
import type { Run } from '../../command-line/command.js';
import { parseUint64 } from '../../formats/go/integer.js';
import { quote } from '../../formats/go/quote.js';
import { badArguments, Exit, ExitCode } from '../../process/exit.js';
import { isSerializable } from '../../session/consistency.js';
import { exitWith, withSession } from '../with-session.js';

const { methods } = rpc.ClusterDefinition;
const NO_URLS = 'member peer urls not provided';
const FOLDER_HINT = `
If the cluster was made by \`cluster init\`, run \`kontikictl cluster add NAME=HOST\` for this member. It writes the
certificate and the configuration file, and needs no \`member add\` before it.
`;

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
  const isLearner = flags.isOn('learner');
  // A script that calls this program `etcdctl` may be adding a standby.
  const autoPromote = isLearner && host.name !== 'etcdctl';
  const request = { peerURLs: splitUrls(peerUrls), isLearner, ...(autoPromote && { autoPromote }) };
  await withSession(invocation, async ({ session, print, limited }) => {
    const response = await session.call(methods.memberAdd, request, limited).catch(exitWith());
    print.show('memberAdd', { response });
    if (print.format !== 'simple') return;
    const { variables, forConfigFile } = joinSettings(name, peerUrls, response.member?.ID, response.members);
    host.stdout.write(variables);
    // Scripts evaluate stdout, so it stays as etcdctl prints it.
    if (host.name !== 'etcdctl')
      host.stderr.write((peerUrls.startsWith('https://') ? FOLDER_HINT : '') + forConfigFile);
  });
};

/** What a new member needs to be told at its first start: as variables, and as instructions for a configuration file. */
export function joinSettings(
  name: string,
  peerUrls: string,
  id: bigint | undefined,
  members: readonly rpc.Member[],
): { readonly variables: string; readonly forConfigFile: string } {
  const cluster = members.flatMap((member) =>
    member.peerURLs.map((url) => `${member.ID === id ? name : member.name}=${url}`),
  );
  const variables = `
ETCD_NAME=${quote(name)}
ETCD_INITIAL_CLUSTER=${quote(cluster.join(','))}
ETCD_INITIAL_ADVERTISE_PEER_URLS=${quote(peerUrls)}
ETCD_INITIAL_CLUSTER_STATE="existing"
`;
  const forConfigFile = `
A member that uses --config-file ignores variables and flags. Set these keys in its file instead:

name: ${quote(name)}
initial-cluster: ${quote(cluster.join(','))}
initial-advertise-peer-urls: ${quote(peerUrls)}
initial-cluster-state: existing
`;
  return { variables, forConfigFile };
}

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

export const list: Run = async (invocation) => {
  const linearizable = !isSerializable(invocation.flags);
  await withSession(invocation, async ({ session, print, limited }) => {
    const response = await session.call(methods.memberList, { linearizable }, limited).catch(exitWith());
    print.show('memberList', { response });
  });
};

export function memberIdOf(args: readonly string[]): bigint {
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
