import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { keyIdOf, readCertificates } from '@kontiki/daemon/tls';
import { findReplacement } from '@kontiki/diagnosis';
import { type Chain, endOf } from '../../certificates/chain.js';
import { error, type Remedies } from '../../certificates/diagnose.js';
import { probe } from '../../certificates/probe.js';
import type { ClusterFolder, Holder } from '../../cluster-folder/cluster-folder.js';
import { intermediateRenewal } from '../../cluster-folder/holder-files.js';
import { ADMIN } from '../../cluster-folder/names.js';
import type { Invocation } from '../../command-line/command.js';
import { hostOf, type MemberUrls } from '../../formats/member-address.js';
import { failedWith } from '../../session/error-kinds.js';
import { Administrator, leaderRemedy, tunnelHint } from '../administrator.js';
import { OUTDATED_REMEDY, signOfLaterFiles, signOfOtherAuthority } from '../outdated-folder.js';
import { checkConnections } from './check-connections.js';
import { checkFile, checkSecrets } from './check-files.js';
import { checkDeliveries, checkHolder, checkReplacement } from './check-holders.js';
import { type Caller, checkAnswer, checkPeerUrl, readCaller } from './check-members.js';
import type { Report } from './report.js';

/** Checks the files of a folder, and that the running members use them. */
export async function checkFolder(invocation: Invocation, folder: ClusterFolder, report: Report): Promise<void> {
  const { state } = folder;
  const caller = await readCaller(invocation.flags, folder.holder(ADMIN, 'client'));
  const members =
    (await report.attempt(folder.path, () => askCluster(invocation, folder, caller, report))) ?? state.members;
  const chains = new Map<string, Chain | undefined>();
  const stale = new Set<string>();
  for (const holder of await folder.holders()) {
    const { name, kind, keyFile } = holder;
    const member = members.find((each) => each.name === name);
    const hosts = member === undefined ? [] : [...new Set([member.clientUrl, member.peerUrl].map(hostOf))];
    const usages = kind === 'member' ? (['server', 'client'] as const) : (['client'] as const);
    // A key may be kept only where it is used.
    const key = existsSync(keyFile) || name === ADMIN ? keyFile : undefined;
    chains.set(
      name,
      await checkFile(report, { ...holder, keyFile: key, hosts, usages, remedies: remediesOf(folder, name, kind) }),
    );
    if (!(await checkHolder(report, folder, holder, chains.get(name)))) stale.add(name);
  }
  await checkSecrets(report, folder.path);
  await checkDeliveries(report, folder);
  const endpoints = members.map((member) => ({ ...member, isListed: true }));
  const addHost = folder.command('cert renew NAME --add-host ADDRESS');
  await Promise.all([
    ...members.map((member) => {
      const files = { stored: chains.get(member.name), isStale: stale.has(member.name) };
      return report.attempt(member.clientUrl, () => checkMember(report, folder, caller, member, files));
    }),
    checkConnections(report, endpoints, { caller, host: invocation.host, addHost }),
  ]);
  const endpointsOf = (all: readonly MemberUrls[]): string =>
    all
      .map(({ clientUrl }) => clientUrl)
      .sort()
      .join();
  if (endpointsOf(members) !== endpointsOf(state.members)) {
    const cause = 'the env files have other endpoints than the present members';
    report.add(folder.path, { severity: 'warning', cause, remedy: folder.command('cluster sync') });
  }
  // The next step would refuse.
  if (stale.size === 0) checkReplacement(report, folder);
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
  if (answers.every(({ kind }) => kind === 'unreachable')) {
    for (const hint of tunnelHint(folder.state.members.map(({ clientUrl }) => clientUrl)))
      report.add(folder.path, { severity: 'warning', cause: 'no member was reached', remedy: hint });
  }
  if (!answers.some((each) => each.kind === 'accepted' && endOf(each.chain[0]!) > report.nowMs)) return undefined;
  await using admin = await Administrator.connect(invocation, folder);
  try {
    if (!(await admin.isAuthEnabled())) {
      const cause = 'authentication is disabled: every certificate of the CA can read and change everything';
      report.add(folder.path, error(cause, folder.command('cluster enable-auth')));
    }
    return await admin.memberUrls();
  } catch (failure) {
    if (!failedWith(failure, 'NoLeader', 'timed-out')) throw failure;
    const remedy = leaderRemedy(folder.command('cert renew NAME --add-host ADDRESS'));
    report.add(
      folder.path,
      error('members run, but the cluster does not answer: no majority reaches each other', remedy),
    );
    return undefined;
  }
}

