import { createServer, type Server } from 'node:net';

/** Above the ports of Kubernetes' programs, and below those that the kernel gives to outgoing connections. */
const FIRST_PORT = 11_008;
const END_PORT = 32_768;
const BLOCK_SIZE = 64;
const BLOCKS = (END_PORT - FIRST_PORT) / BLOCK_SIZE;
/** With so many reserved, a process uses its ports again. */
const MAX_BLOCKS = 16;

/** The reserved ports, the least recently returned first. */
const reserved: number[] = [];
let unused = 0;

/**
 * Returns different loopback TCP ports that nothing listens on, and that no other process gets from this function
 * while the caller's lives: a server that is stopped for a while finds its port free again.
 *
 * Ports are reserved in blocks, by listening on the first port of the block. The kernel ends that with the process.
 */
export async function freePorts(count: number): Promise<number[]> {
  const ports = new Set<number>();
  for (let tried = 0; ports.size < count; tried++) {
    if (tried === MAX_BLOCKS * BLOCK_SIZE) throw new Error(`there are no ${count} free ports`);
    if (unused === 0 && reserved.length < MAX_BLOCKS * (BLOCK_SIZE - 1)) await reserveBlock();
    const port = reserved.shift()!;
    reserved.push(port);
    unused = Math.max(0, unused - 1);
    const server = await listen(port);
    if (server === undefined) continue;
    await new Promise((resolve) => server.close(resolve));
    ports.add(port);
  }
  return [...ports];
}

async function reserveBlock(): Promise<void> {
  const start = Math.floor(Math.random() * BLOCKS);
  for (let i = 0; i < BLOCKS; i++) {
    const first = FIRST_PORT + ((start + i) % BLOCKS) * BLOCK_SIZE;
    const lock = await listen(first);
    if (lock === undefined) continue;
    lock.unref();
    reserved.unshift(...Array.from({ length: BLOCK_SIZE - 1 }, (_, n) => first + 1 + n));
    unused += BLOCK_SIZE - 1;
    return;
  }
  throw new Error(`other processes have reserved all ports from ${FIRST_PORT} to ${END_PORT}`);
}

/** @returns undefined if the port is in use */
function listen(port: number): Promise<Server | undefined> {
  return new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy());
    server.once('error', () => resolve(undefined));
    server.listen(port, '127.0.0.1', () => resolve(server));
  });
}
