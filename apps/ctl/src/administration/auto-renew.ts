/*
 * One unattended round of renewals. Keys do not change, so old and new files work with each other. What is left to do
 * follows from the files and from what the members serve, so the next run completes one that was killed.
 */

import { existsSync } from 'node:fs';
import { commonNameOf, readCertificates } from '@kontiki/daemon/tls';
import type { Authority } from '../certificates/authority.js';
import { type Chain, endOf, isSelfSigned, pemOf, timeText, titleOf } from '../certificates/chain.js';
import type { ProbeOptions } from '../certificates/probe.js';
import { isDue } from '../certificates/renewal-time.js';
import { renewedBrowserFiles } from '../cluster-folder/browser-files.js';
import type { ClusterFolder, Holder } from '../cluster-folder/cluster-folder.js';
import { intermediateRenewal, isCaFileOutdated, readOwnCertificate } from '../cluster-folder/holder-files.js';
import { absenceRemedy, absentClients } from '../cluster-folder/issued-logins.js';
import { recordLifetimes, requestedLifetimeMs } from '../cluster-folder/lifetimes.js';
import { ADMIN } from '../cluster-folder/names.js';
import { replaceFile } from '../files/durable-files.js';
import { hostOf, type MemberUrls } from '../formats/member-address.js';
import { isDelivered, lastDelivery } from './delivery.js';
import type { FolderContext } from './folder-context.js';
import { differenceOf, readServed, type Served, signOfOutdatedFolder } from './served-files.js';

const DAY_MS = 86_400_000;
/** Every client must be restarted with the renewed CA, which takes planning. */
const CA_NOTICE_MS = 180 * DAY_MS;
/** Time for a member to load its files, or to restart if the copy program asks for that. */
const MAX_RETRIES = 15;
const RETRY_MS = 1000;

/** Who belongs to the cluster now. */
interface Roster {
  readonly members: readonly MemberUrls[];
  readonly users: readonly string[];
  readonly isAuthEnabled: boolean;
}

export interface AutoRenewOptions {
  /** Members and clients that are left alone. */
  readonly skipped: readonly string[];
  /** For a question to a member. Asked once the tunnel is open. */
  timeoutMs(): number;
  /** Whether the holder's files or the copy program have changed since the last copy. */
  needsDelivery(holder: Holder): Promise<boolean>;
  /** Runs the copy program. The copy to a member counts only once `verify` has resolved. */
  deliver(holder: Holder, member?: { readonly host: string; verify(): Promise<void> }): Promise<void>;
  sleep(milliseconds: number): Promise<void>;
  onProblem(line: string): void;
}

/** Renews and copies what is due. @returns whether there was no problem */
export async function renewDue(context: FolderContext, options: AutoRenewOptions): Promise<boolean> {
  const authority = await context.openAuthority();
  // The administrator's certificate may have expired, and nothing is written before the members were seen.
  const validMs = Math.min(DAY_MS, ...authority.chain.map((ca) => endOf(ca) - Date.now() - RETRY_MS));
  const identity = await authority.issue({ CN: 'root' }, { hosts: [], usages: ['client'] }, Math.max(validMs, 0));
  await using _tunnel = await context.openTunnel();
  return await new Renewal(context, options, authority, { identity, timeoutMs: options.timeoutMs() }).run();
}

class Renewal {
  readonly #context: FolderContext;
  readonly #options: AutoRenewOptions;
  readonly #folder: ClusterFolder;
  readonly #authority: Authority;
  readonly #probe: ProbeOptions;
  #hasProblems = false;
  /** A member that a copy has left down or unable to restart. The same program must not reach a majority. */
  #damaged: string | undefined;

  constructor(context: FolderContext, options: AutoRenewOptions, authority: Authority, probe: ProbeOptions) {
    this.#context = context;
    this.#options = options;
    this.#folder = context.folder;
    this.#authority = authority;
    this.#probe = probe;
  }

