import { discover, register } from '@kontiki/client/recipes';
import { client } from '../client.js';

await using accounts = await discover(client, 'accounts');
const changes = accounts.changes();
const listed = await register(client, 'accounts', { address: '10.0.0.1:80', metadata: { zone: 'eu' } });
await changes.next();

const random = <T>(list: readonly T[]): T | undefined => list[Math.floor(Math.random() * list.length)];
console.log(random(accounts.values())?.value.address);

await listed.close();
await changes.next();
console.log(random(accounts.values())?.value.address);
