import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Figure, Figures } from '../figure.js';
import { answered, revisionOf } from '../key-space.js';
import type { Load, LoadContext, LoadSettings } from '../load.js';
import type { BenchServer } from '../server.js';
import { fillLarge, LARGE_PREFIX, largeRange, PATIENCE } from './large-keys.js';
import { SnapshotTools } from './snapshot-tools.js';

const POLL_MS = 50;

const keysOf = ({ keys }: LoadSettings): number => Math.ceil(keys / 5);
const seconds = (name: string, title: string): Figure => ({ name, title, unit: 's', better: 'less' });
const ours = (name: string, title: string): Figure => ({ ...seconds(name, title), onlyOnKontiki: true });

/** The commands that copy many keys or bring them back. The bare writes are the least that one of them can take. */
export const manyKeys: Load = {
  name: 'many-keys',
  title: 'many keys, by kontikictl or by etcdctl',
  conditions: (shape) => `One member has ${keysOf(shape).toLocaleString('en')} keys with values of 256 bytes.`,
  figures: [
    seconds('bareSeconds', 'bare writes: transactions of 100 puts, 16 at once'),
    seconds('mirrorSeconds', 'the first copy of make-mirror'),
    ours('exportSeconds', 'kv export'),
    ours('importSeconds', 'kv import'),
    ours('restoreSeconds', 'kv restore'),
    ours('undoSeconds', 'kv undo'),
  ],
  prepare: async (context) => ({ run: async () => ({ figures: await measure(context) }) }),
};

async function measure({ server, shape }: LoadContext): Promise<Figures> {
  const [keys, tools] = [keysOf(shape), new SnapshotTools(server)];
  const startedAt = performance.now();
  await fillLarge(server.client, keys);
  const bareSeconds = (performance.now() - startedAt) / 1e3;
  const both = { bareSeconds, mirrorSeconds: await timeMirror(server, tools.online, keys) };
  if (server.contestant.kind !== 'kontiki') return both;

  const file = join(tools.directory, 'export.json');
  const exportSeconds = await tools.time([
    'sh',
    '-c',
    '"$@" >"$0"',
    file,
    ...tools.online,
    'kv',
    'export',
    LARGE_PREFIX,
  ]);
  const timeReturn = async (args: (deletedAt: number) => readonly string[]): Promise<number> => {
    answered(await server.client.kv.deleteRange(largeRange(), PATIENCE));
    const took = await tools.time([...tools.online, 'kv', ...args(await revisionOf(server.client))]);
    if ((await tools.countKeys()) !== keys) throw new Error(`not all ${keys} keys have come back`);
    return took;
  };
  return {
    ...both,
    exportSeconds,
    importSeconds: await timeReturn(() => ['import', file]),
    restoreSeconds: await timeReturn((at) => ['restore', '--prefix', LARGE_PREFIX, `--rev=${at - 1}`, '--apply']),
    undoSeconds: await timeReturn((at) => ['undo', `${at}`, '--apply']),
  };
}

/** Copies the keys to another prefix of the same member. @returns seconds until the copy has all of them */
async function timeMirror({ client, endpoint }: BenchServer, tool: readonly string[], keys: number): Promise<number> {
  const args = [...tool.slice(1), 'make-mirror', endpoint, `--prefix=${LARGE_PREFIX}`, '--dest-prefix=copy/'];
  const copy = { key: Buffer.from('copy/'), rangeEnd: Buffer.from('copy0'), countOnly: true };
  const last = { key: Buffer.from(`copy/${String(keys - 1).padStart(9, '0')}`), countOnly: true };
  const startedAt = performance.now();
  const child = spawn(tool[0]!, args, { stdio: ['ignore', 'ignore', 'inherit'] });
  const closed = once(child, 'close');
  try {
    while (answered(await client.kv.range(last)).count === 0) {
      if (child.exitCode !== null) throw new Error(`make-mirror ended with ${child.exitCode}`);
      await sleep(POLL_MS);
    }
    const took = (performance.now() - startedAt) / 1e3;
    if (answered(await client.kv.range(copy, PATIENCE)).count !== keys) throw new Error('the copy lacks keys');
    return took;
  } finally {
    child.kill();
    await closed;
  }
}
