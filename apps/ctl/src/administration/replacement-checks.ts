/*
 * What the steps of `cert replace-ca` ask the running members. A member that does not answer is an obstacle.
 */
import { readFile } from 'node:fs/promises';
import { keyIdOf } from '@kontiki/daemon/tls';
import { shellWord } from '@kontiki/diagnosis/shell';
import type { Identity } from '../certificates/authority.js';
import { type Chain, isIssuedBy } from '../certificates/chain.js';
import { type Probe, probe } from '../certificates/probe.js';
import type { ClusterFolder } from '../cluster-folder/cluster-folder.js';
import { ADMIN } from '../cluster-folder/names.js';
import type { Invocation } from '../command-line/command.js';
import { readMemberMetrics } from '../session/member-metrics.js';
import { Administrator } from './administrator.js';

interface Member {
  readonly name: string;
  /** Of its client URLs, and then of the peer URLs that could be reached. */
  readonly probes: readonly (Probe & { readonly url: string })[];
}

/** Why not every member admits the certificate, which is of the new CA. */
export async function obstaclesToSwitch(
  invocation: Invocation,
  folder: ClusterFolder,
  identity: Identity,
): Promise<readonly string[]> {
  await using admin = await Administrator.connect(invocation, folder);
  const { members, obstacles } = await probeMembers(invocation, folder, admin, identity);
  const distrusting = members.filter(({ probes }) => probes.some(({ kind }) => kind === 'rejected'));
  return [
    ...obstacles,
    ...distrusting.map(
      ({ name }) =>
        `${name} rejects the new CA: copy ${folder.at(name, 'ca.crt')} to it, and restart it if it is an etcd. ` +
        'If that was done, look at its clock.',
    ),
  ];
}

/** Who still has a certificate that is not of the new CA, and which members cannot tell that of their clients. */
export async function obstaclesToFinish(
  invocation: Invocation,
  folder: ClusterFolder,
  authority: Chain[number],
): Promise<{ readonly obstacles: readonly string[]; readonly blind: readonly string[] }> {
  const { flags } = invocation;
  await using admin = await Administrator.connect(invocation, folder);
  const { certFile, keyFile } = folder.holder(ADMIN, 'client');
  const identity = { cert: await readFile(certFile, 'utf8'), key: await readFile(keyFile, 'utf8') };
  const { members, obstacles } = await probeMembers(invocation, folder, admin, identity);
  const blind: string[] = [];
  for (const { name, probes } of members) {
    const leaves = probes.flatMap((each) => ('chain' in each ? each.chain.slice(0, 1) : []));
    if (leaves.some((leaf) => !isIssuedBy(leaf, authority))) {
      obstacles.push(`${name} still presents its old certificate: copy ${folder.at(name, 'member.crt')} to it`);
    }
    if (probes[0]?.kind === 'rejected')
      obstacles.push(`${name} rejects the new CA: copy ${folder.at(name, 'ca.crt')} to it`);
    if (probes[0]?.kind !== 'accepted') continue;
    if (!probes[0].hasHttp) {
      blind.push(name);
      continue;
    }
    const { expiries, clients, hasInvalidFiles } = await readMemberMetrics(
      probes[0].url,
      admin.settings.tls,
      flags.number('command-timeout'),
    ).catch((cause: Error) => {
      throw new Error(`nothing was changed, because ${name} has not told its clients: ${cause.message}`, { cause });
    });
    if (expiries.length === 0) blind.push(name);
    if (hasInvalidFiles) obstacles.push(`${name} has invalid files on disk: copy those of ${folder.at(name)} to it`);
    for (const client of clients) {
      if (client.ca === keyIdOf(authority) || flags.list('lock-out').includes(client.name)) continue;
      obstacles.push(
        `the client ${JSON.stringify(client.name)} is connected to ${name} with a certificate of the old CA: ` +
          `give it its new .crt files, and restart it. If its key has leaked, add --lock-out ${listItem(client.name)}`,
      );
    }
  }
  return { obstacles, blind };
}

/**
 * A firewall may keep the administrator from a peer port. The configuration has the same files for both ports, so the
 * client port then stands for it.
 */
async function probeMembers(
  { flags }: Invocation,
  folder: ClusterFolder,
  admin: Administrator,
  identity: Identity,
): Promise<{ readonly members: readonly Member[]; readonly obstacles: string[] }> {
  const holders = await folder.holders();
  const obstacles: string[] = [];
  const ask = async (url: string, timeout: string) => ({
    url,
    ...(await probe(url, { identity, timeoutMs: flags.number(timeout) })),
  });
  const members: Member[] = [];
  const asked = (await admin.members()).map(async ({ name, clientURLs, peerURLs }) => {
    const [clients, peers] = await Promise.all([
      Promise.all(clientURLs.filter(isHttps).map((url) => ask(url, 'command-timeout'))),
      Promise.all(peerURLs.filter(isHttps).map((url) => ask(url, 'dial-timeout'))),
    ]);
    return { name, peerURLs, clients, peers };
  });
  for (const { name, peerURLs, clients, peers } of await Promise.all(asked)) {
    const mute = clients.find(({ kind }) => kind === 'unreachable' || kind === 'silent');
    if (clients.length === 0) {
      obstacles.push(`the member at ${peerURLs.join()} has no client URL with TLS: start it, or remove it`);
    } else if (!holders.some((holder) => holder.kind === 'member' && holder.name === name)) {
      obstacles.push(`${name} has no folder in ${folder.path}: put its member.crt into ${folder.at(name)}`);
    } else if (mute !== undefined) {
      const reason = mute.kind === 'unreachable' ? mute.reason : 'no answer in time';
      obstacles.push(`${name} cannot be asked at ${mute.url} (${reason}): start it, or remove it`);
    } else {
      const probes = [...clients, ...peers.filter(({ kind }) => kind !== 'unreachable')];
      members.push({ name, probes });
    }
  }
  return { members: members.sort((a, b) => a.name.localeCompare(b.name)), obstacles };
}

/** A name as the value of a list flag, for a shell. That of a `--no-login` certificate is empty. */
function listItem(name: string): string {
  return shellWord(/^[^",]+$/.test(name) ? name : `"${name.replaceAll('"', '""')}"`);
}

function isHttps(url: string): boolean {
  return url.startsWith('https://');
}
