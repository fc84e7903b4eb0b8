import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type RaftNode, type ReplicatedStateMachine, type SnapshotContent, startRaftNode } from '@kontiki/raft/node';

const PEERS = { 1: '127.0.0.1:7111', 2: '127.0.0.1:7112', 3: '127.0.0.1:7113' };

/** A set of words. Adding one that it has changes nothing. */
class Words implements ReplicatedStateMachine<number> {
  words = new Set<string>();
  /** Snapshots received from a leader, or read after a restart. */
  restored = 0;

  apply(command: Uint8Array): number {
    return this.words.add(Buffer.from(command).toString()).size;
  }

  snapshot(): Uint8Array {
    return Buffer.from(JSON.stringify([...this.words]));
  }

  async restore(snapshot: SnapshotContent): Promise<void> {
    this.words = new Set(JSON.parse(await snapshot.text()) as string[]);
    // A first start tries `restore` with the empty state.
    if (this.words.size > 0) this.restored++;
  }
}

/** A member of the cluster: its words, and the node that replicates them. */
class Member {
  private constructor(
    readonly state: Words,
    readonly node: RaftNode<number>,
  ) {}

  static async start(id: number, folder: string, peers: Record<string, string>): Promise<Member> {
    const stateMachine = new Words();
    const directory = join(folder, `member-${id}`);
    // Few entries, so that this short example takes snapshots.
    const limits = { snapshotEveryEntries: 50, catchUpEntries: 10 };
    return new Member(stateMachine, await startRaftNode({ id: BigInt(id), peers, directory, stateMachine, ...limits }));
  }

  add(word: string): Promise<number> {
    return this.node.propose(Buffer.from(word));
  }

  size(): Promise<number> {
    return this.node.read(() => this.state.words.size);
  }
}

const startAll = (folder: string, peers: Record<string, string>): Promise<Member[]> =>
  Promise.all([1, 2, 3].map((id) => Member.start(id, folder, peers)));

/** Stops one member for a while, then restarts all of them. */
export async function run(
  folder: string,
  print: (line: string) => void,
  peers: Record<string, string> = PEERS,
): Promise<void> {
  const [first, second, third] = (await startAll(folder, peers)) as [Member, Member, Member];
  print(`found ${await first.size()} words`);
  await third.add('hello');
  await third.node.close();
  await Promise.all(Array.from({ length: 200 }, (_, i) => first.add(`word ${i}`)));
  print(`without member 3: ${await first.size()} words`);

  const back = await Member.start(3, folder, peers);
  print(`member 3 restarted: ${await back.size()} words, ${back.state.restored} snapshot`);
  for (const { node } of [first, second, back]) await node.close();
  const members = await startAll(folder, peers);
  print(`all members restarted: ${(await Promise.all(members.map((member) => member.size()))).join(', ')} words`);
  for (const { node } of members) await node.close();
}

/** Adds words until the process is killed. */
async function runForever(folder: string, peers: Record<string, string>): Promise<never> {
  const [first] = (await startAll(folder, peers)) as [Member];
  const found = await first.size();
  console.log(`found ${found}`);
  for (let i = found + 1; ; i++) {
    await first.add(`word ${i}`);
    console.log(`acknowledged ${i}`);
  }
}

if (process.argv[1] === import.meta.filename) {
  const [, , folder, peers] = process.argv;
  if (folder !== undefined) await runForever(folder, peers === undefined ? PEERS : JSON.parse(peers));
  const temporary = await mkdtemp(join(tmpdir(), 'durable-raft-'));
  await run(temporary, console.log);
  await rm(temporary, { recursive: true });
}
