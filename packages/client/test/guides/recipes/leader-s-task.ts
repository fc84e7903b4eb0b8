import { whileLeader } from '@kontiki/client/recipes';
import { client } from '../client.js';

const done = await whileLeader(client, 'cleaner', async (signal, leadership) => {
  const clean = client.txn().if(() => [leadership.guard]);
  await clean.then((t) => [t.delete({ prefix: 'tmp/' })]).commit({ signal });
  return 'clean';
});
console.log(done);
