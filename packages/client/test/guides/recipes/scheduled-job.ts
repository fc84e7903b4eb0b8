import { schedule } from '@kontiki/client/recipes';
import { client } from '../client.js';

const soon = new Date(Date.now() + 500);
const once = { nextRun: (after: Date) => (after < soon ? soon : null) }; // or new Cron('0 3 * * *')
const instance = () => schedule(client, 'reports', once, ({ time }) => console.log('run', +time === +soon));
await Promise.all([instance(), instance(), instance()]);
