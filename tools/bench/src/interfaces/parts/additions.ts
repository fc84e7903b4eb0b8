import { equal } from 'node:assert/strict';
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { LARGE_PREFIX, largeTransactions } from '../../loads/large-keys.js';
import { timeProgram } from '../../programs.js';
import { BareCalls } from '../bare-calls.js';
import { type Pair, type Part, partOfPairs, timed } from '../part.js';
import { type CommandOptions, Tool } from '../tool.js';

/** The commands that etcdctl lacks, beside the start of Node and the least that their job needs. */
export const additions: Part = partOfPairs({
  name: 'additions',
  title: "kontikictl's additions",
  unit: 'keys',
  sizes: [100, 200_000],
  runs: [3, 2],
  async pairs(stage) {
    const { size } = stage;
    const tool = await Tool.open(stage, 'kontiki');
    const bare = new BareCalls(tool.server, stage);
    const file = join(tool.directory, 'export.json');
    await tool.run(`kv export ${LARGE_PREFIX}`);
    copyFileSync(tool.output, file);

    const afterStart = async (job: () => Promise<unknown>): Promise<number> =>
      1e3 * (await timeProgram([tool.offline[0]!, '-e', '0'])) + (await timed(job));
    const reads = {
      'one range': () => bare.range(size),
      'keys-only range': () => bare.range(size, { keysOnly: true }),
      'one get': () => bare.get(),
    };
    const reader = (name: string, flags: string, versus: keyof typeof reads, check: CommandOptions): Pair => ({
      name,
      versus,
      ours: () => tool.run(`${name} ${flags}`.trim(), check),
      theirs: () => afterStart(reads[versus]),
    });
    const bringBack = async (job: (deletedAt: number) => Promise<number>): Promise<number> => {
      const ms = await job(await tool.deleteKeys());
      equal(await tool.countKeys(), size);
      return ms;
    };
    const writes = [...largeTransactions(size)];
    const writer = (name: string, args: (deletedAt: number) => readonly string[]): Pair => ({
      name,
      versus: 'bare writes',
      ours: () => bringBack((at) => tool.run([...name.split(' '), ...args(at)])),
      theirs: () => bringBack(() => afterStart(() => bare.write(writes))),
    });
    const each = { printsEach: `${LARGE_PREFIX}0` };
    return [
      reader('kv export', LARGE_PREFIX, 'one range', each),
      reader('history', `--prefix ${LARGE_PREFIX} --limit=0`, 'one range', each),
      reader('diff', '1', 'one range', each),
      reader('tree', LARGE_PREFIX, 'keys-only range', { prints: new RegExp(String(size - 1).padStart(9, '0')) }),
      reader('du', '', 'keys-only range', { prints: new RegExp(LARGE_PREFIX) }),
      reader('doctor', '', 'one get', { prints: /\w/ }),
      reader('clients', '', 'one get', { prints: /127\.0\.0\.1/ }),
      writer('kv import', () => [file]),
      writer('kv restore', (at) => ['--prefix', LARGE_PREFIX, `--rev=${at - 1}`, '--apply']),
      writer('kv undo', (at) => [`${at}`, '--apply']),
    ];
  },
});