  async run(): Promise<boolean> {
    const folder = this.#folder;
    this.#checkAuthority();
    // If the recovery does not help, it fails with the reason.
    const roster = await this.#readRoster().catch(() => this.#recover());
    const members = await this.#survey(roster.members);
    await this.#attempt(ADMIN, () => this.#renew(folder.holder(ADMIN, 'client')));
    for (const [member, served] of members) await this.#attempt(member.name, () => this.#updateMember(member, served));
    for (const holder of await folder.holders()) {
      const { name, kind } = holder;
      if (kind === 'client' && name !== ADMIN) await this.#attempt(name, () => this.#updateClient(holder, roster));
      if (kind === 'member' && !roster.members.some((each) => each.name === name)) {
        this.#say(`${name}: skipped, because it is no longer a member. Move ${folder.at(name)} away`);
      }
    }
    for (const { name, isUser } of await absentClients(folder)) {
      if (this.#isSkipped(name) || (isUser && roster.isAuthEnabled && !roster.users.includes(name))) continue;
      const remedy = `${absenceRemedy(folder, name)}. If it needs no certificate, or its key has leaked, add --skip ${name}`;
      this.#problem(`${name}: it cannot be renewed, because it is not in the folder: ${remedy}`);
    }
    return !this.#hasProblems;
  }

  #checkAuthority(): void {
    const folder = this.#folder;
    const remedy = isSelfSigned(this.#authority.certificate)
      ? `run \`${folder.command('cert renew ca')}\``
      : intermediateRenewal(folder);
    for (const ca of this.#authority.chain) {
      if (!isDue(ca, Date.now()) || endOf(ca) - Date.now() > CA_NOTICE_MS) continue;
      this.#problem(
        `the CA ${titleOf(ca)} expires at ${timeText(endOf(ca))}, and all certificates with it: ${remedy}. ` +
          'The next run copies it. Then restart the clients and any etcd members',
      );
    }
    if (folder.state.trusted.length === 1) return;
    this.#say(
      `Warning: the replacement of the CA is not finished. \`${folder.command('cert check')}\` names the next step`,
    );
  }

  async #readRoster(): Promise<Roster> {
    await using admin = await this.#context.connect();
    return {
      members: await admin.memberUrls(),
      users: await admin.users(),
      isAuthEnabled: await admin.isAuthEnabled(),
    };
  }

  /** Does only what the cluster may need to answer again, because it is unknown who has been removed. */
  async #recover(): Promise<Roster> {
    const folder = this.#folder;
    const members = await this.#survey(folder.state.members);
    if (members.some(([, { chain }]) => chain.length > 0)) await this.#renew(folder.holder(ADMIN, 'client'));
    for (const [member, served] of members) {
      const [leaf] = served.chain;
      const needsFiles = (leaf !== undefined && endOf(leaf) < Date.now()) || (await this.#wasInterrupted(member.name));
      if (needsFiles) await this.#attempt(member.name, () => this.#updateMember(member, served));
    }
    try {
      return await this.#readRoster();
    } catch (cause) {
      const names = (await folder.holders()).map(({ name }) => name).filter((name) => name !== ADMIN);
      throw new Error(
        `the renewal of ${names.join(', ')} needs the lists of members and users: ${(cause as Error).message}`,
        { cause },
      );
    }
  }

  /** Asks the members. One whose copy was not completed comes first. @throws Error if the folder is outdated */
  async #survey(members: readonly MemberUrls[]): Promise<readonly (readonly [MemberUrls, Served])[]> {
    const answers = members.map(async (member) => [member, await readServed(member, this.#probe)] as const);
    const ordered: (readonly [MemberUrls, Served])[] = [];
    for (const [member, served] of await Promise.all(answers)) {
      const sign = this.#isSkipped(member.name)
        ? undefined
        : await signOfOutdatedFolder(this.#folder, member.name, served);
      if (sign !== undefined) throw new Error(`${sign.cause}: ${sign.remedy}`);
      if (await this.#wasInterrupted(member.name)) ordered.unshift([member, served]);
      else ordered.push([member, served]);
    }
    return ordered;
  }

  async #updateMember(member: MemberUrls, served: Served): Promise<void> {
    const folder = this.#folder;
    const { name } = member;
    const holder = folder.holder(name, 'member');
    if (!existsSync(holder.certFile)) {
      throw new Error(
        `there is no ${holder.certFile}: use the latest copy of the folder, or copy that file from the member`,
      );
    }
    if (served.chain.length > 0) await this.#renew(holder);
    else if (!(await this.#wasInterrupted(name))) {
      // Its key is unknown. It can start with an expired certificate, which a later run renews.
      const [leaf] = await readCertificates(holder.certFile);
      const text = `it does not answer, and its certificate ends at ${timeText(endOf(leaf!))}: start it, or remove it`;
      const isBehind = (await lastDelivery(folder, name)) !== undefined && !(await isDelivered(folder, holder));
      if (isBehind || this.#isDue(leaf!)) throw new Error(text);
      return this.#say(`Warning: ${name}: ${text}`);
    }
    if (!(await this.#options.needsDelivery(holder)) && (await differenceOf(folder, name, served)) === undefined)
      return;
    if (this.#damaged !== undefined) {
      throw new Error(
        `its files were not copied, to protect the quorum: repair ${this.#damaged}, or add --skip ${this.#damaged}`,
      );
    }
    let hasCopied = false;
    const verify = (): Promise<void> => {
      hasCopied = true;
      return this.#verify(member);
    };
    try {
      await this.#options.deliver(holder, { host: hostOf(member.clientUrl), verify });
    } catch (failure) {
      // A machine that was down, and that the program could not reach either, says nothing about the program.
      const { metrics } = await readServed(member, this.#probe);
      if (metrics?.hasInvalidFiles ?? (hasCopied || served.metrics !== undefined)) this.#damaged = name;
      throw failure;
    }
  }

  async #verify(member: MemberUrls): Promise<void> {
    for (let retries = 0; ; retries++) {
      const difference = await differenceOf(this.#folder, member.name, await readServed(member, this.#probe));
      if (difference === undefined) return;
      if (retries === MAX_RETRIES) {
        throw new Error(
          `after the copy, ${difference}: check its log, where --copy puts the files, and that the member may read them`,
        );
      }
      await this.#options.sleep(RETRY_MS);
    }
  }

  async #updateClient(holder: Holder, { users, isAuthEnabled }: Roster): Promise<void> {
    const folder = this.#folder;
    const { name } = holder;
    const user = commonNameOf((await readCertificates(holder.certFile))[0]!);
    // In a cluster without any users, the certificate alone admits a client.
    if (user !== undefined && users.length > 0 && !users.includes(user)) {
      const text = `skipped, because there is no user ${user}. If it was deleted, move ${folder.at(name)} away`;
      if (isAuthEnabled) return this.#say(`${name}: ${text}`);
      throw new Error(`${text}. Otherwise create the user`);
    }
    await this.#renew(holder);
    if (await this.#options.needsDelivery(holder)) await this.#options.deliver(holder);
  }

  /** Brings a holder's files in the folder up to date. The certificate comes last, because it decides what is due. */
  async #renew(holder: Holder): Promise<void> {
    const [folder, authority] = [this.#folder, this.#authority];
    const old = await readOwnCertificate(folder, holder, await folder.trustedBy('member'));
    if (await isCaFileOutdated(folder, holder))
      await replaceFile(holder.caFile, pemOf(await folder.trustedBy(holder.kind)));
    if (!this.#isDue(old)) return;
    if (authority.chain.some((ca) => endOf(ca) <= endOf(old))) {
      return this.#say(
        `Warning: ${holder.name}: it ends with its CA at ${timeText(endOf(old))}, so renew the CA first`,
      );
    }
    const validMs = this.#context.lifetimeMs(requestedLifetimeMs(folder, holder.name, old));
    if (Date.now() + validMs <= endOf(old)) return;
    const chain = await authority.renew(old, validMs);
    const forBrowser = await renewedBrowserFiles(folder, holder.name, { authority, validMs });
    await recordLifetimes(folder, authority, [[holder.name, validMs]]);
    for (const [file, content] of Object.entries(forBrowser)) await replaceFile(folder.at(holder.name, file), content);
    await replaceFile(holder.certFile, pemOf(chain));
    this.#say(`${holder.name}: renewed until ${timeText(endOf(chain[0]!))}`);
  }

  /** A certificate that ends with its CA is not due before the CA is, although its last third may last for years. */
  #isDue(leaf: Chain[number]): boolean {
    const endsWithCa = this.#authority.chain.some((ca) => endOf(ca) <= endOf(leaf));
    return isDue(leaf, Date.now()) && !(endsWithCa && endOf(leaf) - Date.now() > CA_NOTICE_MS);
  }

  async #wasInterrupted(name: string): Promise<boolean> {
    const record = await lastDelivery(this.#folder, name);
    return record !== undefined && record.sha256 === undefined;
  }

  /** One holder's failure must not let the certificates of the others expire. */
  async #attempt(name: string, step: () => Promise<void>): Promise<void> {
    if (this.#isSkipped(name)) return this.#say(`${name}: skipped because of --skip`);
    await step().catch(({ message }: Error) => this.#problem(`${name}: ${message}`));
  }

  #isSkipped(name: string): boolean {
    return this.#options.skipped.includes(name);
  }

  #say(line: string): void {
    this.#context.say(line);
  }

  #problem(line: string): void {
    this.#hasProblems = true;
    this.#options.onProblem(line);
  }
}
