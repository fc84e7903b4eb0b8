import { randomInt } from 'node:crypto';
import { SeededRandom } from '@kontiki/std';
import { Command, InvalidArgumentError } from 'commander';
import { Corpus } from './corpus.js';
import { Coverage } from './coverage.js';
import { Fuzzer } from './fuzzer.js';
import type { Target } from './target.js';
import { targets } from './targets.js';

interface Arguments {
  readonly minutes: number;
  readonly seed: number;
}

function positive(text: string): number {
  const value = Number(text);
  if (!(value > 0)) throw new InvalidArgumentError('it must be a number above 0');
  return value;
}

const MAX_SEED = 2 ** 32 - 1;
const PROGRESS_EVERY_MS = 30_000;
const SECOND = 1000;
/** Larger inputs are used in this run only, to keep the repository small. */
const KEPT_BYTES_MAX = 8 * 1024;

const program = new Command('fuzz')
  .description(`Fuzz tests for code that parses untrusted bytes: ${targets.map(({ name }) => name).join(', ')}.`)
  .argument('[targets...]', 'default: all, one after another')
  .option('--minutes <n>', 'duration for each target', positive, 5)
  .option('--seed <n>', 'default: a new one', positive, randomInt(1, MAX_SEED))
  .parse();

const { minutes, seed } = program.opts<Arguments>();
const unknown = program.args.find((name) => !targets.some((target) => target.name === name));
if (unknown !== undefined) program.error(`there is no target ${unknown}`);
let failed = false;
for (const target of targets) {
  if (program.args.length === 0 || program.args.includes(target.name)) failed = (await fuzz(target)) || failed;
}
process.exit(failed ? 1 : 0);

/** @returns whether an input failed */
async function fuzz(target: Target): Promise<boolean> {
  const corpus = new Corpus(target.name);
  const coverage = new Coverage((url) => url.includes('/packages/') && !url.includes('/node_modules/'));
  let kept = 0;
  const keep = (bytes: Uint8Array): void => {
    if (bytes.length > KEPT_BYTES_MAX) return;
    corpus.save(bytes);
    kept++;
  };
  const fuzzer = new Fuzzer({ target, coverage, random: new SeededRandom(seed), corpus: corpus.load(), keep });
  const startMs = performance.now();
  const seconds = (): number => Math.round((performance.now() - startMs) / SECOND);
  const report = (what: string): void =>
    console.log(
      `${target.name}: ${what}; ${fuzzer.runs} inputs, ${coverage.size} characters of code covered, ${kept} inputs saved, ${seconds()} s`,
    );
  let failure = await fuzzer.begin();
  for (let reportedMs = startMs; failure === undefined && performance.now() - startMs < minutes * 60 * SECOND;) {
    failure = await fuzzer.round();
    if (performance.now() - reportedMs < PROGRESS_EVERY_MS) continue;
    reportedMs = performance.now();
    report('running');
  }
  coverage.close();
  if (failure === undefined) {
    report('no failures');
    return false;
  }
  report(`failed with ${corpus.save(failure.bytes)}`);
  console.log(failure.error);
  return true;
}
