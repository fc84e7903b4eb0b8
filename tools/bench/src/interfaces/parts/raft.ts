import { equal } from 'node:assert/strict';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { type AddressInfo, connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startRaftNode } from '@kontiki/raft/node';
import { freePorts } from '@kontiki-tools/harness';
import { atOnce, inTurn, type Part, partOfPairs, type Stage, timed } from '../part.js';

const COMMAND = Buffer.alloc(256, 'c');
const MEMBERS = 3;
/** Commands at once, in the concurrent row. */
const BATCH = 100;

/** Members that count their commands. @returns the leader */
async function startCluster(directory: string, { defer }: Stage) {
  const peers = Object.fromEntries((await freePorts(MEMBERS)).map((port, i) => [i + 1, `127.0.0.1:${port}`]));
  const [first] = await atOnce(MEMBERS, async (i) => {
    let count = 0;
    const node = await startRaftNode({
      id: BigInt(i + 1),
      peers,
      directory: join(directory, `member-${i}`),
      stateMachine: {
        apply: () => void count++,
        snapshot: () => Buffer.from(`${count}`),
        restore: async (snapshot) => void (count = Number(await snapshot.bytes())),
      },
    });
    defer(() => node.close());
    return { node, read: () => node.read(() => count) };
  });
  await first!.read();
  await first!.node.transferLeadership(1n);
  return first!;
}

/** The least that a commit needs: a round trip on loopback, and a durable append on each member. */
async function openBareCommits(directory: string, { defer }: Stage) {
  const files = await atOnce(MEMBERS, (i) => open(join(directory, `log-${i}`), 'a'));
  const server = createServer({ noDelay: true }, (socket) => socket.pipe(socket)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const socket = connect({ port: (server.address() as AddressInfo).port, host: '127.0.0.1', noDelay: true });
  defer(() => Promise.all([socket.end(), server.close(), ...files.map((file) => file.close())]));
  const roundTrip = (): Promise<unknown> => {
    socket.write('x');
    return once(socket, 'data');
  };
  const commit = async (commands: number): Promise<void> => {
    const bytes = Buffer.alloc(commands * COMMAND.length);
    await Promise.all(files.map((file) => file.write(bytes).then(() => file.datasync())));
    await roundTrip();
  };
  return { roundTrip, commit };
}

export const raft: Part = partOfPairs({
  name: 'raft',
  title: 'Raft library',
  unit: 'rounds',
  sizes: [10, 500],
  runs: [9, 3],
  async pairs(stage) {
    const directory = mkdtempSync(join(tmpdir(), 'kontiki-bench-'));
    stage.defer(() => rmSync(directory, { recursive: true, force: true }));
    const { node, read } = await startCluster(directory, stage);
    const bare = await openBareCommits(directory, stage);
    const rounds = (round: () => Promise<unknown>): Promise<number> => timed(() => inTurn(stage.size, round));
    return [
      ...[1, BATCH].map((commands) => ({
        name: `propose ${commands}`,
        versus: 'bare commit',
        async ours() {
          const before = await read();
          const ms = await rounds(() => atOnce(commands, () => node.propose(COMMAND)));
          equal(await read(), before + stage.size * commands);
          return ms;
        },
        theirs: () => rounds(() => bare.commit(commands)),
      })),
      { name: 'read', versus: 'round trip', ours: () => rounds(read), theirs: () => rounds(bare.roundTrip) },
    ];
  },
});
