import { setTimeout as sleep } from 'node:timers/promises';
import { counter } from '@kontiki/client/recipes';
import type { Job } from './job.js';

/** Increments a counter that is shared by all programs. */
export async function count({ client, random, record, running, unique }: Job): Promise<void> {
  const total = counter(client, 'total');
  while (running()) {
    const by = unique();
    try {
      const sum = await total.add(by);
      record.additions.push({ counter: total.name, by, outcome: { kind: 'acked', sum } });
    } catch (error) {
      record.additions.push({ counter: total.name, by, outcome: record.fail('add', error) });
    }
    await sleep(random.int(200));
  }
}
