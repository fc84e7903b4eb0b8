import { lock, withLock } from '@kontiki/client/recipes';
import { client } from '../client.js';

{
  await using held = await lock(client, 'jobs/report', { wait: '30s', ttl: '20s' });
  const write = client.txn().if(() => [held.guard]);
  const { succeeded } = await write.then((t) => [t.put('report', 'done')]).commit();
  console.log(succeeded, held.fencingToken > 0);
}
console.log(await withLock(client, 'jobs/report', async ({ signal }) => signal.aborted));
