import { once } from 'node:events';
import { closeSync, constants, openSync, rmSync, writeFileSync, writeSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { openDelayedLink } from '@kontiki-tools/harness';
import { ROUND_TRIP_MS } from '../site.js';
import { spread } from '../spread.js';

const SAMPLES = 100;
const BLOCK = Buffer.alloc(4096, 1);
/** Two of three writes reach a follower: to the leader and back with the entry, then with its reply and the commit. */
const ROUND_TRIPS = 2;

/** The least that the median write to three members can take: one durable write, and the round trips between them. */
export async function writeLimitMs(directory: string): Promise<number> {
  return durableWriteMs(join(directory, 'limit')) + ROUND_TRIPS * (await roundTripMs());
}

/** Over blocks that exist, so that the file system has nothing to add. */
function durableWriteMs(path: string): number {
  writeFileSync(path, Buffer.alloc(SAMPLES * BLOCK.length), { flush: true });
  const file = openSync(path, constants.O_WRONLY | constants.O_DSYNC);
  const tookMs = Array.from({ length: SAMPLES }, (_, i) => {
    const startedAt = performance.now();
    writeSync(file, BLOCK, 0, BLOCK.length, i * BLOCK.length);
    return performance.now() - startedAt;
  });
  closeSync(file);
  rmSync(path);
  return spread(tookMs).median;
}

async function roundTripMs(): Promise<number> {
  const echo = createServer({ noDelay: true }, (socket) => socket.pipe(socket)).listen(0, '127.0.0.1');
  await once(echo, 'listening');
  const link = await openDelayedLink((echo.address() as AddressInfo).port, ROUND_TRIP_MS);
  const socket = connect({ port: link.port, host: '127.0.0.1', noDelay: true });
  try {
    const tookMs: number[] = [];
    while (tookMs.length < SAMPLES) {
      const startedAt = performance.now();
      socket.write('.');
      await once(socket, 'data');
      tookMs.push(performance.now() - startedAt);
    }
    return spread(tookMs).median;
  } finally {
    socket.destroy();
    await link.close();
    echo.close();
  }
}
