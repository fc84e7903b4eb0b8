import { discover, register } from '@kontiki/client/recipes';
import { client } from '../client.js';

await using _listed = await register(client, 'users', { address: '10.0.0.1:80', metadata: { zone: 'eu' } });
await using users = await discover(client, 'users', { recover: true });
for (const { value } of users.values()) console.log(value.address, value.metadata);
