import { existsSync } from 'node:fs';
import { readCertificates, readPemFile } from '@kontiki/daemon/tls';
import { AUTHORITY_VALID_MS, type Authority } from '../../certificates/authority.js';
import { type Chain, endOf, isIssuedBy, pemOf, timeText, titleOf } from '../../certificates/chain.js';
import type { ClusterFolder } from '../../certificates/cluster-folder.js';
import { replaceFile } from '../../certificates/durable-files.js';
import { parseHost } from '../../certificates/member-address.js';
import type { Scope } from '../../certificates/signing.js';
import type { Invocation, Run } from '../../command-line/command.js';
import { badArguments } from '../../exit.js';
import { openFolder } from './administrator.js';
import { CONNECTION_FLAGS, lifetimeOf, refuseFlags, usagesOf } from './flag-values.js';
import { folderAuthority, givenAuthority } from './open-authority.js';

const ADDING = ['add-host', 'add-usage'];

/** Each file is valid with the old and the new version of every other, so it does not matter where a kill falls. */
export const renew: Run = async (invocation) => {
  const { args, flags } = invocation;
  const added = { hosts: flags.list('add-host').map(parseHost), usages: usagesOf(flags, 'add-usage') };
  if (args.length === 0) refuseFlags(flags, ADDING, 'name the certificate that gets it');
  if (flags.isSet('ca-cert')) return renewFiles(invocation, added);
  if (args.some((name) => /[/\\]|\.(?:crt|pem)$/.test(name))) {
    throw badArguments('a file needs --ca-cert and --ca-key; in the folder of a cluster, give a name such as m1');
  }
  const folder = await openFolder(invocation);
  if (!args.includes('ca')) return renewHolders(invocation, folder, added);
  if (args.length > 1) throw badArguments('renew the CA by itself, and then the others');
  refuseFlags(flags, ADDING, 'a CA has no hosts and usages');
  return renewAuthority(invocation, folder);
};

async function renewHolders(invocation: Invocation, folder: ClusterFolder, added: Scope): Promise<void> {
  const { args, flags, host } = invocation;
  const all = await folder.holders();
  const unknown = args.find((name) => !all.some((holder) => holder.name === name));
  if (unknown !== undefined)
    throw new Error(`${folder.path} has no ${unknown}, only ${all.map(({ name }) => name).join(', ')}`);
  const authority = await folderAuthority(invocation, folder);
  const issuers = (await Promise.all(folder.state.trusted.map((each) => folder.authorityChain(each)))).flat();
  const renewed = new Map<string, Chain>();
  for (const { name, certFile } of all.filter((holder) => args.length === 0 || args.includes(holder.name))) {
    const old = await readOwnCertificate(folder, name, certFile, issuers);
    renewed.set(certFile, await authority.renew(old, lifetimeOf(flags), added));
  }
  await write(invocation, renewed);
  host.stdout.write(`Copy each file to its member or client. Members need no restart.
Then: ${folder.command('cert check')}\n`);
}

/** @throws Error for a certificate that the folder's CAs have not issued: signing it would give a stranger a login */
export async function readOwnCertificate(
  folder: ClusterFolder,
  name: string,
  certFile: string,
  issuers: Chain,
): Promise<Chain[number]> {
  const [certificate] = await readCertificates(certFile);
  if (issuers.some((issuer) => isIssuedBy(certificate!, issuer))) return certificate!;
  throw new Error(`${certFile} is not of this cluster's CA: move ${folder.at(name)} away`);
}

async function renewAuthority(invocation: Invocation, folder: ClusterFolder): Promise<void> {
  const { signer, trusted } = folder.state;
  const renewed = new Map<string, Chain>();
  for (const number of trusted) {
    if (number !== signer && !existsSync(folder.at('ca', number, 'ca.key'))) continue;
    const authority = await folderAuthority(invocation, folder, { number, ...(number !== signer && { keyFile: '' }) });
    const certificate = await authority.renewOwn(lifetimeOf(invocation.flags, AUTHORITY_VALID_MS));
    renewed.set(folder.at('ca', number, 'ca.crt'), [certificate]);
  }
  await write(invocation, renewed);
  await writeCaFiles(folder);
  invocation.host.stdout.write(`Each member and client has a new ca.crt. Next: ${folder.command('cert renew')}
Then copy the .crt files. Restart clients and members of etcd, which read a CA file only at their start.\n`);
}

/** Brings the CA file of every member and client in line with cluster.json. */
export async function writeCaFiles(folder: ClusterFolder): Promise<void> {
  for (const { kind, caFile } of await folder.holders()) await replaceFile(caFile, pemOf(await folder.trustedBy(kind)));
}

async function renewFiles(invocation: Invocation, added: Scope): Promise<void> {
  const { args, flags } = invocation;
  refuseFlags(flags, ['dir', ...CONNECTION_FLAGS], 'with --ca-cert, only the named files are renewed');
  if (args.length === 0) throw badArguments('name the certificate files to renew');
  const authority = await givenAuthority(invocation);
  const renewed = new Map<string, Chain>();
  for (const file of args) renewed.set(file, await renewedFile(invocation, authority, file, added));
  await write(invocation, renewed);
}

async function renewedFile({ flags }: Invocation, authority: Authority, file: string, added: Scope): Promise<Chain> {
  const all = await readCertificates(file);
  if ((await readPemFile(file)).blocks.some(({ label }) => label !== 'CERTIFICATE')) {
    throw new Error(
      `${file} holds more than certificates, and a key is never rewritten: give the key a file of its own`,
    );
  }
  const [old, ...issuers] = all as [Chain[number], ...Chain];
  const isAuthority = (each: Chain[number]): boolean => each.publicKey.equals(authority.certificate.publicKey);
  if (old.ca && all.some(isAuthority)) {
    refuseFlags(flags, ADDING, `${file} is a CA`);
    const own = await authority.renewOwn(lifetimeOf(flags, AUTHORITY_VALID_MS));
    return all.map((each) => (isAuthority(each) ? own : each));
  }
  if (!isIssuedBy(old, authority.certificate)) {
    const issuer = JSON.stringify(old.issuer.replaceAll('\n', ', '));
    throw new Error(
      `${file} is not signed by ${titleOf(authority.certificate)}: name the CA that has issued it, ${issuer}`,
    );
  }
  const chain = await authority.renew(old, lifetimeOf(flags), added);
  const isMissing = (each: Chain[number]): boolean => !chain.some(({ publicKey }) => publicKey.equals(each.publicKey));
  return [...chain, ...issuers.filter((each) => isMissing(each) && endOf(each) > Date.now())];
}

async function write({ host }: Invocation, renewed: ReadonlyMap<string, Chain>): Promise<void> {
  for (const [file, chain] of renewed) {
    await replaceFile(file, pemOf(chain));
    host.stdout.write(`${file} is valid until ${timeText(endOf(chain[0]!))}\n`);
  }
}
