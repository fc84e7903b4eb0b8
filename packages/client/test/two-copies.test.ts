import { expect, it, vi } from 'vitest';
import { TestEnvironment } from './support/environment.js';

it.each([true, false])(
  'the recipes of one copy of the package accept the client of another, with recover: %s',
  async (recover) => {
    const environment = new TestEnvironment();
    const client = environment.client();
    client.on('retry', () => {});
    vi.resetModules();
    const { discover, register } = await import('../src/recipes/index.js');
    await client.put('api/before', 'no instance');
    await register(client, 'api', { address: 'a:1' });
    await using found = await discover(client, 'api', { recover });
    await found.waitForRevision((await client.put('api/after', 'no instance')).revision);
    expect(found.values().map(({ value }) => value.address)).toEqual(['a:1']);
    await environment.close();
  },
);