async function checkMember(
  report: Report,
  folder: ClusterFolder,
  caller: Caller,
  { name, clientUrl, peerUrl }: MemberUrls,
  { stored, isStale }: { readonly stored: Chain | undefined; readonly isStale: boolean },
): Promise<void> {
  const { certFile, caFile } = folder.holder(name, 'member');
  const first = await probe(clientUrl, {
    identity: caller.identity,
    timeoutMs: caller.flags.number('command-timeout'),
  });
  const shown = 'chain' in first ? first.chain : [];
  const ofOther = await signOfOtherAuthority(folder, name, shown);
  // Every other remedy would take the folder to be right.
  if (ofOther !== undefined) return report.add(clientUrl, error(ofOther, OUTDATED_REMEDY));
  const { renew, ...ofAuthorities } = remediesOf(folder, name, 'member');
  const remedies: Remedies = {
    renew: (flags) => `${renew(flags)}, unless that was done; copy ${certFile} to the member`,
    ...ofAuthorities,
  };
  // Before the metrics are read: a handshake makes the peer port load files that were copied a moment ago.
  const ofPeers = await checkPeerUrl(report, peerUrl, caller, remedies);
  const { answer, metrics } = await checkAnswer(report, clientUrl, first, caller, remedies);
  const loaded = (metrics?.expiries ?? []).filter(({ kind }) => kind === 'ca');
  const ofLater = await signOfLaterFiles(folder, name, shown, loaded);
  if (ofLater !== undefined) return report.add(clientUrl, ofLater);
  const sign = metrics && findReplacement(metrics);
  if (sign?.kind === 'old-connections') report.addReplacement(clientUrl, { ...sign, cause: `it ${sign.cause}` });
  const known = [...(await folder.authorities()).values()].flat().map(keyIdOf);
  // For the folder's own CAs, the other checks name the exact step.
  if (sign?.kind === 'several-authorities' && loaded.some(({ key }) => !known.includes(key))) {
    const remedy = 'unless you have added a CA yourself, repeat this check with the latest copy of the folder';
    report.addReplacement(clientUrl, { cause: `it ${sign.cause}`, remedy });
  }
  // Copying its files would mend nothing.
  if (isStale) return;
  const presented = [...('chain' in answer ? answer.chain.slice(0, 1) : []), ...ofPeers.slice(0, 1)];
  if (stored !== undefined && presented.some(({ raw }) => !raw.equals(stored[0]!.raw))) {
    report.add(
      clientUrl,
      error(`${name} presents another certificate than ${certFile}`, 'copy that file to the member'),
    );
  }
  const copyCa = `copy ${caFile} to the member, and restart it if it is an etcd`;
  const isLoaded = (ca: Chain[number]): boolean =>
    loaded.some(({ key, untilMs }) => key === keyIdOf(ca) && untilMs === endOf(ca));
  if (loaded.length > 0 && !(await folder.trustedBy('member')).every(isLoaded)) {
    report.add(clientUrl, error(`${name} has another CA file than ${caFile}`, copyCa));
  } else if (await trustsRetired(folder, caller, clientUrl)) {
    report.add(clientUrl, error(`${name} still trusts the CA that was replaced`, copyCa));
  } else {
    const trusted = (await folder.trustedBy('member')).map(keyIdOf);
    const dropped = [...(await folder.authorities()).values()]
      .map(([ca]) => keyIdOf(ca!))
      .filter((key) => !trusted.includes(key));
    if (loaded.some(({ key }) => dropped.includes(key)))
      report.add(clientUrl, error(`${name} still trusts a CA that was given up`, copyCa));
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

function remediesOf(folder: ClusterFolder, name: string, kind: Holder['kind']): Remedies {
  const ifDeparted =
    kind === 'client' && name !== ADMIN
      ? `if its user was deleted, or it is no longer needed, move ${folder.at(name)} away. Otherwise: `
      : '';
  return {
    renew: (flags) => ifDeparted + folder.command(`cert renew ${name}${flags}`),
    renewAuthority: `${folder.command('cert renew ca')}, unless that was done; then ${folder.command('cert renew')}; copy the .crt files`,
    renewIntermediate: intermediateRenewal(folder),
  };
}
