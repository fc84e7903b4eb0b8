import { writeFileSync } from 'node:fs';
import { rpc } from '@kontiki/proto';
import { keyOf, randomKey, randomValue } from '../key-space.js';
import { UnaryCalls } from './calls.js';

/**
 * A process that puts at a constant rate, whatever the server does: a client that waits for each response before the
 * next request would hide pauses. It prints a line when it starts; at the end of its standard input it waits for
 * pending responses, writes the file and exits.
 *
 * The file has pairs of 64-bit floats: when a put was sent, in milliseconds since 1970, and its latency in
 * milliseconds including retries; infinite if the connection was lost.
 *
 * node steady.ts <url> <puts a second> <connections> <file>
 */
const [url, rate, connections, file] = process.argv.slice(2) as [string, string, string, string];
const VALUES = 1_000;
const LAST_ANSWERS_MS = 30_000;
/** The delay before a refused put is repeated. */
const RETRY_MS = 100;

const values = Array.from({ length: VALUES }, () => randomValue());
const open = await Promise.all(
  Array.from({ length: Number(connections) }, () => UnaryCalls.open({ url }, '/etcdserverpb.KV/Put')),
);
const perMs = Number(rate) / 1e3;
const log: number[] = [];
let sent = 0;
let answered = 0;

const startedAt = performance.now();
const ticks = setInterval(() => {
  for (const due = Math.floor((performance.now() - startedAt) * perMs); sent < due; sent++) put(sent);
}, 1);
console.log('started');

process.stdin.resume();
process.stdin.once('end', () => {
  clearInterval(ticks);
  const stoppedAt = performance.now();
  const rest = setInterval(() => {
    if (answered < sent && performance.now() - stoppedAt < LAST_ANSWERS_MS) return;
    clearInterval(rest);
    const failures = new Set(open.flatMap(({ failure }) => failure ?? []));
    for (const failure of failures) console.error(`a connection was lost: ${failure}`);
    for (const connection of open) connection.close();
    writeFileSync(file, new Uint8Array(Float64Array.from(log).buffer));
  }, 10);
});

function put(number: number): void {
  const value = values[number % VALUES]!;
  const message = rpc.PutRequest.encode(rpc.PutRequest.create({ key: keyOf(randomKey()), value })).finish();
  const sentAt = performance.now();
  const connection = open[number % open.length]!;
  const ask = (): void =>
    connection.call(message, (answer) => {
      if (answer === undefined && connection.failure === undefined) {
        setTimeout(ask, RETRY_MS);
        return;
      }
      answered++;
      const took = answer === undefined ? Number.POSITIVE_INFINITY : performance.now() - sentAt;
      log.push(performance.timeOrigin + sentAt, took);
    });
  ask();
}
