import { isDeepStrictEqual } from 'node:util';
import type { FileSystem, Random } from '@kontiki/std';
import { RaftError } from '../../errors.js';
import type { LogIndex, NodeId } from '../../types.js';
import type { StateHistory } from '../replicated-state-machine.js';
import { type ClusterIdentity, type Run, randomId } from './histories.js';
import { readFile, writeFile } from './text-file.js';

const FORMAT = 1;
/** Peers that are remembered; further ones are refused. Without TLS any program can introduce itself. */
const MAX_PEERS = 1000;
/** Starts that are remembered. */
const MAX_RUNS = 32;
/** Clusters before a recovery whose members are told to stop; those of earlier ones are only refused. */
const MAX_PREDECESSORS = 16;

/** A peer as of its last handshake. */
export interface KnownPeer {
  /** Of its directory. */
  readonly identity: string;
  readonly address: string;
  /** Absent if it had version 1 of the protocol. */
  readonly run?: Run | undefined;
}

interface IdentityFile {
  readonly format: number;
  readonly id: string;
  /** The name. */
  readonly cluster: string;
  /** Made with the directory, and again by a recovery. */
  readonly identity: string;
  /** The first `identity`, if there was a recovery. */
  readonly owner?: string;
  /** Each earlier `identity`, oldest first, with the last entry that the recovery has kept of its log. */
  readonly recoveries?: readonly { readonly identity: string; readonly index: LogIndex }[];
  /** The members with which the log begins; empty for a member that joined later. */
  readonly firstMembers: readonly string[];
  readonly peers: Readonly<Record<string, KnownPeer>>;
  readonly clusterIdentity?: ClusterIdentity;
  readonly runs?: readonly Run[];
  /** Learners that this member makes voters when they have caught up. */
  readonly promotions?: readonly string[];
  /** A procedure that has begun to change the directory. */
  readonly unfinished?: 'recovery' | 'restore' | undefined;
}

/**
 * Whose directory this is, of which cluster, and which directories the peers have. A change is visible at once, and durable when
 * its promise resolves.
 */
export class Identity {
  readonly #fileSystem: FileSystem;
  readonly #path: string;
  #content: IdentityFile;
  /** Serializes writes. */
  #writing: Promise<void> = Promise.resolve();
  /** As last written in this run. */
  #durable: IdentityFile | undefined;

  /** Reads the identity of a directory. Returns undefined if it has none. @throws RaftError LOG_LOST */
  static async read(fileSystem: FileSystem, directory: string): Promise<Identity | undefined> {
    const path = pathIn(directory);
    if (!(await fileSystem.exists(path))) return undefined;
    const text = await readFile(fileSystem, path);
    try {
      return new Identity(fileSystem, path, JSON.parse(text) as IdentityFile);
    } catch (error) {
      throw new RaftError('LOG_LOST', `${path} is corrupt`, { cause: error });
    }
  }

  /** A new identity for a directory, which is written with its first change. */
  static create(
    fileSystem: FileSystem,
    directory: string,
    member: {
      readonly id: NodeId;
      readonly cluster: string;
      readonly firstMembers: readonly NodeId[];
      readonly random: Random;
    },
  ): Identity {
    const { id, cluster, random } = member;
    const firstMembers = member.firstMembers.map(String);
    return new Identity(fileSystem, pathIn(directory), {
      ...{ format: FORMAT, id: String(id), cluster, identity: randomIdentity(random), firstMembers, peers: {} },
      // A single founder needs nobody's consent, and must not take the id of a cluster that finds it.
      ...(firstMembers.length === 1 && { clusterIdentity: { id: randomId(random), founders: firstMembers } }),
    });
  }

  private constructor(fileSystem: FileSystem, path: string, content: IdentityFile) {
    this.#fileSystem = fileSystem;
    this.#path = path;
    this.#content = content;
  }

  get own(): string {
    return this.#content.identity;
  }

  /** Never changes, unlike `own`. */
  get owner(): string {
    return this.#content.owner ?? this.own;
  }

  get history(): StateHistory {
    const { identity: id, recoveries = [] } = this.#content;
    const includes = (earlier: string, index: LogIndex): boolean => {
      const at = recoveries.findIndex(({ identity }) => identity === earlier);
      return earlier === id || (at >= 0 && recoveries.slice(at).every((recovery) => index <= recovery.index));
    };
    return { id, includes };
  }

