/* A member in a process of its own: `member-main.ts SETUP`. It imports only packages, since it runs on their builds. */
import { createCipheriv } from 'node:crypto';
import { type RaftLevel, startRaftLevel } from '@kontiki/raft/level';
import { Level } from 'level';

export interface MemberSetup {
  readonly id: number;
  readonly folder: string;
  readonly peers: Readonly<Record<string, string>>;
  readonly join: boolean;
  /** The values that one `fill` writes. */
  readonly block: { readonly keys: number; readonly valueBytes: number };
}

export type Calls = ReturnType<typeof callsOf>;

const setup = JSON.parse(process.argv[2]!) as MemberSetup;

/** The entries of a block follow from its number, and cannot be compressed. */
function entriesOf(block: number): { readonly key: string; readonly value: Buffer }[] {
  const { keys, valueBytes } = setup.block;
  const name = String(block).padStart(16, '0');
  const bytes = createCipheriv('aes-128-ctr', name, name).update(Buffer.alloc(keys * valueBytes));
  return Array.from({ length: keys }, (_, i) => ({
    key: `block/${name}/${String(i).padStart(4, '0')}`,
    value: bytes.subarray(i * valueBytes, (i + 1) * valueBytes),
  }));
}

/** Writes of 100 bytes a second, by callers that each wait for one call with `perCall` of them. */
async function rate(
  write: (puts: { type: 'put'; key: string; value: Buffer }[]) => Promise<unknown>,
  callers: number,
  perCall: number,
): Promise<number> {
  const [startMs, value] = [performance.now(), Buffer.alloc(100, 1)];
  let count = 0;
  const put = () => ({ type: 'put' as const, key: `rate/${(++count * 7919) % 100_000}`, value });
  const caller = async (): Promise<void> => {
    while (performance.now() - startMs < 4000) await write(Array.from({ length: perCall }, put));
  };
  await Promise.all(Array.from({ length: callers }, caller));
  return Math.round((count * 1000) / (performance.now() - startMs));
}

function callsOf(db: RaftLevel<string, Buffer>) {
  return {
    ready: () => db.node.ready,
    metrics: async () => db.node.metrics(),
    cpuMs: async () => (process.cpuUsage().user + process.cpuUsage().system) / 1000,
    get: async (key: string) => (await db.get(key))?.toString(),
    put: (key: string, value: string) => db.put(key, Buffer.from(value)),
    swap: (key: string, from: string | undefined, to: string) =>
      db.batch([{ type: 'put', key, value: Buffer.from(to) }], {
        conditions: [{ key, value: from === undefined ? from : Buffer.from(from) }],
      }),
    fill: (block: number) => db.batch(entriesOf(block).map((entry) => ({ type: 'put', ...entry }))),
    addLearner: (id: number, address: string) => db.node.addLearner(BigInt(id), address),
    addVoter: (id: number) => db.node.addVoter(BigInt(id)),
    removeMember: (id: number) => db.node.removeMember(BigInt(id)),
    rate: (callers: number, perCall: number) => rate((puts) => db.batch(puts), callers, perCall),
    async rateAlone(callers: number, perCall: number) {
      const alone = new Level<string, Buffer>(`${setup.folder}/alone`, { valueEncoding: 'buffer' });
      await alone.open();
      return rate((puts) => alone.batch(puts, { sync: true }), callers, perCall).finally(() => alone.close());
    },
    /** The numbers of all blocks. Throws if one is there in part, or with other values. */
    async blocks() {
      const found: number[] = [];
      let expected: ReturnType<typeof entriesOf> = [];
      const range = { gt: 'block/', lt: 'block0', highWaterMarkBytes: 1024 * 1024 };
      for await (const [key, value] of db.iterator(range)) {
        if (expected.length === 0) expected = entriesOf(found[found.push(Number(key.split('/')[1])) - 1]!);
        const entry = expected.shift()!;
        if (key !== entry.key || !value.equals(entry.value)) throw new Error(`${key} is wrong, or not ${entry.key}`);
      }
      if (expected.length > 0) throw new Error(`${expected[0]!.key} is missing`);
      return found;
    },
  };
}

const { id, folder, peers, join } = setup;
// LevelDB maps the files that it has open, and their pages count as resident. It would try in vain to compress the values.
const store = new Level<string, Buffer>(`${folder}/store`, {
  valueEncoding: 'buffer',
  maxOpenFiles: 74,
  compression: false,
});
const db = await startRaftLevel({ id: BigInt(id), peers, join, directory: `${folder}/raft`, store });
const calls = callsOf(db) as unknown as Record<string, (...args: unknown[]) => Promise<unknown>>;
process.on('disconnect', () => process.exit(1));
process.on('message', ({ call, name, args }: { call: number; name: string; args: unknown[] }) => {
  calls[name]!(...args).then(
    (result) => process.send!({ call, result }),
    (error: NodeJS.ErrnoException) => process.send!({ call, error: `${error.code}: ${error.message}` }),
  );
});
process.send!({ call: 0 });
await db.node.closed;
process.exit(0);
