import { json } from '@kontiki/client';
import { openSession, queue } from '@kontiki/client/recipes';
import { client } from '../client.js';

const jobs = queue(client, 'jobs', json<{ resize: string }>());
await jobs.put({ resize: 'b.png' }, { priority: 9 });
await jobs.put({ resize: 'a.png' }, { priority: 1 });

await using session = await openSession(client);
for (let left = await jobs.size(); left > 0; left--) {
  await using job = await jobs.take({ session });
  console.log(job.value.resize);
  await job.done([client.op.put(`done/${job.value.resize}`, 'yes')]);
}
