import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { integerArgument, nodeBinary, repositoryRoot } from '@kontiki-tools/harness';
import { Command, InvalidArgumentError, Option } from 'commander';
import { positive } from '../command-line.js';
import { settled } from '../compare.js';
import { imageNodeVersion } from '../image-node.js';
import { describeMachine, EXIT_MISSING, isOfCommit, missingServers, openScratch } from '../machine.js';
import { markdown } from '../report/table.js';
import type { Part, Section } from './part.js';
import { additions } from './parts/additions.js';
import { clientCalls, clientRanges } from './parts/client.js';
import { commands, mirror } from './parts/commands.js';
import { webConsole } from './parts/console.js';
import { http } from './parts/http.js';
import { raft } from './parts/raft.js';
import { snapshots, statusOfManyKeys } from './parts/snapshots.js';
import { sweeps } from './parts/sweeps.js';
import { failuresIn, pageOf, tableOf } from './report.js';

const PAGE = join(repositoryRoot, 'docs', 'benchmarks', 'interfaces.md');
const PARTS: readonly Part[] = [
  ...[commands, mirror, additions, snapshots, statusOfManyKeys],
  ...[clientCalls, clientRanges, http, raft, webConsole],
  ...sweeps,
];
const NAMES = PARTS.map(({ name }) => name).join();

interface Arguments {
  readonly only?: readonly Part[];
  readonly scale: number;
  readonly runs?: number;
  readonly nodeVersion: string;
  readonly save: boolean;
}

/** Runs `bench --suite interfaces`, and prints its table. @returns the exit code */
export async function interfaces(args: readonly string[]): Promise<number> {
  const { only = PARTS, scale, runs, nodeVersion, save } = parse(args);
  const lacks = new Set([...missingServers(['kontiki', 'etcd']), ...only.flatMap((part) => part.lacks?.() ?? [])]);
  for (const lack of lacks) console.error(`bench needs ${lack}`);
  if (lacks.size > 0) return EXIT_MISSING;

  const node = nodeBinary(nodeVersion);
  const machine = describeMachine(node.version);
  if (save && !isOfCommit(machine)) throw new Error(`--save needs a commit, and Kontiki is ${machine.kontiki}`);
  const kontiki = { name: 'kontiki', kind: 'kontiki', node: node.path } as const;
  const settings = { kontiki, scale, runs, scratch: openScratch() };
  const sections: Section[] = [];
  for (const part of only) {
    console.error(`${(performance.now() / 60_000).toFixed(1)} min: ${part.name}`);
    const result = await settled(part.measure(settings));
    const rows = [{ name: 'all rows', versus: '', results: [result as Error] }];
    sections.push(result instanceof Error ? { title: part.name, inputs: ['setup', 'setup'], rows } : result);
    for (const failure of failuresIn(sections.slice(-1))) console.error(`failed: ${failure}`);
  }
  console.log(markdown(tableOf(sections)));
  if (save) {
    const previous = existsSync(PAGE) ? readFileSync(PAGE, 'utf8') : '';
    writeFileSync(PAGE, pageOf(sections, machine, new Date().toISOString().slice(0, 10), previous));
    console.log(`wrote ${PAGE}`);
  }
  return failuresIn(sections).length > 0 ? 1 : 0;
}

function parse(args: readonly string[]): Arguments {
  const save = new Option('--save', 'replace the figures of docs/benchmarks/interfaces.md').default(false);
  return new Command('bench --suite interfaces')
    .description("Times each interface with a small and a large input, beside etcd's program or a bare cost.")
    .addOption(new Option('--suite <name>').hideHelp())
    .option('--only <parts>', `of ${NAMES}`, (text) => text.split(',').map(partNamed))
    .option('--scale <factor>', 'multiplies the large inputs', positive, 1)
    .option('--runs <n>', "runs of each side (default: each part's own)", integerArgument(1))
    .option('--node-version <version>', 'the Node of Kontiki: a version from npm, or a path', imageNodeVersion())
    .addOption(save.conflicts(['only', 'scale', 'runs']))
    .parse(args, { from: 'user' })
    .opts<Arguments>();
}

function partNamed(name: string): Part {
  const part = PARTS.find((each) => each.name === name);
  if (part === undefined) throw new InvalidArgumentError(`it must be one of ${NAMES}`);
  return part;
}
