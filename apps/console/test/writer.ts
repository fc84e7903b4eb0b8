// Another client for large.ts, in a process of its own. It puts at a fixed rate, whether or not responses come, and
// answers each message with the durations of the puts since the last one.
import { createClient } from '@kontiki/client';

const INTERVAL_MS = 2;

const client = createClient({ endpoints: process.argv[2]! });
const value = new Uint8Array(100);
const durations: number[] = [];
let count = 0;
setInterval(async () => {
  const startedMs = performance.now();
  await client.put(`group-000/other-${count++ % 100}`, value);
  durations.push(performance.now() - startedMs);
}, INTERVAL_MS);
process.on('message', () => process.send!(durations.splice(0)));
process.on('disconnect', () => process.exit());
