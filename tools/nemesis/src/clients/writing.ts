import { setTimeout as sleep } from 'node:timers/promises';
import { WRITTEN } from './check-writes.js';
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
    const one = { puts: [put], deletes: [] };
    const dice = random.int(100);
    let revision: number | undefined;
    if (dice < 40) revision = await record.write('put', one, () => client.put(key, put.value));
    else if (dice < 50) {
      revision = await record.write('create', one, async () => orNothing(await client.create(key, put.value)));
    } else if (dice < 65) {
      const ifModRevision = seen.get(key) ?? 0;
      const update = async () => orNothing(await client.update(key, put.value, { ifModRevision }));
      revision = await record.write('update', one, update);
    } else if (dice < 80) {
      await record.write('delete', { puts: [], deletes: [key] }, async () => {
        const { revision, deleted } = await client.delete(key);
        return { revision, deleted: deleted > 0 ? [key] : [] };
      });
    } else {
      const puts = Array.from({ length: 1 + random.int(20) }, (_, i) => putOf(keyOf(at + 1 + i)));
      await record.write('txn', { puts, deletes: [key] }, async () => {
        const { revision, results } = await client
          .txn()
          .then((t) => [t.delete(key), ...puts.map((each) => t.put(each.key, each.value))])
          .commit();
        return { revision, deleted: (results[0] as { readonly deleted: number }).deleted > 0 ? [key] : [] };
      });
    }
    if (revision !== undefined) seen.set(key, revision);
    await sleep(random.int(60));
  }
}

function orNothing(result: { readonly ok: boolean; readonly revision?: number }): { revision: number } | undefined {
  return result.ok ? { revision: result.revision! } : undefined;
}
