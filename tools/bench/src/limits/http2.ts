import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { h2load } from '../h2load/h2load.js';
import { randomValue } from '../key-space.js';
import { cpuSecondsOf } from '../process-usage.js';
import { page, put, type RequestLoad } from '../requests.js';
import { percentile } from '../spread.js';
import { ChildServer } from './child-server.js';
import type { Limit } from './limit.js';

/** A server that responds to a load without processing it. */
interface NoopServer {
  readonly name: string;
  /** @see ChildServer.start */
  readonly server: string;
  readonly load: RequestLoad;
}

const idlers: readonly NoopServer[] = [
  { name: "answer a put over Node's HTTP/2, doing nothing", server: './http2-server.ts', load: put },
  { name: 'send a prepared list response from a bare Node socket', server: './page-server.ts', load: page },
];

/** Runs loads against servers that only send fixed responses. */
export async function http2Limits(
  connections: number,
  streams: number,
  seconds: number,
  scratch: string,
): Promise<Limit[]> {
  const limits: Limit[] = [];
  for (const idler of idlers) {
    const { load } = idler;
    limits.push(await limitOf(idler, connections, Math.min(streams, load.streamsMax ?? streams), seconds, scratch));
  }
  return limits;
}

async function limitOf(
  { name, server: source, load }: NoopServer,
  connections: number,
  streams: number,
  seconds: number,
  scratch: string,
): Promise<Limit> {
  const bodyFile = join(scratch, 'http2-body');
  writeFileSync(bodyFile, load.body(1, randomValue(load.valueBytes)));
  const server = await ChildServer.start(source);
  try {
    const url = `http://127.0.0.1:${server.port}${load.path}`;
    const common = { url, bodyFile, connections, streams, logFile: join(scratch, 'http2-log') };
    const warmUp = await h2load({ ...common, until: { seconds } });
    const requests = Math.max(connections * streams, Math.round(warmUp.log.lateRequestsPerSecond * seconds));
    const cpuBefore = cpuSecondsOf(server.pid) ?? 0;
    const { log } = await h2load({ ...common, until: { requests } });
    const cpuSeconds = (cpuSecondsOf(server.pid) ?? 0) - cpuBefore;
    return {
      name,
      perSecond: requests / log.seconds,
      p50Ms: percentile(log.latenciesUs, 0.5) / 1e3,
      p99Ms: percentile(log.latenciesUs, 0.99) / 1e3,
      cpuMicrosPerRequest: (cpuSeconds / requests) * 1e6,
    };
  } finally {
    await server.stop();
  }
}