  get memberId(): NodeId {
    return BigInt(this.#content.id);
  }

  get firstMembers(): readonly NodeId[] {
    return this.#content.firstMembers.map(BigInt);
  }

  get cluster(): ClusterIdentity {
    const { clusterIdentity, firstMembers } = this.#content;
    return clusterIdentity ?? (firstMembers.length > 0 ? { founders: firstMembers } : {});
  }

  get runs(): readonly Run[] {
    return this.#content.runs ?? [];
  }

  get unfinished(): IdentityFile['unfinished'] {
    return this.#content.unfinished;
  }

  get hasPeers(): boolean {
    return Object.keys(this.#content.peers).length > 0;
  }

  peer(id: NodeId): KnownPeer | undefined {
    return this.#content.peers[String(id)];
  }

  isToPromote(id: NodeId): boolean {
    return this.#content.promotions?.includes(String(id)) === true;
  }

  setToPromote(id: NodeId, isToPromote: boolean): Promise<void> {
    if (!isToPromote && !this.isToPromote(id)) return Promise.resolve();
    const others = (this.#content.promotions ?? []).filter((each) => each !== String(id));
    return this.#update({ promotions: isToPromote ? [...others, String(id)] : others });
  }

  /** @throws RaftError INVALID_OPTIONS if the directory belongs to another member */
  checkMember(directory: string, id: NodeId, cluster: string = this.#content.cluster): void {
    const content = this.#content;
    if (content.format === FORMAT && content.id === String(id) && content.cluster === cluster) return;
    throw new RaftError(
      'INVALID_OPTIONS',
      `${directory} belongs to member ${content.id} of cluster '${content.cluster}' (format ${content.format}), not to member ${id} of cluster '${cluster}'`,
    );
  }

  /** @throws RaftError CLUSTER_MISMATCH if the log names another cluster than this one and its predecessors */
  checkLog(clusterId: string | undefined): void {
    const { id, replaces } = this.cluster;
    if (clusterId === undefined || id === undefined || clusterId === id || replaces !== undefined) return;
    throw new RaftError('CLUSTER_MISMATCH', `the log is of cluster ${clusterId}, but ${this.#path} of cluster ${id}`);
  }

  /** Counts a start. */
  beginRun(random: Random): Promise<void> {
    const run = { count: (this.runs.at(-1)?.count ?? 0) + 1, id: randomId(random) };
    return this.#update({ runs: [...this.runs, run].slice(-MAX_RUNS) });
  }

  /** Takes what is not known yet of the cluster; what is known never changes. */
  learn(cluster: ClusterIdentity): Promise<void> {
    const clusterIdentity = { ...cluster, ...this.cluster };
    return this.#isStored(clusterIdentity, (file) => file.clusterIdentity)
      ? Promise.resolve()
      : this.#update({ clusterIdentity });
  }

  remember(id: NodeId, peer: KnownPeer): Promise<void> {
    const { peers } = this.#content;
    if (this.peer(id) === undefined && Object.keys(peers).length >= MAX_PEERS) {
      throw new RaftError('INVALID_OPTIONS', `there are more than ${MAX_PEERS} members`);
    }
    if (this.#isStored(peer, (file) => file.peers[String(id)])) return Promise.resolve();
    return this.#update({ peers: { ...peers, [String(id)]: peer } });
  }

  /**
   * Makes this the single founder of a cluster that succeeds another one, and forgets the peers.
   *
   * @param index  the last entry that is kept of the log
   */
  succeed(predecessor: string, unfinished: 'recovery' | 'restore', index: LogIndex, random: Random): Promise<void> {
    const replaces = [...(this.cluster.replaces ?? []), predecessor].slice(-MAX_PREDECESSORS);
    const clusterIdentity = { id: randomId(random), founders: [this.#content.id], replaces };
    return this.#update({
      identity: randomIdentity(random),
      owner: this.owner,
      recoveries: [...(this.#content.recoveries ?? []), { identity: this.own, index }],
      peers: {},
      promotions: [],
      clusterIdentity,
      unfinished,
    });
  }

  finish(): Promise<void> {
    return this.#update({ unfinished: undefined });
  }

  /** Resolves when no write is running. */
  settled(): Promise<void> {
    return this.#writing;
  }

  /** A peer that connects again must not wait for the write of another one: a leader whose disk hangs needs all followers. */
  #isStored(value: object, select: (file: IdentityFile) => object | undefined): boolean {
    return [this.#content, this.#durable].every((file) => file !== undefined && isDeepStrictEqual(select(file), value));
  }

  #update(change: Partial<IdentityFile>): Promise<void> {
    this.#content = { ...this.#content, ...change };
    const written = this.#writing.then(async () => {
      const content = this.#content;
      if (content === this.#durable) return;
      await writeFile(this.#fileSystem, this.#path, `${JSON.stringify(content, undefined, 2)}\n`);
      this.#durable = content;
    });
    this.#writing = written.catch(() => {});
    return written;
  }
}

function pathIn(directory: string): string {
  return `${directory}/identity.json`;
}

function randomIdentity(random: Random): string {
  return `${random.bits64()}-${random.bits64()}`;
}
