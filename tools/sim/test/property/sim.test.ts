import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { ROOT } from '../../src/batch/bundle.js';
import { mutantNames, readMutant } from '../../src/mutants/mutant.js';
import { EXCEPTIONS } from '../../src/recoveries/exceptions.js';

const MINUTES = 60_000;

/** Runs the command line, in one process beside the other tests. */
function sim(line: string): Promise<{ code: number; output: string }> {
  const args = [
    '--import=tsx',
    '--conditions=@kontiki/source',
    'tools/sim/src/main.ts',
    '--jobs=1',
    ...line.split(' '),
  ];
  return new Promise((resolve) => {
    execFile(process.execPath, args, { cwd: ROOT, maxBuffer: 2 ** 26 }, (error, stdout, stderr) =>
      resolve({ code: Number(error?.code ?? 0), output: stdout + stderr }),
    );
  });
}

async function expectClean(line: string): Promise<void> {
  const { code, output } = await sim(line);
  expect(code, output).toBe(0);
}

it('whole clusters break no rule', () => expectClean('--seed 1 --seeds 25'), 15 * MINUTES);

it('raft nodes break no rule', () => expectClean('--world raft-node --seed 1 --seeds 25'));

it('a client notices a lost history', () => expectClean('--world lost-history --seed 1 --seeds 10'));

it('old machines harm no re-created cluster', () => expectClean('--world old-machines --seed 1 --seeds 5'));

it('recoveries break no rule', () => expectClean('--world recoveries --seed 1 --seeds 60'));

it('the manual lists the exceptions to the rules of recoveries', () => {
  const page = readFileSync(`${ROOT}/docs/reference/recovery-rules.md`, 'utf8').replaceAll('`', '');
  const rows = page.slice(page.indexOf('## Exceptions')).matchAll(/^\| ([A-Z].+?) \|/gm);
  expect([...rows].map(([, exception]) => exception)).toEqual(EXCEPTIONS);
});

it('a seed has one trace, whatever ran before it', () => expectClean('--seed 81 --seeds 2 --twice'));

it('a failure is shrunk, shown, and repeated by the line that it prints', async () => {
  const first = await sim('--mutant node-propose-hangs --seed 1 --seeds 200 --max-failures 1');
  expect(first.code, first.output).toBe(1);
  const [, kept, all] = /shrunk to (\d+) of (\d+)/.exec(first.output)!;
  expect(Number(kept)).toBeLessThan(Number(all));
  const again = await sim(/again, shrunk: npm run sim -- (.*)/.exec(first.output)![1]!);
  expect(again.code).toBe(1);
  expect(again.output).toMatch(/\|.*\| fault .*[\s\S]*BROKEN +calls end/);
  expect(first.output).toContain(again.output);
});

it('the patch of every mutant applies', () => {
  expect(mutantNames().map(readMutant).length).toBeGreaterThanOrEqual(40);
});
