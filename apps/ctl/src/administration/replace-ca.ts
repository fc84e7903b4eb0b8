/*
 * Each step checks, records itself in cluster.json, and then rewrites files. A step that is recorded already only rewrites
 * the files, and the next one refuses until that is complete. Old and new files work with each other within a step.
 */

import { X509Certificate } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { ChainVerifier, readCertificates, readPair } from '@kontiki/daemon/tls';
import type { Authority, Identity } from '../certificates/authority.js';
import { type Chain, firstPathOf, isIssuedBy, isSelfSigned, pemOf, titleOf } from '../certificates/chain.js';
import { probe } from '../certificates/probe.js';
import { renewedBrowserFiles } from '../cluster-folder/browser-files.js';
import { type ClusterFolder, trustedPart } from '../cluster-folder/cluster-folder.js';
import { readOwnCertificate, writeCaFiles } from '../cluster-folder/holder-files.js';
import { loginsWith } from '../cluster-folder/issued-logins.js';
import { holderLifetimeMs, recordLifetimes } from '../cluster-folder/lifetimes.js';
import { ADMIN, MEMBER_NAME } from '../cluster-folder/names.js';
import { replaceFile } from '../files/durable-files.js';
import type { FolderContext } from './folder-context.js';
import { OUTDATED_REMEDY, signOfOtherAuthority } from './outdated-folder.js';
import type { obstaclesToFinish, obstaclesToSwitch } from './replacement-checks.js';

/** Of the certificate with which the members are asked. Its key is never stored. */
const PROBE_VALID_MS = 2 * 86_400_000;
/**
 * Beside the new CA, until `switch` is complete: the new certificates by the names of their holders, and the browser
 * files in base64 by HOLDER/FILE.
 */
const PENDING_FILE = 'pending.json';

export interface AbortOptions {
  /** For a connection to a member. Asked once the tunnel is open. */
  dialTimeoutMs(): number;
}

export interface StartOptions extends AbortOptions {
  /** Whether the user brings the new CA. Otherwise one is created. */
  readonly isGiven: boolean;
  /** The key of the present CA; empty if it is in the folder, or lost. */
  readonly keyFile: string;
  nextAuthority(): Promise<Authority>;
  /** Must throw: the given CA is not the one of the replacement that is under way. */
  refuseGiven(reason: string): void;
  warn(message: string): void;
}

export interface SwitchOptions {
  /** Whether the user has named the key file of the new CA. */
  readonly hasKeyFile: boolean;
  readonly areClientsUpdated: boolean;
  /** Asks the members, with a certificate of the new CA. */
  findObstacles(identity: Identity): ReturnType<typeof obstaclesToSwitch>;
}

export interface FinishOptions {
  readonly areClientsUpdated: boolean;
  /** Asks the members who still depends on another CA than this one. */
  findObstacles(authority: Chain[number]): ReturnType<typeof obstaclesToFinish>;
}

export async function startReplacement(context: FolderContext, options: StartOptions): Promise<void> {
  const { folder } = context;
  const { signer, trusted } = folder.state;
  await checkUpToDate(context, options);
  if (trusted.length === 1) {
    // Otherwise the replacement before would never be completed.
    await checkCaFiles(folder, folder.state.retired === undefined ? 'cert renew' : 'cert replace-ca finish');
    const next = await createSuccessor(context, options);
    const isLongLived = folder.state.longLived?.includes(signer) && !options.isGiven;
    await folder.update({ trusted: [signer, next], ...(isLongLived && { longLived: [signer, next] }) });
  } else if (signer === trusted[1]) {
    throw new Error(`a replacement is at its last step: ${folder.command('cert replace-ca finish')}`);
  } else if (options.isGiven) {
    const [next] = await folder.authorityChain(trusted[1]!);
    const isSame = (await options.nextAuthority()).certificate.publicKey.equals(next!.publicKey);
    if (!isSame)
      options.refuseGiven(
        `the replacement by ${titleOf(next!)} is under way. To give it up: ${folder.command('cert replace-ca abort')}`,
      );
  }
  await writeCaFiles(folder);
}

