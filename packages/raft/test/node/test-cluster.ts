import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from '@kontiki-tools/harness';
import { expect } from 'vitest';
import { type RaftNode, type RaftNodeOptions, startRaftNode } from '../../src/node/index.js';
import { WordList } from './word-list.js';

/** Addresses on which nothing listens. */
export async function freeAddresses(count: number): Promise<string[]> {
  return (await freePorts(count)).map((port) => `127.0.0.1:${port}`);
}

/** For tests that need one leader throughout, also on a busy machine. The first member is elected without a timeout. */
export const STEADY = { raft: { electionTicks: 100 } } as const;

export interface TestMember {
  readonly node: RaftNode<number>;
  readonly list: WordList;
}

/** Members in this process, each with a folder and a port of its own. */
export class TestCluster {
  readonly running: Map<bigint, TestMember> = new Map();
  readonly #directory: string;
  readonly #nodes: Pick<RaftNode<unknown>, 'close'>[] = [];
  readonly #peers: Record<string, string>;

  /** Creates a cluster of members 1 to `size`, none of which runs. */
  static async create(size: number): Promise<TestCluster> {
    const addresses = await freeAddresses(size);
    const peers = Object.fromEntries(addresses.map((address, i) => [i + 1, address]));
    return new TestCluster(await mkdtemp(join(tmpdir(), 'raft-node-')), peers);
  }

  private constructor(directory: string, peers: Record<string, string>) {
    this.#directory = directory;
    this.#peers = peers;
  }

  /** The `peers` option with these members. */
  peersOf(...ids: readonly number[]): Record<string, string> {
    return Object.fromEntries(ids.map((id) => [id, this.#peers[id]!]));
  }

  /** A path in the folder of the cluster; that of an id is the directory of the member. */
  path(name: string | bigint): string {
    return join(this.#directory, String(name));
  }

  /** The options of a member, without its state machine. */
  optionsOf(id: bigint): Omit<RaftNodeOptions<never>, 'stateMachine'> {
    const limits = { tickMs: 60, timeoutMs: 60_000, snapshotEveryEntries: 20, catchUpEntries: 5 };
    return { id, peers: this.#peers, directory: this.path(id), ...limits };
  }

  /** Closes it with the cluster. */
  keep<Node extends Pick<RaftNode<unknown>, 'close'>>(node: Node): Node {
    this.#nodes.push(node);
    return node;
  }

  async start(id: bigint, options: Partial<RaftNodeOptions<number>> = {}): Promise<TestMember> {
    const list = new WordList();
    const node = this.keep(await startRaftNode({ ...this.optionsOf(id), stateMachine: list, ...options }));
    const member = { node, list };
    this.running.set(id, member);
    return member;
  }

  async stop(id: bigint): Promise<void> {
    const { node } = this.running.get(id)!;
    this.running.delete(id);
    await node.close();
  }

  /** Resolves when each of these members has stored the present start of all the others. */
  async acquainted(...ids: readonly number[]): Promise<void> {
    const read = async (id: number) => JSON.parse(await readFile(join(this.path(`${id}`), 'identity.json'), 'utf8'));
    for (const id of ids) {
      const run = (await read(id)).runs.at(-1);
      for (const other of ids)
        if (other !== id) await expect.poll(async () => (await read(other)).peers[id]?.run).toEqual(run);
    }
  }

  /** Loses the files of a member that is not running. */
  async wipe(id: bigint): Promise<void> {
    await rm(join(this.#directory, String(id)), { recursive: true });
  }

  async close(): Promise<void> {
    for (const node of this.#nodes) await node.close();
    await rm(this.#directory, { recursive: true });
  }
}

export const encode = (word: string): Uint8Array => new TextEncoder().encode(word);
