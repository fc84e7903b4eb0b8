import { equal } from 'node:assert/strict';
import { statSync } from 'node:fs';
import { answered, revisionOf, VALUE_BYTES } from '../../key-space.js';
import { fillLarge, LARGE_PREFIX, largeKey, PATIENCE } from '../../loads/large-keys.js';
import { type Part, partOfPairs } from '../part.js';
import { besideEtcd, Tool } from '../tool.js';

const ALL = `--prefix ${LARGE_PREFIX}`;
/** The flags of `get`, each with how the start of a key is printed. */
const FORMATS: Readonly<Record<string, string>> = {
  '-w=simple': LARGE_PREFIX,
  '-w=json': `"key":"${btoa(LARGE_PREFIX)}`,
  '-w=fields': LARGE_PREFIX,
  '-w=protobuf': LARGE_PREFIX,
  '--hex': '\\x6c\\x61\\x72\\x67\\x65\\x2f',
  '--keys-only': LARGE_PREFIX,
};
/** Commands that take no longer with more keys, each with its output. */
const SHORT_COMMANDS: Readonly<Record<string, RegExp>> = {
  'lease grant 600': /granted/,
  'lease list': /found/,
  'lock job echo held': /held/,
  'member list': /started/,
  'endpoint status': /true/,
  'alarm list': /^$/,
  'role add reader': /created/,
  'role delete reader': /deleted/,
  'user add ada:secret': /created/,
  'user delete ada': /deleted/,
};
const EVENT_BYTES = 'PUT\n\n\n'.length + largeKey(0).length + VALUE_BYTES;

export const commands: Part = partOfPairs({
  name: 'commands',
  title: 'kontikictl',
  unit: 'keys',
  sizes: [100, 200_000],
  runs: [5, 3],
  async pairs(stage) {
    const { size, isLarge } = stage;
    const pair = besideEtcd(await Tool.open(stage, 'kontiki'), await Tool.open(stage, 'etcd'));
    const value = 'v'.repeat(isLarge ? 1e6 : VALUE_BYTES);
    const puts = Array.from({ length: isLarge ? 128 : 1 }, (_, i) => `put txn/${i} value\n`).join('');
    const short = pair(`${Object.keys(SHORT_COMMANDS).length} short commands`, async (tool) => {
      let ms = 0;
      for (const [command, prints] of Object.entries(SHORT_COMMANDS)) ms += await tool.run(command, { prints });
      return ms;
    });
    return [
      ...Object.entries(FORMATS).map(([flag, printsEach]) =>
        pair(`get ${flag}`, (tool) => tool.run(`get ${ALL} ${flag}`, { printsEach })),
      ),
      pair('watch --rev', (tool) => {
        const isDone = (): boolean => statSync(tool.output).size >= size * EVENT_BYTES;
        return tool.run(`watch ${ALL} --rev=1`, { isDone, printsEach: LARGE_PREFIX });
      }),
      pair('endpoint hashkv', (tool) => tool.run('endpoint hashkv', { prints: /, \d+/ })),
      pair('put (256 B, 1 MB)', (tool) => tool.run('put value', { input: value, prints: /^OK/ })),
      pair('txn (1, 128 puts)', (tool) => tool.run('txn', { input: `\n${puts}\n\n`, prints: /^SUCCESS/ })),
      ...(isLarge ? [] : [short]),
      pair('defrag', (tool) => tool.run('defrag', { prints: /Finished/ })),
      pair('del, compaction', async (tool) => {
        const { client } = tool.server;
        if ((await tool.countKeys()) === 0) await fillLarge(client, size);
        const ms = await tool.run(`del ${ALL}`, { prints: new RegExp(`^${size}\n`) });
        return ms + (await tool.run(`compaction --physical ${await revisionOf(client)}`, { prints: /compacted/ }));
      }),
    ];
  },
});

/** The first copy, to another prefix of the same member. */
export const mirror: Part = partOfPairs({
  name: 'mirror',
  title: 'kontikictl',
  unit: 'keys',
  sizes: [100, 50_000],
  runs: [3, 1],
  async pairs(stage) {
    const pair = besideEtcd(await Tool.open(stage, 'kontiki'), await Tool.open(stage, 'etcd'));
    const copy = { key: Buffer.from('copy/'), rangeEnd: Buffer.from('copy0') };
    const last = { key: Buffer.concat([copy.key, largeKey(stage.size - 1).subarray(LARGE_PREFIX.length)]) };
    return [
      pair('make-mirror', async (tool) => {
        const { client, endpoint } = tool.server;
        const has = async (range: typeof last, count: number): Promise<boolean> =>
          answered(await client.kv.range({ ...range, countOnly: true })).count === count;
        // Counting all keys at each poll would slow the member down.
        const isDone = async (): Promise<boolean> => (await has(last, 1)) && has(copy, stage.size);
        const ms = await tool.run(`make-mirror ${endpoint} ${ALL} --dest-prefix=copy/`, { isDone });
        equal(answered(await client.kv.deleteRange(copy, PATIENCE)).deleted, stage.size);
        return ms;
      }),
    ];
  },
});