export async function switchToNewCa(context: FolderContext, options: SwitchOptions): Promise<void> {
  const { folder } = context;
  const [, next] = stepsOf(folder);
  const isRecorded = folder.state.signer === next;
  const pending = folder.at('ca', next, PENDING_FILE);
  const hasKey = options.hasKeyFile || existsSync(folder.at('ca', next, 'ca.key'));
  if (isRecorded && !hasKey && existsSync(pending)) await writePending(folder, pending);
  else await signAll(context, options, pending);
  await rm(pending, { force: true });
}

async function signAll(context: FolderContext, options: SwitchOptions, pending: string): Promise<void> {
  const { folder } = context;
  const [old, next] = stepsOf(folder);
  const authority = await context.openAuthority({ number: next });
  const [oldChain, holders] = [await folder.authorityChain(old), await folder.holders()];
  const renewed = new Map<string, Chain>();
  const forBrowsers = new Map<string, Buffer>();
  const lifetimes = new Map<string, number>();
  for (const holder of holders) {
    const certificate = await readOwnCertificate(folder, holder, [...oldChain, authority.certificate]);
    if (isIssuedBy(certificate, authority.certificate)) continue;
    const validMs = context.lifetimeMs(holderLifetimeMs(folder, holder.name, next));
    lifetimes.set(holder.name, validMs);
    renewed.set(holder.certFile, await authority.renew(certificate, validMs));
    const files = await renewedBrowserFiles(folder, holder.name, { authority, validMs });
    for (const [file, content] of Object.entries(files))
      forBrowsers.set(`${holder.name}/${file}`, Buffer.from(content));
  }
  if (folder.state.signer !== next) {
    await checkCaFiles(folder, 'cert replace-ca start');
    const identity = await authority.issue({ CN: MEMBER_NAME }, { hosts: [], usages: ['client'] }, PROBE_VALID_MS);
    await using _tunnel = await context.openTunnel();
    const obstacles = [...(await options.findObstacles(identity))];
    const servers = holders.flatMap(({ kind, certFile }) => (kind === 'member' ? [renewed.get(certFile) ?? []] : []));
    if (
      !options.areClientsUpdated &&
      !servers.every((chain) => isServerFor(firstPathOf(chain, oldChain.slice(-1)), oldChain))
    ) {
      obstacles.push(
        'clients with the old CA file would reject the members, because the old CA could not sign the new one, or ' +
          'because OpenSSL follows an intermediate CA only to its own root: ' +
          'restart every client with its new ca.crt, and add --clients-updated',
      );
    }
    refuse(obstacles);
    // With it, `cert check` finds members that still trust the old CA.
    const own = await readCertificates(folder.holder(ADMIN, 'client').certFile);
    await replaceFile(folder.at('ca', old, 'admin.crt'), pemOf(own));
    const texts = holders.flatMap(({ name, certFile }) =>
      renewed.has(certFile) ? [[name, pemOf(renewed.get(certFile)!)]] : [],
    );
    for (const [path, content] of forBrowsers) texts.push([path, content.toString('base64')]);
    await replaceFile(pending, JSON.stringify(Object.fromEntries(texts)));
    await folder.update({ signer: next, logins: await loginsWith(folder, next) });
  }
  await recordLifetimes(folder, authority, lifetimes);
  // A holder with a new certificate counts as complete, so its browser files come first.
  for (const [path, content] of forBrowsers) await replaceFile(folder.at(path), content);
  for (const [file, chain] of renewed) await replaceFile(file, pemOf(chain));
}

/** Completes an interrupted switch without the key of the new CA. */
async function writePending(folder: ClusterFolder, pending: string): Promise<void> {
  const texts = new Map(Object.entries(JSON.parse(await readFile(pending, 'utf8')) as Record<string, string>));
  const [authority] = await folder.authorityChain(folder.state.signer);
  const files = new Map<string, string | Uint8Array>();
  for (const { name, certFile } of await folder.holders()) {
    const [[leaf], text] = [await readCertificates(certFile), texts.get(name)];
    if (isIssuedBy(leaf!, authority!)) continue;
    for (const [path, content] of texts) {
      if (path.startsWith(`${name}/`)) files.set(folder.at(path), Buffer.from(content, 'base64'));
    }
    if (text !== undefined && new X509Certificate(text).publicKey.equals(leaf!.publicKey)) files.set(certFile, text);
    else refuse([`${certFile} needs the key of the new CA: name it with --ca-key, or move ${folder.at(name)} away`]);
  }
  for (const [file, text] of files) await replaceFile(file, text);
}

