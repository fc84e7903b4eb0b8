import { type Client, createClient } from '@kontiki/client';
import { election, whileLeader } from '@kontiki/client/recipes';

export async function run(client: Client, print: (line: string) => void): Promise<void> {
  const stop = new AbortController();
  const work = (name: string): Promise<void> =>
    whileLeader(
      client,
      'cleaning',
      async (signal, leadership) => {
        print(`${name} cleans`);
        // The transaction only succeeds as long as this worker is the leader.
        const entry = client.txn().if(() => [leadership.guard]);
        await entry.then((t) => [t.put('cleaned-by', name)]).commit({ signal });
        if (!signal.aborted) await new Promise((resolve) => signal.addEventListener('abort', resolve, { once: true }));
      },
      { value: name, signal: stop.signal },
    );

  await using log = client.watch('cleaned-by');
  await log.ready();
  const entries = log[Symbol.asyncIterator]();

  const ann = work('ann');
  const { value: first } = await entries.next();
  const bob = work('bob');
  // When the second worker is a candidate, the leader's lease is revoked.
  for await (const _ of client.watch({ prefix: 'cleaning/' }, { from: first!.revision + 1 })) break;
  const leader = await election(client, 'cleaning').leader();
  print(`${leader!.value} loses its lease`);
  await client.leases.revoke(leader!.lease!);

  await entries.next();
  stop.abort();
  await Promise.allSettled([ann, bob]);
}

if (process.argv[1] === import.meta.filename) {
  await using client = createClient({ endpoints: process.env['ETCD'] ?? 'http://127.0.0.1:2379' });
  await run(client, console.log);
}
