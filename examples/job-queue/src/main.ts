import { type Client, createClient, json } from '@kontiki/client';
import { openSession, queue } from '@kontiki/client/recipes';

interface Job {
  readonly square: number;
}

export async function run(client: Client, print: (line: string) => void): Promise<void> {
  const jobs = queue(client, 'jobs', json<Job>());
  for (const square of [2, 3, 4]) await jobs.put({ square }, { priority: 10 });
  await jobs.put({ square: 9 }, { priority: 1 });

  // A worker takes the job with the highest priority and fails.
  const lost = await openSession(client);
  const abandoned = await jobs.take({ session: lost });
  print(`a worker fails with job ${abandoned.value.square}`);
  await client.leases.revoke(lost.lease.id);

  await using session = await openSession(client);
  for (let left = await jobs.size(); left > 0; left--) {
    await using job = await jobs.take({ session });
    const { square } = job.value;
    // The result is written in the transaction that removes the job.
    await job.done([client.op.put(`squares/${square}`, `${square ** 2}`)]);
    print(`${square} x ${square} = ${square ** 2}`);
  }
  await client.delete({ prefix: 'squares/' });
}

if (process.argv[1] === import.meta.filename) {
  await using client = createClient({ endpoints: process.env['ETCD'] ?? 'http://127.0.0.1:2379' });
  await run(client, console.log);
}
