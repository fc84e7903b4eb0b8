/**
 * Another client, in a process of its own. It gets one key again and again, sends a message when it has warmed up, and
 * answers each message with its p99 since the last.
 */
import { setTimeout } from 'node:timers/promises';
import { Client, ok } from '@kontiki-tools/harness';

/** Until V8 has compiled the code of a get in both processes, the p99 is several times as high. */
const WARM_UP_GETS = 12_000;

const client = new Client(process.argv[2]!);
const get = (): Promise<unknown> => ok(client.kv.range({ key: Buffer.from('probe') }, { timeoutMs: 600_000 }));
let latenciesMs: number[] = [];
/** A get that is still waiting counts too. */
let startedMs: number | undefined;

process.on('disconnect', () => process.exit());
process.on('message', () => {
  if (startedMs !== undefined) latenciesMs.push(performance.now() - startedMs);
  latenciesMs.sort((a, b) => a - b);
  process.send!({ p99Ms: latenciesMs[Math.floor(latenciesMs.length * 0.99)] ?? 0, maxMs: latenciesMs.at(-1) ?? 0 });
  latenciesMs = [];
});

for (let i = 0; i < WARM_UP_GETS; i++) await get();
process.send!('');
for (;;) {
  startedMs = performance.now();
  await get();
  latenciesMs.push(performance.now() - startedMs);
  startedMs = undefined;
  await setTimeout(1);
}
