import { randomInt } from 'node:crypto';
import { availableParallelism } from 'node:os';
import { Command, InvalidArgumentError, Option } from 'commander';
import { Batch, SEED_COUNT } from './batch/batch.js';
import { type Bundle, bundleWorker } from './batch/bundle.js';
import { type Job, type Result, WORLDS, type WorldName } from './batch/job.js';
import { commandOf, smallestJob, summaryOf, timelineOf } from './batch/report.js';
import { Worker } from './batch/worker.js';
import { hunt } from './mutants/hunt.js';
import { mutantNames, readMutant } from './mutants/mutant.js';
import type { Plan } from './world/scenario.js';

interface Arguments extends Plan {
  readonly world: WorldName;
  readonly seed?: number;
  readonly seeds?: number;
  readonly jobs: number;
  readonly maxFailures: number;
  readonly trace?: true;
  readonly twice?: true;
  readonly coverage?: true;
  readonly mutant?: string;
  readonly mutants?: true | readonly string[];
}

const PROGRESS_MS = 30_000;
/** For each mutant, unless `--seeds` is given. */
const MUTANT_SEEDS = 30_000;

function whole(min: number, max: number): (text: string) => number {
  return (text) => {
    if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
    throw new InvalidArgumentError(`it must be an integer from ${min} to ${max}`);
  };
}

const command = new Command('sim')
  .description('Whole clusters and their users on a simulated network, clock and disks: one history for each seed.')
  .option('--seed <seed>', 'the first seed (default: a new one)', whole(0, SEED_COUNT - 1))
  .option('--seeds <count>', 'number of consecutive seeds (default: 1)', whole(1, SEED_COUNT))
  .addOption(new Option('--world <name>', 'what runs').choices(WORLDS).default('cluster'))
  .option('--jobs <count>', 'number of processes', whole(1, 256), availableParallelism())
  .option('--max-failures <count>', 'start no more seeds after so many have failed', whole(1, SEED_COUNT), 5)
  .addOption(
    new Option('--only <items>', 'keep only these faults and workloads of one seed, and print its timeline')
      .argParser((text) => text.split(','))
      .conflicts(['seeds', 'twice', 'mutants']),
  )
  .addOption(new Option('--trace', 'print the timeline of one seed').conflicts(['seeds', 'twice', 'mutants']))
  .option('--twice', 'run each seed again in another process, and compare the traces')
  .option('--coverage', 'print in how many runs each fault, call and rare branch occurred')
  .addOption(new Option('--mutant <name>', 'run with a patch of tools/sim/mutants').conflicts('mutants'))
  .option('--mutants [names...]', 'print the first seed that catches each mutant')
  .option('--members <count>', 'number of voters at the start (default: by the seed)', whole(1, 9))
  .option('--events <count>', 'end the phase in which anything may happen after so many events', whole(1, 100_000_000));

/** Prints the timeline of one history. */
async function trace(bundle: Bundle, job: Job): Promise<boolean> {
  using worker = new Worker(bundle);
  const result = await worker.run({ ...job, wantsNotes: true });
  console.log(`${timelineOf(result)}\ntrace ${result.hash}`);
  return result.violation === undefined;
}

async function runBatch(bundle: Bundle, job: Job, options: Arguments): Promise<boolean> {
  const startedMs = performance.now();
  const seconds = (): number => (performance.now() - startedMs) / 1000;
  let reportedMs = startedMs;
  const onResult = (batch: Batch, { seed, violation }: Result): void => {
    if (violation !== undefined) console.log(`seed ${seed} breaks "${violation.rule}": ${violation.message}`);
    if (performance.now() - reportedMs < PROGRESS_MS) return;
    reportedMs = performance.now();
    console.log(summaryOf(batch, seconds()));
  };
  const batch = await Batch.run(bundle, { seeds: 1, ...options, ...job, onResult });
  console.log(`from seed ${job.seed}: ${summaryOf(batch, seconds())}`);
  if (options.coverage) {
    for (const [label, runs] of [...batch.runsWith].sort()) console.log(`${String(runs).padStart(8)}  ${label}`);
  }
  const [first] = batch.failures;
  if (first !== undefined) {
    using worker = new Worker(bundle);
    const smallest = await smallestJob(worker, { ...job, seed: first.seed }, first);
    console.log(
      `\nseed ${first.seed}, shrunk to ${smallest.only?.length} of ${first.items.length} faults and workloads:`,
    );
    await trace(bundle, smallest);
    console.log(`\nagain, shrunk: ${commandOf(smallest, options.mutant)}`);
  }
  for (const { seed } of batch.failures) console.log(`again: ${commandOf({ ...job, seed }, options.mutant)}`);
  for (const seed of batch.unrepeatable) console.log(`the two traces of seed ${seed} differ`);
  for (const label of batch.uncovered) console.log(`never occurred: ${label}`);
  const isClean = batch.failures.length + batch.unrepeatable.length + batch.uncovered.length === 0;
  if (isClean) console.log(options.twice ? 'no rule is broken, and all traces are equal' : 'no rule is broken');
  return isClean;
}

/** Prints the rows of the table in the docs. */
async function huntMutants({ mutants, seed = 1, seeds = MUTANT_SEEDS, jobs }: Arguments): Promise<boolean> {
  let areAllCaught = true;
  for (const mutant of (mutants === true ? mutantNames() : mutants!).map(readMutant)) {
    const caught = await hunt(mutant, seed, seeds, jobs);
    areAllCaught &&= caught !== undefined;
    const how =
      caught === undefined ? `NOT CAUGHT | ${seeds}` : `${caught.violation!.rule} | ${caught.seed - seed + 1}`;
    console.log(`| \`${mutant.name}\` | ${mutant.fault} | ${how} |`);
  }
  return areAllCaught;
}

async function main(options: Arguments): Promise<boolean> {
  if (options.mutants !== undefined) return huntMutants(options);
  const mutant = options.mutant === undefined ? undefined : readMutant(options.mutant);
  const { world, seed = randomInt(SEED_COUNT), only, members, events } = options;
  const job = { world: mutant?.world ?? world, seed, only, members, events };
  using bundle = await bundleWorker(mutant?.files);
  return await (options.trace || options.only ? trace(bundle, job) : runBatch(bundle, job, options));
}

const isClean = await main(command.parse().opts()).catch((error: Error) =>
  command.error(error.message, { exitCode: 2 }),
);
process.exitCode = isClean ? 0 : 1;
