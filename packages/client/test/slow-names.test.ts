import dns from 'node:dns';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createClient } from '../src/index.js';

it('clients share the lookup of a slow name, and their timeouts name DNS as the cause', async () => {
  const lookup = vi.spyOn(dns, 'lookup').mockImplementation(() => {});
  const clients = ['http', 'http', 'https'].map((scheme) => createClient({ endpoints: `${scheme}://slow.test:2379` }));
  onTestFinished(async () => {
    for (const call of lookup.mock.calls) (call.at(-1) as (error: Error) => void)(new Error('no answer'));
    await Promise.all(clients.map((client) => client.close()));
    lookup.mockRestore();
  });
  // The first call may time out before the lookup has started.
  const fail = () =>
    Promise.all(clients.map((client) => client.put('a', '', { timeout: 200 }).catch((error) => error)));
  await fail();
  for (const error of await fail()) {
    expect(error).toMatchObject({ code: 'DEADLINE_EXCEEDED', message: expect.stringMatching(/DNS.* slow\.test/) });
  }
  expect(lookup).toHaveBeenCalledOnce();
});
