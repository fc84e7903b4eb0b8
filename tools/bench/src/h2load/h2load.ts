import { spawn, spawnSync } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import { cpuSecondsOf } from '../process-usage.js';
import { parseLog, type RequestLog } from './log.js';
import { parseTotals, type Totals } from './output.js';

export interface H2loadOptions {
  readonly url: string;
  readonly bodyFile: string;
  readonly connections: number;
  /** The number of requests in flight on each connection. */
  readonly streams: number;
  /** A number of requests; or a duration, after which pending requests are cancelled. */
  readonly until: { readonly requests: number } | { readonly seconds: number };
  /** The path for a log with a line per request; removed afterwards. */
  readonly logFile: string;
}

export interface H2loadRun {
  readonly totals: Totals;
  readonly log: RequestLog;
  /** The share of one core that the load generator used; near 1 it limited the measurement. */
  readonly generatorCores: number;
}

/** The time without any response after which a connection counts as failed. */
const INACTIVITY_SECONDS = 30;
const SAMPLE_MS = 100;

/** @returns for example `h2load nghttp2/1.52.0`; undefined if it is not installed */
export function h2loadVersion(): string | undefined {
  const { status, stdout } = spawnSync('h2load', ['--version'], { encoding: 'utf8' });
  return status === 0 ? stdout.trim() : undefined;
}

/** Runs h2load once over HTTP/2 without TLS, posting `bodyFile` as gRPC. @throws Error if the program fails */
export async function h2load(options: H2loadOptions): Promise<H2loadRun> {
  rmSync(options.logFile, { force: true }); // it appends
  try {
    const { totals, generatorSeconds } = await run([`--log-file=${options.logFile}`, ...argumentsOf(options)]);
    const log = parseLog(readFileSync(options.logFile, 'latin1'));
    return { totals, log, generatorCores: log.seconds === 0 ? 0 : generatorSeconds / log.seconds };
  } finally {
    rmSync(options.logFile, { force: true });
  }
}

/** The same without latencies. Their log is a system call for each request, with which h2load is slower than a fast server. */
export async function h2loadWithoutLog(options: H2loadOptions): Promise<Omit<H2loadRun, 'log'>> {
  const { totals, generatorSeconds } = await run(argumentsOf(options));
  return { totals, generatorCores: (generatorSeconds * totals.requestsPerSecond) / totals.done };
}

async function run(args: readonly string[]): Promise<{ readonly totals: Totals; readonly generatorSeconds: number }> {
  const child = spawn('h2load', args, { stdio: ['ignore', 'pipe', 'pipe'] });
  const kill = (): void => void child.kill('SIGKILL');
  process.once('exit', kill);
  let text = '';
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', (part) => (text += part));
  let generatorSeconds = 0;
  const sampler = setInterval(() => {
    generatorSeconds = (child.pid === undefined ? undefined : cpuSecondsOf(child.pid)) ?? generatorSeconds;
  }, SAMPLE_MS);
  try {
    const code = await new Promise<number | null>((resolve, reject) => {
      child.once('error', reject);
      child.once('close', resolve);
    });
    if (code !== 0) throw new Error(`h2load ended with code ${code}:\n${text.slice(-2_000)}`);
    return { totals: parseTotals(text), generatorSeconds };
  } finally {
    clearInterval(sampler);
    process.removeListener('exit', kill);
  }
}

function argumentsOf({ url, bodyFile, connections, streams, until }: H2loadOptions): string[] {
  return [
    ...('requests' in until ? [`--requests=${until.requests}`] : [`--duration=${Math.round(until.seconds * 1e3)}ms`]),
    `--clients=${connections}`,
    `--max-concurrent-streams=${streams}`,
    `--connection-inactivity-timeout=${INACTIVITY_SECONDS}`,
    `--data=${bodyFile}`,
    '--header=content-type: application/grpc',
    '--header=te: trailers',
    url,
  ];
}
