import { existsSync } from 'node:fs';
import { readdir, readFile, realpath, rm } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { decodeText } from '@kontiki/daemon/flags';
import { readCertificates } from '@kontiki/daemon/tls';
import { shellWord } from '@kontiki/diagnosis/shell';
import { type DirectoryLock, DirectoryLockedError } from '@kontiki/std';
import { nodeFileSystem } from '@kontiki/std/node';
import type { Chain } from '../certificates/chain.js';
import {
  createFolder,
  type Files,
  isUnfinished,
  makeFolder,
  removeUnfinished,
  renameFile,
  replaceFile,
} from '../files/durable-files.js';
import { readEditedFile } from '../files/edited-file.js';
import { isForbidden, ownerFor } from '../files/file-access.js';
import { checkName, type MemberUrls } from '../formats/member-address.js';
import {
  ADMIN,
  BACKUP,
  BACKUP_KEY_FILE,
  DEPLOY_FILE,
  MEMBER_NAME,
  SCRAPE_FILE,
  SETTINGS_FILE,
  VARIABLES_FILE,
} from './names.js';
import { writeScrapeConfig } from './scrape-config.js';

const STATE_FILE = 'cluster.json';
/** Written first by `cluster init`, and renamed last. */
const PLAN_FILE = 'cluster.json.planned';
const LOCK_FOLDER = '.lock';
const FORMAT = 1;
const INITIAL_CLUSTER = /^initial-cluster:\s".*"(\r\n?|\n)initial-cluster-state:\s\w+$/m;

/** The content of cluster.json. Writing it is the one step that decides; the other files are brought in line after it. */
export interface State {
  readonly members: readonly MemberUrls[];
  /** The number of the CA that signs, in `ca/`. */
  readonly signer: number;
  /** The CAs that are trusted: one, or the old and the new one during a replacement. */
  readonly trusted: readonly number[];
  /** The CA that was replaced last. */
  readonly retired?: number;
  /** The user names that each CA has certified, by its number. Those of 0.2.0 and of other tools may be missing. */
  readonly logins?: Readonly<Record<number, readonly string[]>>;
  /** The clients of `cert issue --no-login`. Those of 0.3.0 and earlier are missing. */
  readonly withoutLogin?: readonly string[];
  /** The CAs whose certificates for members and applications last as long as the CA, unless `--valid-for` is given. */
  readonly longLived?: readonly number[];
  /** The clients of `cert issue --person`. Those of 0.4.0 and earlier are missing. */
  readonly people?: readonly string[];
  /** For certificates that end with their CA, by that time and their holder: milliseconds, or `ca` for no limit. */
  readonly requestedLifetimes?: Readonly<Record<string, Readonly<Record<string, number | 'ca'>>>>;
  /** Present if the last deployment reached the members only through SSH. An empty user is that of the SSH configuration. */
  readonly ssh?: { readonly user: string } | undefined;
  /** The first revision of the last `cluster restore` or `recover`. The next one begins above it. */
  readonly restoredRevision?: number;
}

/** A member or client that has a folder. */
export interface Holder {
  readonly name: string;
  readonly kind: 'member' | 'client';
  readonly certFile: string;
  readonly keyFile: string;
  readonly caFile: string;
}

/** The folder of `cluster init`: the CAs, and a folder for each member and client. */
export class ClusterFolder implements AsyncDisposable {
  readonly path: string;
  #state: State;
  #lock: DirectoryLock | undefined;
  /** Whether {@link create} has yet to write the state. */
  #isPlanned = false;

  private constructor(path: string, state: State) {
    this.path = path;
    this.#state = state;
  }

  static exists(path: string): boolean {
    return existsSync(join(path, STATE_FILE));
  }

