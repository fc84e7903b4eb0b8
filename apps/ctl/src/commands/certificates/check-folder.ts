import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { keyIdOf, readCertificates } from '@kontiki/daemon/tls';
import { type Chain, endOf } from '../../certificates/chain.js';
import { ADMIN, type ClusterFolder } from '../../certificates/cluster-folder.js';
import { error, type Remedies } from '../../certificates/diagnose.js';
import { hostOf, type MemberUrls } from '../../certificates/member-address.js';
import { probe } from '../../certificates/probe.js';
import type { Invocation } from '../../command-line/command.js';
import { Administrator } from './administrator.js';
import { checkFile } from './check-files.js';
import { type Caller, checkClientUrl, checkPeerUrl, readCaller } from './check-members.js';
import type { Report } from './report.js';

/** Checks the files of a folder, and that the running members use them. */
export async function checkFolder(invocation: Invocation, folder: ClusterFolder, report: Report): Promise<void> {
  const { state } = folder;
  const caller = await readCaller(invocation.flags, folder.holder(ADMIN, 'client'));
  const members =
    (await report.attempt(folder.path, () => askCluster(invocation, folder, caller, report))) ?? state.members;
  const chains = new Map<string, Chain | undefined>();
  for (const holder of await folder.holders()) {
    const { name, kind, keyFile } = holder;
    const member = members.find((each) => each.name === name);
    const hosts = member === undefined ? [] : [...new Set([member.clientUrl, member.peerUrl].map(hostOf))];
    const usages = kind === 'member' ? (['server', 'client'] as const) : (['client'] as const);
    // A key may be kept only where it is used.
    const key = existsSync(keyFile) || name === ADMIN ? keyFile : undefined;
    chains.set(
      name,
      await checkFile(report, { ...holder, keyFile: key, hosts, usages, remedies: remediesOf(folder, name) }),
    );
  }
  await Promise.all(members.map((member) => checkMember(report, folder, caller, member, chains.get(member.name))));
  if (state.trusted.length === 1) return;
  const remedy = folder.command(`cert replace-ca ${state.signer === state.trusted[0] ? 'switch' : 'finish'}`);
  report.add(folder.path, { severity: 'warning', cause: 'the replacement of the CA is not finished', remedy });
}

/** Checks authentication. @returns the present members; `undefined` if none admits the administrator */
async function askCluster(
  invocation: Invocation,
  folder: ClusterFolder,
  { identity, flags }: Caller,
  report: Report,
): Promise<readonly MemberUrls[] | undefined> {
  const options = { identity, timeoutMs: flags.number('command-timeout') };
  const answers = await Promise.all(folder.state.members.map(({ clientUrl }) => probe(clientUrl, options)));
  if (!answers.some((each) => each.kind === 'accepted' && endOf(each.chain[0]!) > report.nowMs)) return undefined;
  await using admin = await Administrator.connect(invocation, folder);
  if (!(await admin.isAuthEnabled())) {
    // With a user root, somebody has disabled it on purpose.
    const severity = (await admin.users()).includes('root') ? 'warning' : 'error';
    const cause = 'authentication is disabled: every certificate of the CA can read and change everything';
    report.add(folder.path, { severity, cause, remedy: folder.command('cluster enable-auth') });
  }
  return (await admin.members()).flatMap(({ name, clientURLs: [clientUrl], peerURLs }) =>
    clientUrl === undefined
      ? folder.state.members.filter(({ peerUrl }) => peerURLs.includes(peerUrl))
      : [{ name, clientUrl, peerUrl: peerURLs[0]! }],
  );
}

async function checkMember(
  report: Report,
  folder: ClusterFolder,
  caller: Caller,
  { name, clientUrl, peerUrl }: MemberUrls,
  stored: Chain | undefined,
): Promise<void> {
  const { certFile, caFile } = folder.holder(name, 'member');
  const { renew, renewAuthority } = remediesOf(folder, name);
  const remedies: Remedies = {
    renew: (flags) => `${renew(flags)}, unless that was done; copy ${certFile} to the member`,
    renewAuthority,
  };
  const [{ answer, metrics }, ofPeers] = await Promise.all([
    checkClientUrl(report, clientUrl, caller, remedies),
    checkPeerUrl(report, peerUrl, caller, remedies),
  ]);
  const presented = [...('chain' in answer ? answer.chain.slice(0, 1) : []), ...ofPeers.slice(0, 1)];
  if (stored !== undefined && presented.some(({ raw }) => !raw.equals(stored[0]!.raw))) {
    report.add(
      clientUrl,
      error(`${name} presents another certificate than ${certFile}`, 'copy that file to the member'),
    );
  }
  const copyCa = `copy ${caFile} to the member, and restart it if it is an etcd`;
  const loaded = (metrics?.expiries ?? []).filter(({ kind }) => kind === 'ca');
  const isLoaded = (ca: Chain[number]): boolean =>
    loaded.some(({ key, untilMs }) => key === keyIdOf(ca) && untilMs === endOf(ca));
  if (loaded.length > 0 && !(await folder.trustedBy('member')).every(isLoaded)) {
    report.add(clientUrl, error(`${name} has another CA file than ${caFile}`, copyCa));
  } else if (await trustsRetired(folder, caller, clientUrl)) {
    report.add(clientUrl, error(`${name} still trusts the CA that was replaced`, copyCa));
  }
}

/** Asks with the administrator's last certificate of that CA. */
async function trustsRetired(folder: ClusterFolder, { identity, flags }: Caller, url: string): Promise<boolean> {
  const file = folder.at('ca', folder.state.retired ?? 0, 'admin.crt');
  if (identity === undefined || !existsSync(file)) return false;
  const [[old], [own]] = [
    await readCertificates(file),
    await readCertificates(folder.holder(ADMIN, 'client').certFile),
  ];
  if (!old!.publicKey.equals(own!.publicKey)) return false;
  const options = {
    identity: { cert: await readFile(file), key: identity.key },
    timeoutMs: flags.number('command-timeout'),
  };
  return (await probe(url, options)).kind === 'accepted';
}

function remediesOf(folder: ClusterFolder, name: string): Remedies {
  return {
    renew: (flags) => folder.command(`cert renew ${name}${flags}`),
    renewAuthority: `${folder.command('cert renew ca')}, unless that was done; copy each ca.crt`,
  };
}
