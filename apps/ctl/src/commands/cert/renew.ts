import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { readCertificates, readPemFile } from '@kontiki/daemon/tls';
import { openFolder } from '../../administration/administrator.js';
import { keyBeside } from '../../administration/cert-check/check-files.js';
import { CONNECTION_FLAGS, lifetimeOf, refuseFlags, usagesOf } from '../../administration/flag-values.js';
import { folderAuthority, givenAuthority, renewedAuthority } from '../../administration/open-authority.js';
import { AUTHORITY_VALID_MS, type Authority } from '../../certificates/authority.js';
import {
  type Chain,
  endOf,
  includes,
  isIssuedBy,
  isSelfSigned,
  pemOf,
  timeText,
  titleOf,
} from '../../certificates/chain.js';
import type { Scope } from '../../certificates/signing.js';
import { renewedBrowserFiles } from '../../cluster-folder/browser-files.js';
import type { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import {
  checkOwnKey,
  isCaFileOutdated,
  readOwnCertificate,
  revocationRemedy,
  writeCaFiles,
} from '../../cluster-folder/holder-files.js';
import { absenceRemedy, absentClients } from '../../cluster-folder/issued-logins.js';
import { holderLifetimeMs, recordLifetimes } from '../../cluster-folder/lifetimes.js';
import type { Invocation, Run } from '../../command-line/command.js';
import { replaceFile } from '../../files/durable-files.js';
import { parseHost } from '../../formats/member-address.js';
import { badArguments } from '../../process/exit.js';

const ADDING = ['add-host', 'add-usage'];
const SAMPLE_VALID_MS = 2000;
const RESTART = 'Restart clients and members of etcd, which read a CA file only at their start.';

/** Except for a new key, each file is valid with the old and the new version of every other, so a kill does no harm. */
export const renew: Run = async (invocation) => {
  const { args, flags } = invocation;
  const added = { hosts: flags.list('add-host').map(parseHost), usages: usagesOf(flags, 'add-usage') };
  if (args.length === 0) refuseFlags(flags, ADDING, 'name the certificate that gets it');
  if (args.includes('ca')) refuseFlags(flags, ['new-key'], 'a CA gets a new key with `cert replace-ca`');
  if (flags.isSet('ca-cert')) refuseFlags(flags, ['new-key'], 'without a cluster folder, use `cert issue`');
  if (flags.isSet('ca-cert') && !args.includes('ca')) return renewFiles(invocation, added);
  if (args.some((name) => /[/\\]|\.(?:crt|pem)$/.test(name))) {
    throw badArguments('a file needs --ca-cert and --ca-key; in the folder of a cluster, give a name such as m1');
  }
  await using folder = await openFolder(invocation);
  if (!args.includes('ca')) return await renewHolders(invocation, folder, added);
  if (args.length > 1) throw badArguments('renew the CA by itself, and then the others');
  refuseFlags(flags, ADDING, 'a CA has no hosts and usages');
  return await renewAuthority(invocation, folder);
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
  const caFiles = new Map<string, Chain>();
  const keys = new Map<string, string>();
  const forBrowsers = new Map<string, string | Uint8Array>();
  const lifetimes = new Map<string, number>();
  const replacesKey = flags.isOn('new-key');
  for (const holder of all.filter(({ name }) => args.length === 0 || args.includes(name))) {
    const old = await readOwnCertificate(folder, holder, issuers, { addedHosts: added.hosts, replacesKey });
    const validMs = lifetimeOf(flags, holderLifetimeMs(folder, holder.name));
    lifetimes.set(holder.name, validMs);
    if (replacesKey) {
      const { chain, key } = await authority.renewWithNewKey(old, validMs, added);
      renewed.set(holder.certFile, chain);
      keys.set(holder.keyFile, key);
    } else renewed.set(holder.certFile, await authority.renew(old, validMs, added));
    if (await isCaFileOutdated(folder, holder)) caFiles.set(holder.caFile, await folder.trustedBy(holder.kind));
    const files = await renewedBrowserFiles(folder, holder.name, { authority, validMs });
    for (const [file, content] of Object.entries(files)) forBrowsers.set(folder.at(holder.name, file), content);
  }
  await recordLifetimes(folder, authority, lifetimes);
  // These come first, so that a browser certificate is never older than the client.crt that `cert check` examines.
  for (const [file, content] of forBrowsers) {
    await replaceFile(file, content);
    host.stdout.write(`${file} is new: import the browser certificate again\n`);
  }
  // After a kill, a key does not match its certificate. No command signs such a certificate again, except this one.
  for (const [file, key] of keys) {
    await replaceFile(file, key);
    host.stdout.write(`${file} is a new key\n`);
  }
  await write(invocation, new Map([...caFiles, ...renewed]));
  for (const { name } of args.length === 0 ? await absentClients(folder) : []) {
    host.stdout.write(
      `Warning: ${name} is not in the folder, and was not renewed. Unless it has left or its key has leaked, ${absenceRemedy(folder, name)}\n`,
    );
  }
  host.stdout.write(`Copy each file to its member or client. ${caFiles.size > 0 ? RESTART : 'Members need no restart.'}
Then: ${folder.command('cert check')}\n`);
  if (replacesKey) host.stdout.write(`Old keys stay valid. To revoke them, ${revocationRemedy(folder)}\n`);
}

async function renewAuthority(invocation: Invocation, folder: ClusterFolder): Promise<void> {
  const { signer, trusted } = folder.state;
  const renewed = new Map<string, Chain>();
  if (invocation.flags.isSet('ca-cert')) {
    refuseFlags(invocation.flags, ['valid-for'], 'the CA of --ca-cert is taken as it is');
    const { number, authority } = await renewedAuthority(invocation, folder);
    // Throws if its certificates would not work.
    for (const { certFile } of await folder.holders())
      await authority.renew((await readCertificates(certFile))[0]!, SAMPLE_VALID_MS);
    renewed.set(folder.at('ca', number, 'ca.crt'), authority.chain);
  } else {
    for (const number of trusted) {
      const isRenewable =
        existsSync(folder.at('ca', number, 'ca.key')) && isSelfSigned((await folder.authorityChain(number))[0]!);
      if (number !== signer && !isRenewable) continue;
      const authority = await folderAuthority(invocation, folder, {
        number,
        ...(number !== signer && { keyFile: '' }),
      });
      const { chain } = await authority.renewOwn(lifetimeOf(invocation.flags, AUTHORITY_VALID_MS));
      renewed.set(folder.at('ca', number, 'ca.crt'), chain);
    }
  }
  await write(invocation, renewed);
  await writeCaFiles(folder);
  invocation.host.stdout.write(`Each member and client has a new ca.crt. Next: ${folder.command('cert renew')}
Then copy the .crt files. ${RESTART}\n`);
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

async function renewedFile({ flags }: Invocation, given: Authority, file: string, added: Scope): Promise<Chain> {
  const all = await readCertificates(file);
  if ((await readPemFile(file)).blocks.some(({ label }) => label !== 'CERTIFICATE')) {
    throw new Error(
      `${file} holds more than certificates, and a key is never rewritten: give the key a file of its own`,
    );
  }
  const [old, ...issuers] = all as [Chain[number], ...Chain];
  const isAuthority = (each: Chain[number]): boolean => each.publicKey.equals(given.certificate.publicKey);
  const isIssued = (each: Chain[number]): boolean => !isAuthority(each) && isIssuedBy(each, given.certificate);
  const isCaFile = (old.ca || isAuthority(old)) && all.some(isAuthority);
  if (!isIssued(old) && all.some(isIssued) && isCaFile) {
    const title = titleOf(all.find(isIssued)!);
    throw new Error(
      `it is unclear which certificate of ${file} is meant: put ${title} first, or give the CA a file of its own`,
    );
  }
  if (!isIssued(old) && !isCaFile) {
    const issuer = JSON.stringify(old.issuer.replaceAll('\n', ', '));
    throw new Error(
      `${file} is not signed by ${titleOf(given.certificate)}: name the CA that has issued it, ${issuer}`,
    );
  }
  const validMs = old.ca || isCaFile ? lifetimeOf(flags, AUTHORITY_VALID_MS) : lifetimeOf(flags);
  if (!isIssued(old)) {
    refuseFlags(flags, ADDING, `${file} is a CA`);
    const { certificate } = await given.renewOwn(validMs);
    return all.map((each) => (isAuthority(each) ? certificate : each));
  }
  const keyFile = keyBeside(file);
  if (keyFile !== undefined && !old.ca) await checkOwnKey(old, { certFile: file, keyFile }, true);
  // The CA's own file may have an intermediate CA before the root: then both are meant.
  const isOwnFile = isCaFile && isSelfSigned(given.certificate) && resolve(file) === resolve(flags.text('ca-cert'));
  const authority = isOwnFile ? await given.renewOwn(validMs) : given;
  const chain = await authority.renew(old, validMs, added);
  const isMissing = (each: Chain[number]): boolean => !chain.some(({ publicKey }) => publicKey.equals(each.publicKey));
  const latest = issuers.map((each) => (isAuthority(each) && isSelfSigned(each) ? authority.certificate : each));
  return [...chain, ...latest.filter((each) => isMissing(each) && endOf(each) > Date.now())];
}

async function write({ host }: Invocation, renewed: ReadonlyMap<string, Chain>): Promise<void> {
  for (const [file, chain] of renewed) {
    const before = await readCertificates(file).catch(() => []);
    await replaceFile(file, pemOf(chain));
    const changed = chain.find((each) => !includes(before, each)) ?? chain[0]!;
    host.stdout.write(`${file} is valid until ${timeText(endOf(changed))}\n`);
  }
}