  /** @throws Error if it is none */
  static async open(path: string): Promise<ClusterFolder> {
    const file = join(path, STATE_FILE);
    await checkAccess(path, []);
    if (existsSync(join(path, PLAN_FILE))) throw new Error(`\`cluster init\` was interrupted in ${path}: run it again`);
    if (!existsSync(file)) throw new Error(`there is no ${file}: name the folder of \`cluster init\` with --dir`);
    const state = await readState(file);
    await checkAccess(path, [ADMIN, ...state.trusted.map((number) => join('ca', String(number)))]);
    return new ClusterFolder(path, state);
  }

  /** The folder of a member's or client's file. @returns undefined if the file has been copied out of it */
  static containing(file: string): Promise<ClusterFolder | undefined> {
    return ClusterFolder.open(dirname(dirname(resolve(file)))).catch(() => undefined);
  }

  /** Keeps other commands from changing it until it is disposed of. @throws Error if it is none, or in use */
  static async openToChange(path: string): Promise<ClusterFolder> {
    const folder = await ClusterFolder.open(path);
    folder.#lock = await lock(path);
    try {
      folder.#state = await readState(join(path, STATE_FILE));
      await removeUnfinished(path);
      return folder;
    } catch (error) {
      await folder[Symbol.asyncDispose]();
      throw error;
    }
  }

  /**
   * Creates it in a directory that is missing or empty, or that has only what an interrupted call has left.
   *
   * @param files     those at its top, such as settings.yml
   * @param contents  the files by their folder. It may {@link update} the state
   */
  static async create(
    path: string,
    members: readonly MemberUrls[],
    files: Files,
    contents: (folder: ClusterFolder) => Promise<ReadonlyMap<string, Files>>,
  ): Promise<ClusterFolder> {
    const plan = join(path, PLAN_FILE);
    await leftoversIn(path);
    await using folder = new ClusterFolder(path, { members: members.map(urlsOf), signer: 1, trusted: [1] });
    folder.#isPlanned = true;
    const folders = await contents(folder);
    folder.#isPlanned = false;
    folder.#lock = await lock(path);
    const entries = await leftoversIn(path);
    for (const name of entries) if (name !== PLAN_FILE) await rm(join(path, name), { recursive: true });
    await replaceFile(plan, stateText(folder.state));
    for (const [name, inside] of folders) await folder.createFolder(name, inside);
    for (const [name, text] of Object.entries(files)) await replaceFile(folder.at(name), text);
    await writeScrapeConfig(path, members);
    await renameFile(plan, join(path, STATE_FILE));
    return folder;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#lock?.release();
  }

  get state(): State {
    return this.#state;
  }