export async function finishReplacement(context: FolderContext, options: FinishOptions): Promise<void> {
  const { folder } = context;
  const { signer, trusted, retired } = folder.state;
  if (trusted.length > 1 || retired === undefined) {
    const [old, next] = stepsOf(folder);
    const [authority] = await folder.authorityChain(next);
    const holders = await folder.holders();
    const leaves = await Promise.all(holders.map(async ({ certFile }) => (await readCertificates(certFile))[0]!));
    if (signer !== next || !leaves.every((leaf) => isIssuedBy(leaf, authority!))) {
      refuse([`the step before is not complete: ${folder.command('cert replace-ca switch')}`]);
    }
    await using _tunnel = await context.openTunnel();
    const { obstacles, blind } = await options.findObstacles(authority!);
    const clients = holders.flatMap(({ kind, name }) => (kind === 'client' ? [name] : [])).join(', ');
    const unseen = blind.length > 0 ? `the clients of ${blind.join(', ')}` : 'clients that are not connected';
    const question = `nobody can tell which certificates ${unseen} have: add --clients-updated when all have their new .crt files (${clients}, and any that were issued elsewhere)`;
    refuse([...obstacles, ...(options.areClientsUpdated ? [] : [question])]);
    await folder.update({ trusted: [next], retired: old });
  }
  await writeCaFiles(folder);
}

/** The files come first, so that the replacement is under way for as long as one of them has the new CA. */
export async function abortReplacement(context: FolderContext, options: AbortOptions): Promise<void> {
  const { folder } = context;
  const [old, next] = stepsOf(folder);
  if (folder.state.signer === next) {
    const remedy = `run \`${folder.command('cert replace-ca finish')}\`, which needs no key, and then replace that CA`;
    refuse([`members and clients may have certificates of the new CA already: ${remedy}`]);
  }
  await checkUpToDate(context, options);
  const chain = await folder.authorityChain(old);
  for (const { kind, caFile } of await folder.holders()) await replaceFile(caFile, pemOf(trustedPart(chain, kind)));
  // With this link, which no member has sent yet, certificates of the new CA would be valid under the old one.
  for (const name of ['cross-signed.crt', PENDING_FILE]) await rm(folder.at('ca', next, name), { force: true });
  const longLived = folder.state.longLived?.filter((number) => number !== next);
  await folder.update({ trusted: [old], ...(longLived && { longLived }) });
}

/** Members that do not answer are no obstacle. */
async function checkUpToDate(context: FolderContext, options: AbortOptions): Promise<void> {
  const { folder } = context;
  await using _tunnel = await context.openTunnel();
  const { certFile, keyFile } = folder.holder(ADMIN, 'client');
  const identity = await readPair({ certFile, keyFile }, true).catch(() => undefined);
  const signs = folder.state.members.map(async ({ name, clientUrl }) => {
    const answer = await probe(clientUrl, { identity, timeoutMs: options.dialTimeoutMs() });
    return signOfOtherAuthority(folder, name, 'chain' in answer ? answer.chain : []);
  });
  const sign = (await Promise.all(signs)).find((each) => each !== undefined);
  if (sign !== undefined) refuse([`${sign}: ${OUTDATED_REMEDY}`]);
}

/** A CA that is above one that has signed here, also by a link of a replacement, would leave its certificates valid. */
async function checkUnrelated(folder: ClusterFolder, next: Chain[number]): Promise<void> {
  for (const number of await folder.authorityNumbers()) {
    if (number !== folder.state.signer && !existsSync(folder.at('ca', number, 'admin.crt'))) continue;
    // It may have been deleted. One that is there but cannot be read leaves the question open.
    if (!existsSync(folder.at('ca', number, 'ca.crt'))) continue;
    const chain = await folder.authorityChain(number);
    const links = [...chain, ...(await folder.crossSigned(number))];
    if (!links.some((each) => isIssuedBy(each, next) || each.publicKey.equals(next.publicKey))) continue;
    const cause = `the certificates of ${titleOf(chain[0]!)} would be valid under ${titleOf(next)}`;
    refuse([`${cause}: use a new intermediate CA, or leave out --ca-cert for a new CA`]);
  }
}

