import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { rpc } from '@kontiki/proto';
import { until } from '@kontiki-tools/harness';
import type { BenchTarget } from '../bench-target.js';
import { UnaryCalls } from '../client/calls.js';
import { runLanes } from '../client/lanes.js';
import { keyOf, randomKey, randomValue } from '../key-space.js';
import type { LoadSettings } from '../load.js';
import { BenchServer } from '../server.js';
import type { NetworkVolume } from '../site.js';
import { type Event, type Timeline, type TracedCall, type TracedMember, timelineOf } from './timeline.js';

const PATH = '/etcdserverpb.KV/Put';
const PATIENCE_MS = 60_000;

/**
 * Sends puts of 1 KiB to three members, one at a time, and records the way of each.
 * @param volume  of each member; default: the temporary directory
 */
export async function tracePuts(
  contestant: BenchTarget,
  { connections, streams, seconds, warmUpSeconds }: LoadSettings,
  scratch: string,
  volume: NetworkVolume | undefined,
): Promise<readonly Timeline[]> {
  const stem = join(scratch, 'steps');
  const preload = `--import=${new URL('./preload.mjs', import.meta.url).href}`;
  const server = await BenchServer.start({
    contestant: { ...contestant, nodeOptions: [preload, contestant.nodeOptions ?? ''].join(' ').trim() },
    setup: { members: 3, ...(volume && { volume }) },
    env: { KONTIKI_BENCH_STEPS: stem },
  });
  const calls = await UnaryCalls.open(server, PATH);
  try {
    const lane = (done: () => void): void => calls.call(randomPut(), () => done());
    const lanes = Array.from({ length: connections * streams }, () => lane);
    await runLanes(lanes, warmUpSeconds);
    await runLanes([lane], warmUpSeconds);
    const files = server.members.map(({ pid }) => `${stem}.${pid}`);
    await signal(server, files, '.started');
    const traced = await callFor(calls, seconds);
    await signal(server, files, '');
    const members = server.members.map(
      ({ clientPort, peerPort }, i): TracedMember => ({
        clientPort,
        peerPort,
        dialedPort: server.site.dialedPorts[i]!,
        events: JSON.parse(readFileSync(files[i]!, 'utf8')) as Event[],
      }),
    );
    const leader = members.find(({ clientPort }) => server.endpoint.endsWith(`:${clientPort}`))!;
    const followers = members.filter((member) => member !== leader);
    return traced.map((call) => timelineOf(call, leader, followers)).filter((timeline) => timeline !== undefined);
  } finally {
    calls.close();
    await server.dispose();
  }
}

/** Each call begins after the response to the last one. */
async function callFor(calls: UnaryCalls, seconds: number): Promise<readonly TracedCall[]> {
  const traced: TracedCall[] = [];
  const endUs = nowUs() + seconds * 1e6;
  for (let sentUs = nowUs(); sentUs < endUs; sentUs = nowUs()) {
    const body = randomPut();
    const answeredUs = await new Promise<number>((resolve) => calls.call(body, () => resolve(nowUs())));
    if (calls.failure !== undefined) throw new Error(`the connection was lost: ${calls.failure}`);
    traced.push({ sentUs, answeredUs });
  }
  return traced;
}

async function signal({ members }: BenchServer, files: readonly string[], suffix: string): Promise<void> {
  for (const { pid } of members) process.kill(pid!, 'SIGUSR2');
  await until(() => files.every((file) => existsSync(file + suffix)), 'the traces', { timeoutMs: PATIENCE_MS });
}

function randomPut(): Uint8Array {
  return rpc.PutRequest.encode(rpc.PutRequest.create({ key: keyOf(randomKey()), value: randomValue(1024) })).finish();
}

function nowUs(): number {
  return Number(process.hrtime.bigint()) / 1e3;
}
