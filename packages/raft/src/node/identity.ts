import type { FileSystem, Random } from '@kontiki/std';
import { RaftError } from '../errors.js';
import type { NodeId } from '../types.js';
import type { PeerIntroduction } from './tcp-transport.js';

const FORMAT = 1;
/** Peers that are remembered; further ones are refused. Without TLS any program can introduce itself. */
const MAX_PEERS = 1000;

interface IdentityFile {
  readonly format: number;
  readonly id: string;
  readonly cluster: string;
  /** Made with the directory. */
  readonly identity: string;
  /** The members with which the cluster began; empty for a member that joined later. */
  readonly firstMembers: readonly string[];
  /** The identity and the last address of each peer. */
  readonly peers: Readonly<Record<string, { readonly identity: string; readonly address: string }>>;
}

/**
 * Whose directory this is, and which directories the peers have. A member whose directory was lost has forgotten its votes and
 * the entries it acknowledged, so the others refuse it.
 */
export class Identity {
  readonly #fileSystem: FileSystem;
  readonly #path: string;
  #content: IdentityFile;
  /** Serializes writes. */
  #writing: Promise<void> = Promise.resolve();
  /** Whether the file has the content. */
  #isDurable = true;

  /**
   * Reads the identity of a directory. Returns undefined if it has none.
   * @throws RaftError INVALID_OPTIONS if the directory belongs to another member
   */
  static async read(
    fileSystem: FileSystem,
    directory: string,
    { id, cluster }: { readonly id: NodeId; readonly cluster: string },
  ): Promise<Identity | undefined> {
    const path = pathIn(directory);
    if (!(await fileSystem.exists(path))) return undefined;
    const content = await readFile(fileSystem, path);
    if (content.format !== FORMAT || content.id !== String(id) || content.cluster !== cluster) {
      throw new RaftError(
        'INVALID_OPTIONS',
        `${directory} belongs to member ${content.id} of cluster '${content.cluster}' (format ${content.format}), not to member ${id} of cluster '${cluster}'`,
      );
    }
    return new Identity(fileSystem, path, content);
  }

  /** Gives a new identity to a directory. */
  static async create(
    fileSystem: FileSystem,
    directory: string,
    member: {
      readonly id: NodeId;
      readonly cluster: string;
      readonly firstMembers: readonly NodeId[];
      readonly random: Random;
    },
  ): Promise<Identity> {
    const identity = new Identity(fileSystem, pathIn(directory), {
      format: FORMAT,
      id: String(member.id),
      cluster: member.cluster,
      identity: `${member.random.bits64()}-${member.random.bits64()}`,
      firstMembers: member.firstMembers.map(String),
      peers: {},
    });
    await identity.#write();
    return identity;
  }

  private constructor(fileSystem: FileSystem, path: string, content: IdentityFile) {
    this.#fileSystem = fileSystem;
    this.#path = path;
    this.#content = content;
  }

  get own(): string {
    return this.#content.identity;
  }

  get firstMembers(): readonly NodeId[] {
    return this.#content.firstMembers.map(BigInt);
  }

  /** The last address that a peer told. */
  addressOf(id: NodeId): string | undefined {
    return this.#content.peers[String(id)]?.address;
  }

  /** Remembers a peer, durably. Throws RaftError LOG_LOST if it had another directory before. */
  async admit({ from, identity, address }: PeerIntroduction): Promise<void> {
    const { peers } = this.#content;
    const known = peers[String(from)];
    if (known !== undefined && known.identity !== identity) {
      throw new RaftError(
        'LOG_LOST',
        `member ${from} has another directory than before, so it has forgotten its votes and its log: remove it from the cluster, and add it with another id`,
      );
    }
    if (known?.address === address && this.#isDurable) return;
    if (known === undefined && Object.keys(peers).length >= MAX_PEERS) {
      throw new RaftError('INVALID_OPTIONS', `there are more than ${MAX_PEERS} members`);
    }
    this.#content = { ...this.#content, peers: { ...peers, [String(from)]: { identity, address } } };
    await this.#write();
  }

  #write(): Promise<void> {
    this.#isDurable = false;
    const written = this.#writing.then(async () => {
      const content = this.#content;
      await writeFile(this.#fileSystem, this.#path, `${JSON.stringify(content, undefined, 2)}\n`);
      if (content === this.#content) this.#isDurable = true;
    });
    this.#writing = written.catch(() => {});
    return written;
  }
}

function pathIn(directory: string): string {
  return `${directory}/identity.json`;
}

async function readFile(fileSystem: FileSystem, path: string): Promise<IdentityFile> {
  const file = await fileSystem.open(path, 'read');
  try {
    const bytes = new Uint8Array(await file.size());
    await file.read(bytes, 0);
    return JSON.parse(new TextDecoder().decode(bytes)) as IdentityFile;
  } catch (error) {
    throw new RaftError('LOG_LOST', `${path} is corrupt`, { cause: error });
  } finally {
    await file.close();
  }
}

/** Replaces the file atomically and durably. */
async function writeFile(fileSystem: FileSystem, path: string, text: string): Promise<void> {
  const incomplete = `${path}.new`;
  if (await fileSystem.exists(incomplete)) await fileSystem.remove(incomplete);
  const file = await fileSystem.open(incomplete, 'create');
  try {
    await file.write([new TextEncoder().encode(text)], 0);
    await file.datasync();
  } finally {
    await file.close();
  }
  await fileSystem.rename(incomplete, path);
  await fileSystem.syncDirectory(path.slice(0, path.lastIndexOf('/')));
}
