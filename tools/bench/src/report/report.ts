import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Compared, DISTURBED_CORES, type Failure } from '../compare.js';
import { workFigures } from '../figure.js';
import type { Limit } from '../limits/limit.js';
import type { LoadSettings } from '../load.js';
import type { Machine } from '../machine.js';
import { charts } from './charts.js';
import { summarize } from './summary.js';
import { figure, limitsTable, markdown, ownTable, plain, type Table, workTable } from './table.js';

/** The results of a benchmark in the stored format. */
export interface Report {
  /** The start time, ISO 8601. */
  readonly startedAt: string;
  readonly machine: Machine;
  readonly shape: LoadSettings;
  readonly runs: number;
  /** The NODE_OPTIONS of Kontiki, if there were any. */
  readonly nodeOptions?: string;
  readonly limits: readonly Limit[];
  readonly compared: readonly Compared[];
  readonly failures: readonly Failure[];
}

/** Formats the report for a terminal. */
export function reportText(report: Report): string {
  return [
    ...facts(report),
    ...tablesOf(report).flatMap((table) => ['', plain(table)]),
    '',
    ...warnings(report).map((warning) => `Note: ${warning}`),
  ].join('\n');
}

/** Formats the report as a Markdown page. @param chartFiles  the names of the charts next to it */
export function reportMarkdown(report: Report, chartFiles: readonly string[]): string {
  return [
    '# Benchmarks',
    '',
    'Kontiki and etcd on one machine, taking turns: medians, and the ratio of the two. `npm run bench -- --save` measures',
    'anew and replaces this page.',
    '',
    `- ${report.startedAt.slice(0, 10)}`,
    ...facts(report).map((fact) => `- ${fact}`),
    ...warnings(report).map((warning) => `- **${warning}**`),
    '',
    ...chartFiles.flatMap((file) => [`![Ratio to etcd for each load](${file})`, '']),
    ...tablesOf(report).flatMap((table) => [markdown(table), '']),
    'Both servers sync every write to the disk and get the same prebuilt gRPC requests from the same load generator. A run counts only if every',
    'request was answered, and answered right. Definitions of the columns, and how disturbed runs are repeated:',
    '[tools/bench](../../tools/bench/README.md).',
    '',
  ].join('\n');
}

function tablesOf({ compared, limits }: Report): Table[] {
  const summaries = compared.map(summarize);
  return [
    ...(summaries.some(({ work }) => work.length > 0) ? [workTable(summaries, workFigures)] : []),
    ...summaries.filter(({ own }) => own.length > 0).map(ownTable),
    ...(limits.length === 0 ? [] : [limitsTable(limits)]),
  ];
}

/**
 * Writes the page, `README.md`, and its charts, and replaces those of an earlier run.
 * @returns the paths of the files
 */
export function saveReport(report: Report, folder: string): string[] {
  const drawn = charts(report.compared.map(summarize)).map(({ name, svg }): [string, string] => [`${name}.svg`, svg]);
  const page = reportMarkdown(
    report,
    drawn.map(([file]) => file),
  );
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  return [['README.md', page] as const, ...drawn].map(([name, text]) => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  });
}

function facts({ machine, shape, runs, nodeOptions }: Report): string[] {
  const gigabytes = Math.round(machine.memoryBytes / 1e9);
  return [
    `Kontiki ${machine.kontiki} on Node ${machine.node}, etcd ${machine.etcd}, ${machine.h2load}`,
    `${machine.cores} x ${machine.cpu}, ${gigabytes} GB, Linux ${machine.kernel}, ${machine.fileSystem}`,
    `${runs} ${runs === 1 ? 'run' : 'runs'} of about ${shape.seconds} s after a warm-up, ` +
      `${shape.connections} connections with ${shape.streams} streams (lists: 1)`,
    ...(nodeOptions === undefined ? [] : [`NODE_OPTIONS of Kontiki: ${nodeOptions}`]),
  ];
}

/** Warnings about conditions that affect the figures. */
export function warnings({ machine, compared, failures, runs }: Report): string[] {
  const found: string[] = [];
  if (machine.loadBefore > machine.cores / 4) {
    found.push(`the machine was busy with something else (load ${figure(machine.loadBefore)} before the first run)`);
  }
  if (runs < 3) found.push(`${runs === 1 ? 'one run says' : `${runs} runs say`} nothing about the spread`);
  if (machine.fileSystem.startsWith('tmpfs')) found.push('the directories were in memory: nothing waited for a disk');
  const others = compared.flatMap(({ runs: all }) => [...all.values()].flat()).map((run) => run.othersCores);
  const disturbed = others.filter((cores) => cores > DISTURBED_CORES);
  if (disturbed.length > 0) {
    found.push(
      `in ${disturbed.length} of ${others.length} runs other processes took up to ${figure(Math.max(...disturbed))} cores`,
    );
  }
  for (const { load, contestant, run, message } of failures) {
    found.push(`${load}, ${contestant}, run ${run + 1} failed: ${message.split('\n')[0]}`);
  }
  for (const { load, runs: byContestant } of compared) {
    for (const [name, list] of byContestant) {
      const most = Math.max(0, ...list.map((run) => run.generatorCores));
      if (most > 0.9)
        found.push(`${load.title}, ${name}: the load generator took ${figure(most)} cores and may be the limit`);
    }
  }
  return found;
}
