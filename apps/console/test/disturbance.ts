import { fork } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ConsolePage } from './console-page.js';

const PHASE_MS = 2000;

/**
 * Prints the p99 of another client's puts while the member is calm, and while it answers the page's requests for a
 * table or for sizes, one after the other without a pause. The phases alternate, so that noise meets all of them.
 */
export async function measureDisturbance(web: ConsolePage, endpoint: string, rounds: number): Promise<void> {
  const query = `separator=${encodeURIComponent(btoa('/'))}&counts=true&details=true`;
  const list = (prefix: string): Promise<unknown> =>
    fetch(`${web.url}/console/keys.json?${query}&prefix=${encodeURIComponent(btoa(prefix))}`).then((response) =>
      response.arrayBuffer(),
    );
  const phases = Object.entries<() => Promise<unknown>>({
    calm: () => sleep(PHASE_MS),
    'table of folders': () => list(''),
    'table of keys': () => list('flat/'),
    'sizes of all keys': () => web.call('kv/usage', { separator: btoa('/') }),
  }).map(([title, request]) => ({ title, request, puts: [] as number[], requests: [] as number[] }));
  const writer = fork(new URL('writer.ts', import.meta.url), [endpoint]);
  const take = async (): Promise<readonly number[]> => {
    writer.send('take');
    return (await once(writer, 'message'))[0];
  };
  try {
    await sleep(2 * PHASE_MS);
    for (let round = 0; round < rounds; round++) {
      for (const { request, puts, requests } of phases) {
        await take();
        for (const endMs = performance.now() + PHASE_MS; performance.now() < endMs - 5; ) {
          const startedMs = performance.now();
          await request();
          requests.push(performance.now() - startedMs);
        }
        puts.push(...(await take()));
      }
    }
  } finally {
    writer.disconnect();
  }
  const calmMs = quantile(phases[0]!.puts, 0.99);
  for (const { title, puts, requests } of phases) {
    const ms = quantile(puts, 0.99);
    const took =
      title === 'calm'
        ? ''
        : `; a request takes ${quantile(requests, 0.5).toFixed(0)} ms, at most ${quantile(requests, 1).toFixed(0)}`;
    console.log(
      `${title.padEnd(20)} p99 of ${puts.length} puts: ${ms.toFixed(1)} ms, ${(ms / calmMs).toFixed(2)} of calm${took}`,
    );
  }
}

export function quantile(numbers: readonly number[], share: number): number {
  return numbers.toSorted((a, b) => a - b)[Math.min(Math.floor(numbers.length * share), numbers.length - 1)]!;
}