  async update(change: Partial<State>): Promise<void> {
    const state = { ...this.#state, ...change };
    const text = stateText({ ...state, members: state.members.map(urlsOf) });
    if (!this.#isPlanned) await replaceFile(join(this.path, STATE_FILE), text);
    this.#state = state;
  }

  /** Records the members, also in the `env` of every client, the `config.yml` of every member, and for Prometheus. */
  async setMembers(members: readonly MemberUrls[]): Promise<void> {
    await this.update({ members });
    for (const { name, kind } of await this.holders()) {
      if (kind === 'client') await replaceFile(this.at(name, 'env'), this.environment(name));
      else if (members.some((member) => member.name === name)) await this.#updateInitialCluster(name);
    }
    await writeScrapeConfig(this.path, members);
  }

  /** The cluster runs, so no member may bootstrap it again. A line that the user has put into another form is left alone. */
  async #updateInitialCluster(name: string): Promise<void> {
    const file = this.at(name, 'config.yml');
    const text = existsSync(file) ? await readEditedFile(file) : '';
    if (!INITIAL_CLUSTER.test(text)) return;
    const lines = `${initialClusterLine(this.#state.members)}\ninitial-cluster-state: existing`;
    await replaceFile(
      file,
      text.replace(INITIAL_CLUSTER, (_old, lineEnd: string) => lines.replace('\n', lineEnd)),
    );
  }

  /** Creates a subfolder, which belongs to the owner of this folder also if root creates it. */
  async createFolder(name: string, files: Files): Promise<void> {
    await createFolder(this.at(name), files, await ownerFor(this.path));
  }

  /** Whether both are one directory, under whatever paths. */
  async isSame(other: ClusterFolder): Promise<boolean> {
    return (await realpath(this.path)) === (await realpath(other.path));
  }

  /** A path in it. */
  at(...names: readonly (string | number)[]): string {
    return join(this.path, ...names.map(String));
  }

  has(...names: readonly string[]): boolean {
    return existsSync(this.at(...names));
  }

  /** A command line about this folder, for messages. */
  command(words: string): string {
    return `kontikictl ${words}${this.path === 'cluster' ? '' : ` --dir ${shellWord(this.path)}`}`;
  }

  holder(name: string, kind: Holder['kind']): Holder {
    const [certFile, keyFile] = [this.at(name, `${kind}.crt`), this.at(name, `${kind}.key`)];
    return { name, kind, certFile, keyFile, caFile: this.at(name, 'ca.crt') };
  }

  /** Members first, each kind by name. */
  async holders(): Promise<readonly Holder[]> {
    const names = (await readdir(this.path)).filter((name) => !name.startsWith('.')).sort();
    return (['member', 'client'] as const)
      .flatMap((kind) => names.map((name) => this.holder(name, kind)))
      .filter(({ certFile }) => existsSync(certFile));
  }

  /** @throws Error if a new client cannot have this name */
  checkUnused(name: string): void {
    if (name !== ADMIN) checkNewName(name);
    if (!existsSync(this.at(name))) return;
    const remedy = `\`${this.command(`cert renew ${name}`)}\` renews its certificate; for a new key, add --new-key`;
    throw new Error(`${this.at(name)} exists: ${remedy}`);
  }

  /** The certificate of a CA, and the CAs above it. */
  authorityChain(number: number): Promise<Chain> {
    return readCertificates(this.at('ca', number, 'ca.crt'));
  }

  async authorityNumbers(): Promise<readonly number[]> {
    return (await readdir(this.at('ca')).catch(() => [])).map(Number).filter(Number.isInteger);
  }

  /** Every CA that it has had, by number. Those that are no longer trusted may have been deleted. */
  async authorities(): Promise<ReadonlyMap<number, Chain>> {
    const all = new Map<number, Chain>();
    for (const number of await this.authorityNumbers()) {
      const chain = await this.authorityChain(number).catch(() => undefined);
      if (chain !== undefined) all.set(number, chain);
    }
    return all;
  }

  /** The CA with this number and its predecessors, each signed by the one before. */
  async crossSigned(number: number): Promise<Chain> {
    const file = this.at('ca', number, 'cross-signed.crt');
    return existsSync(file) ? readCertificates(file) : [];
  }

  /** What belongs into the CA file of a member or client now. */
  async trustedBy(kind: Holder['kind']): Promise<Chain> {
    const chains = await Promise.all(this.#state.trusted.map((number) => this.authorityChain(number)));
    return chains.flatMap((chain) => trustedPart(chain, kind));
  }

  /** The script that sets the variables of kontikictl and etcdctl for a client. */
  environment(name: string): string {
    return `# For kontikictl and etcdctl: . ${name}/env
# bash and zsh find the folder also after it was moved.
kontiki_dir=$(CDPATH='' cd -- "$(dirname -- "\${BASH_SOURCE:-$0}")" && pwd)
[ -e "$kontiki_dir/client.crt" ] || kontiki_dir=${shellWord(resolve(this.at(name)))}
export ETCDCTL_ENDPOINTS=${shellWord(this.#state.members.map(({ clientUrl }) => clientUrl).join())}
export ETCDCTL_CACERT="$kontiki_dir/ca.crt"
export ETCDCTL_CERT="$kontiki_dir/client.crt"
export ETCDCTL_KEY="$kontiki_dir/client.key"
unset kontiki_dir
`;
  }
}

/**
 * Members trust only the CA that signs: under a company's root, any other CA could issue a login. Clients get the root
 * too, because OpenSSL wants one.
 */
export function trustedPart(chain: Chain, kind: Holder['kind']): Chain {
  return kind === 'member' ? chain.slice(0, 1) : chain;
}

/** The config.yml with these members, as {@link ClusterFolder.setMembers} lists them. */
export function withInitialCluster(config: string, members: readonly MemberUrls[]): string {
  return config.replace(INITIAL_CLUSTER, (lines) => lines.replace(/^.*/, () => initialClusterLine(members)));
}

function initialClusterLine(members: readonly MemberUrls[]): string {
  const pairs = members.map(({ name, peerUrl }) => `${name}=${peerUrl}`);
  return `initial-cluster: ${JSON.stringify(pairs.sort().join())}`;
}

/** @throws Error if the name is invalid, or has another meaning in the folder */
export function checkNewName(name: string): void {
  checkName(name);
  if (['ca', ADMIN, MEMBER_NAME, STATE_FILE, PLAN_FILE, SCRAPE_FILE, SETTINGS_FILE].includes(name.toLowerCase())) {
    throw new Error(`the name ${name} is reserved: choose another`);
  }
}

/** @throws Error if this user may not read the folder, or one of these subfolders */
async function checkAccess(path: string, names: readonly string[]): Promise<void> {
  for (const folder of [path, ...names.map((name) => join(path, name))]) {
    if (!(await isForbidden(folder))) continue;
    const remedy = `run the command as its owner, or take the folder over: sudo chown -R "$(id -u)" ${shellWord(path)}`;
    throw new Error(`this user may not read ${folder}: ${remedy}`);
  }
}

async function lock(path: string): Promise<DirectoryLock> {
  await makeFolder(join(path, LOCK_FOLDER), existsSync(path) ? await ownerFor(path) : undefined);
  return nodeFileSystem.lock(join(path, LOCK_FOLDER)).catch((cause: unknown) => {
    if (!(cause instanceof DirectoryLockedError)) throw cause;
    throw new Error(`another command is changing ${path} (${cause.holder}): repeat this one when it has ended`, {
      cause,
    });
  });
}

/** What an interrupted `cluster init` has left. @throws Error if there is anything else */
async function leftoversIn(path: string): Promise<readonly string[]> {
  const entries = (existsSync(path) ? await readdir(path) : []).filter((name) => name !== LOCK_FOLDER);
  const planned = entries.includes(PLAN_FILE)
    ? [
        'ca',
        ADMIN,
        PLAN_FILE,
        SCRAPE_FILE,
        SETTINGS_FILE,
        ...[BACKUP, BACKUP_KEY_FILE, DEPLOY_FILE, VARIABLES_FILE, '.gitignore'],
        ...(await readState(join(path, PLAN_FILE))).members.map(({ name }) => name),
      ]
    : [];
  if (entries.every((name) => planned.includes(name) || isUnfinished(name))) return entries;
  const remedy = entries.includes(STATE_FILE) ? '`cluster add` adds a member; for another cluster, name' : 'name';
  throw new Error(`${path} is not empty: ${remedy} another folder with --dir`);
}

function urlsOf({ name, clientUrl, peerUrl }: MemberUrls): MemberUrls {
  return { name, clientUrl, peerUrl };
}

function stateText(state: State): string {
  return `${JSON.stringify({ format: FORMAT, ...state }, undefined, 2)}\n`;
}

async function readState(file: string): Promise<State> {
  const bytes = await readFile(file);
  try {
    const { format, ...state } = JSON.parse(decodeText(bytes)) as State & { readonly format: number };
    if (format !== FORMAT) throw new Error(`it has the format ${format}, and this kontikictl knows ${FORMAT}`);
    const { members, signer, trusted } = state;
    const hasUrls = members.every(({ clientUrl, peerUrl }) => URL.canParse(clientUrl) && URL.canParse(peerUrl));
    if (!hasUrls || !trusted.includes(signer)) throw new Error('it lacks the URLs of a member, or the CA');
    return state;
  } catch (cause) {
    throw new Error(`${file} cannot be used: ${(cause as Error).message}`, { cause });
  }
}
