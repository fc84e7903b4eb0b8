import { setTimeout as sleep } from 'node:timers/promises';
import { WRITTEN } from './evidence.js';
import type { Job } from './job.js';

/** Large enough that a list needs several pages. */
const KEYS = 200;

/** Makes puts, deletes and transactions of all kinds on its own keys. */
export async function write(job: Job): Promise<void> {
  const { client, random, record, running } = job;
  const seen = new Map<string, number>();
  const keyOf = (at: number): string => `${WRITTEN}${job.name}/${at % KEYS}`;
  const putOf = (key: string) => ({ key, value: `v${job.unique()}` });
  while (running()) {
    const at = random.int(KEYS);
    const key = keyOf(at);
    const put = putOf(key);
    const one = { kind: 'put', ...put, lease: 0n } as const;
    const percent = random.int(100);
    let revision: number | undefined;
    if (percent < 40) revision = await record.write('put', one, () => client.put(key, put.value));
    else if (percent < 50) {
      revision = await record.write('create', one, async () => orNothing(await client.create(key, put.value)));
    } else if (percent < 65) {
      const ifModRevision = seen.get(key) ?? 0;
      const update = async () => orNothing(await client.update(key, put.value, { ifModRevision }));
      revision = await record.write('update', one, update);
    } else if (percent < 80) {
      await record.write('delete', { kind: 'delete', prefix: key, single: true }, () => client.delete(key));
    } else {
      const puts = Array.from({ length: 1 + random.int(20) }, (_, i) => putOf(keyOf(at + 1 + i)));
      await record.write('txn', { kind: 'txn', puts, deletes: [key] }, () =>
        client
          .txn()
          .then((t) => [...puts.map((each) => t.put(each.key, each.value)), t.delete(key)])
          .commit(),
      );
    }
    if (revision !== undefined) seen.set(key, revision);
    await sleep(random.int(60));
  }
}

function orNothing(result: { readonly ok: boolean; readonly revision?: number }): { revision: number } | undefined {
  return result.ok ? { revision: result.revision! } : undefined;
}
