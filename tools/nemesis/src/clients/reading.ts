import { setTimeout as sleep } from 'node:timers/promises';
import { WRITTEN } from './evidence.js';
import type { Job } from './job.js';
import { entriesOf } from './record.js';
import type { Mirror } from './watching.js';

/** Reads lists in small pages, and a replica: each must be the complete state of one revision, and recent enough. */
export async function read({ name, client, random, record, running }: Job, mirror: Mirror): Promise<void> {
  /** The latest revision in any response to this program. */
  let own = 0;
  while (running()) {
    try {
      const serializable = random.int(2) === 0;
      const atLeast = serializable ? own : record.known;
      const pageSize = 50 + random.int(500);
      const { kvs, revision } = await client.list({ prefix: WRITTEN, pageSize, serializable }).all();
      const by = `${name}, ${serializable ? 'serializable ' : ''}list`;
      record.views.push({ by, prefix: WRITTEN, revision, atLeast, entries: entriesOf(kvs) });
      own = Math.max(own, revision);
    } catch (error) {
      // A compaction may interrupt a list.
      record.fail('list', error, 'COMPACTED');
    }
    const { known } = record;
    const signal = AbortSignal.timeout(3_000);
    await mirror.replica.waitForRevision(known, { signal }).then(
      () => record.views.push(mirror.view(known)),
      (error: unknown) => signal.aborted || record.fail('replica', error),
    );
    await sleep(500 + random.int(1_000));
  }
}
