import { createServer } from 'node:net';
import { expect, it } from 'vitest';
import { freePorts } from './free-ports.js';

it('returns different ports that are free', async () => {
  const ports = await freePorts(5);
  expect(new Set(ports).size).toBe(5);
  for (const port of ports) {
    await new Promise<void>((resolve, reject) => {
      const server = createServer();
      server.once('error', reject);
      server.listen(port, '127.0.0.1', () => server.close(() => resolve()));
    });
  }
});

it('never returns a port that another user of the function has, even if nothing listens on it', async () => {
  const taken: number[] = [];
  // Each copy of the module stands for a process. Without reservations, 20 of them would almost surely overlap.
  for (let copy = 0; copy < 20; copy++) {
    const other: { freePorts: typeof freePorts } = await import(/* @vite-ignore */ `./free-ports.ts?${copy}`);
    taken.push(...(await other.freePorts(60)));
  }
  expect(new Set(taken).size).toBe(taken.length);
});
