import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ServerProcess } from '@kontiki-tools/harness';
import { LegitimateClient } from './legitimate-client.js';

/** A running flood of connections, in this or another process. */
export interface Attack {
  /** Number of open connections, and of all attempts. */
  counts(): { readonly open: number; readonly dials: number };
  stop(): void;
}

export interface ConnectionFloodTest {
  readonly server: ServerProcess;
  readonly attack: Attack;
  /** Called after each round of the legitimate clients. */
  isOver(): boolean;
}

/** The measured effect on the server and its legitimate clients. */
export interface Outcome {
  /** Number of open attack connections at the end, and of all attempts. */
  readonly open: number;
  readonly dials: number;
  /** Resident memory of the server before the flood, and its maximum, MB. */
  readonly beforeMegabytes: number;
  readonly mostMegabytes: number;
  /** Latencies of new clients, and of one that is already connected: milliseconds, ascending; Infinity if it was not served. */
  readonly arrivalsMs: readonly number[];
  readonly callsMs: readonly number[];
}

const PAUSE_MS = 50;

/** Measures legitimate clients during a connection flood. */
export async function runUnderAttack(
  { server, attack, isOver }: ConnectionFloodTest,
  beforeMegabytes: number,
): Promise<Outcome> {
  const client = new LegitimateClient(server.clientPort, server.clientTls!);
  const arrivalsMs: number[] = [];
  const callsMs: number[] = [];
  let mostMegabytes = 0;
  do {
    callsMs.push(await client.putAgain());
    arrivalsMs.push(await client.connectAndPut());
    mostMegabytes = Math.max(mostMegabytes, megabytesOf(server));
    await sleep(PAUSE_MS);
  } while (!isOver());
  client.close();
  const { open, dials } = attack.counts();
  attack.stop();
  const ascending = (values: number[]): readonly number[] => values.sort((a, b) => a - b);
  return {
    open,
    dials,
    beforeMegabytes,
    mostMegabytes,
    arrivalsMs: ascending(arrivalsMs),
    callsMs: ascending(callsMs),
  };
}

export function megabytesOf({ pid }: ServerProcess): number {
  const status = readFileSync(`/proc/${pid}/status`, 'latin1');
  return Number(/VmRSS:\s+(\d+)/.exec(status)?.[1]) / 1024;
}

/** @param share 0 for the minimum, 1 for the maximum */
export function quantile(ascending: readonly number[], share: number): number {
  return ascending[Math.round((ascending.length - 1) * share)] ?? Number.NaN;
}