/** @returns its number. The folder of an interrupted attempt stays unused, since a key is never overwritten */
async function createSuccessor(context: FolderContext, options: StartOptions): Promise<number> {
  const { folder } = context;
  const { signer } = folder.state;
  const next = await options.nextAuthority();
  const [old] = await folder.authorityChain(signer);
  if (next.certificate.publicKey.equals(old!.publicKey)) {
    const remedy = folder.command('cert renew ca --ca-cert FILE');
    throw new Error(`--ca-cert has the key of the present CA. If it was renewed: ${remedy}`);
  }
  await checkUnrelated(folder, next.certificate);
  // Now, and not when the members trust it already.
  for (const holder of await folder.holders()) {
    await next.renew(await readOwnCertificate(folder, holder, [old!]), PROBE_VALID_MS);
  }
  const { keyFile } = options;
  const isLost = keyFile === '' && !existsSync(folder.at('ca', signer, 'ca.key'));
  const present = isLost ? undefined : await context.openAuthority({ keyFile });
  const crossSigned = present === undefined ? [] : await crossSign(folder, present, next);
  const encrypted = isEncrypted(next.keyText) ? undefined : present?.encryptKeyOf(next);
  const number = Math.max(...(await readdir(folder.at('ca'))).map((name) => Number(name) || 0)) + 1;
  await folder.createFolder(join('ca', String(number)), {
    'ca.crt': pemOf(next.chain),
    'ca.key': encrypted ?? next.keyText,
    ...(crossSigned.length > 0 && { 'cross-signed.crt': pemOf(crossSigned) }),
  });
  const file = folder.at('ca', number, 'ca.key');
  const oldKey = await readFile(folder.at('ca', signer, 'ca.key'), 'utf8').catch(() => '');
  if (encrypted !== undefined) {
    context.say(`${file} is encrypted with the passphrase of the old key.`);
  } else if (isEncrypted(oldKey) && !isEncrypted(next.keyText)) {
    options.warn(`unlike the old key, ${file} is not encrypted: \`openssl pkey -aes256\` does that`);
  }
  return number;
}

function isEncrypted(keyText: string): boolean {
  return /^(?:-----BEGIN |Proc-Type: 4,)ENCRYPTED/m.test(keyText);
}

/** The links from the new CA to all earlier ones. Empty if the old CA may not sign a CA. */
async function crossSign(folder: ClusterFolder, old: Authority, next: Authority): Promise<Chain> {
  const { signer } = folder.state;
  const links = [
    await old.crossSign(next.certificate),
    ...old.chain.filter((each) => !isSelfSigned(each)),
    ...(await folder.crossSigned(signer)),
  ];
  const [member] = (await folder.holders()).filter(({ kind }) => kind === 'member');
  if (member === undefined) return links;
  const sample = await next.renew((await readCertificates(member.certFile))[0]!, PROBE_VALID_MS);
  return isServerFor([...sample, ...links], old.chain) ? links : [];
}

/** Whether a client accepts a server with this chain, if it trusts only the last of these CAs. */
function isServerFor(chain: Chain, authorities: Chain): boolean {
  const verifier = new ChainVerifier(Buffer.from(pemOf(authorities.slice(-1))));
  return verifier.verify(chain, { purpose: 'server', nowMs: Date.now(), isResumed: false }).kind === 'trusted';
}

/** The numbers of the old and the new CA. */
function stepsOf(folder: ClusterFolder): readonly [number, number] {
  const [old, next] = folder.state.trusted;
  if (next === undefined) refuse([`no replacement is under way: ${folder.command('cert replace-ca start')}`]);
  return [old!, next!];
}

/** @param step  the command that writes these files */
async function checkCaFiles(folder: ClusterFolder, step: string): Promise<void> {
  for (const { kind, caFile } of await folder.holders()) {
    const isCurrent = pemOf(await readCertificates(caFile).catch(() => [])) === pemOf(await folder.trustedBy(kind));
    if (!isCurrent)
      refuse([`${caFile} is not up to date: remove CAs that were added by hand, and run \`${folder.command(step)}\``]);
  }
}

function refuse(obstacles: readonly string[]): void {
  if (obstacles.length > 0)
    throw new Error(`nothing was changed, because\n${obstacles.map((each) => `- ${each}`).join('\n')}`);
}
