import { afterEach, beforeEach, expect, it } from 'vitest';
import { TestEnvironment } from '../../test/support/environment.js';

let environment: TestEnvironment;
beforeEach(() => {
  environment = new TestEnvironment();
});
afterEach(() => environment.close());

it('each change of a connection is reported once, and an error of the server is none', async () => {
  const client = environment.client();
  const seen: string[] = [];
  client.on('connection', ({ status, error }) => void seen.push(error?.code ?? status));
  await client.put('a', '1');
  environment.etcd.faults.answer('NoLeader', 2);
  await environment.until(client.get('a'));
  expect(seen).toEqual(['connected']);
  environment.etcd.faults.disconnect();
  environment.etcd.faults.refuse(3);
  await environment.until(client.get('a'));
  expect(seen).toEqual(['connected', 'UNAVAILABLE', 'connected']);
});

it('the status follows the connection until the client is closed', async () => {
  const client = environment.client();
  const seen = [client.status];
  client.on('status', (status) => void seen.push(status));
  await client.touch('missing').catch(() => undefined);
  environment.etcd.faults.disconnect();
  environment.etcd.faults.refuse(3);
  await environment.until(client.get('a'));
  await client.close();
  expect(seen).toEqual(['connecting', 'connected', 'disconnected', 'connected', 'closed']);
});
