import { type Client, createClient } from '@kontiki/client';
import { type Lock, lock } from '@kontiki/client/recipes';
import { ManualClock, memoryEtcd } from '@kontiki/client/testing';

const time = new ManualClock();
const etcd = memoryEtcd({ clock: time });
const start = (clock: ManualClock): Client => createClient({ endpoints: 'memory', transport: etcd.connect, clock });

const stopped = start(new ManualClock()); // this process is paused …
const slow = await lock(stopped, 'invoice/7', { ttl: '10s' });
const running = start(time); // … and this one is not
const waiting = lock(running, 'invoice/7', { ttl: '10s' });
await time.advance(15_000);
const quick = await waiting;
console.log('former holder knows:', slow.signal.aborted);

const write = async (client: Client, held: Lock): Promise<boolean> => {
  const conditional = client.txn().if(() => [held.guard]);
  return (await conditional.then((t) => [t.put('invoices/7', 'sent')]).commit()).succeeded;
};
console.log('writes to the cluster:', await write(stopped, slow), await write(running, quick));

let latest = 0;
const accept = (token: number): boolean => token >= latest && (latest = token) > 0;
console.log('writes to other systems:', accept(quick.fencingToken), accept(slow.fencingToken));
