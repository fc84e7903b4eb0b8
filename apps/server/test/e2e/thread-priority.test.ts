import { pbkdf2 } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { getPriority, platform } from 'node:os';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { ServerProcess } from '../../../../tools/harness/src/index.js';
import { lowerPriorityOfV8Threads } from '../../src/runtime/thread-priority.js';

const OWN = getPriority();
const LOWER = OWN + 10;

/** Niceness and CPU time, in hundredths of a second, of each thread except the main one, by its id. */
function threads(pid = process.pid) {
  const ids = readdirSync(`/proc/${pid}/task`).map(Number);
  return new Map(
    ids
      .filter((id) => id !== pid)
      .map((id) => {
        const stat = readFileSync(`/proc/${pid}/task/${id}/stat`, 'latin1');
        const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
        return [id, { niceness: Number(fields[16]), cpu: Number(fields[11]) + Number(fields[12]) }];
      }),
  );
}

/** @returns the niceness of the thread that does most of the work */
async function nicenessOfBusiestThreadFor(work: () => unknown) {
  const before = threads();
  for (;;) {
    await work();
    const used = [...threads()].map(([id, { niceness, cpu }]) => ({ niceness, cpu: cpu - (before.get(id)?.cpu ?? 0) }));
    const busiest = used.reduce((a, b) => (a.cpu > b.cpu ? a : b));
    // On a busy machine, threads with a low priority take long to get there.
    if (busiest.cpu > 5) return busiest.niceness;
  }
}

const isLinux = platform() === 'linux';

it.skipIf(!isLinux)('lowers the priority of four threads of a member', async () => {
  const server = await ServerProcess.start({ kind: 'kontiki' });
  try {
    expect([...threads(server.pid).values()].filter(({ niceness }) => niceness === LOWER)).toHaveLength(4);
  } finally {
    await server.dispose();
  }
});

it.skipIf(!isLinux)('lowers the priority of garbage collection, not that of work for requests', async () => {
  lowerPriorityOfV8Threads();
  const collecting = await nicenessOfBusiestThreadFor(() => {
    let objects = [];
    for (let i = 0; i < 2e7; i++) {
      objects.push({ i });
      if (objects.length === 1e6) objects = [];
    }
  });
  expect(collecting).toBe(LOWER);
  const hashing = await nicenessOfBusiestThreadFor(() =>
    Promise.all(Array.from({ length: 16 }, () => promisify(pbkdf2)('password', 'salt', 100_000, 32, 'sha256'))),
  );
  expect(hashing).toBe(OWN);
});
