import { Deferred } from '@kontiki/std';
import { expect, it } from 'vitest';
import { ClusterSource } from './cluster-source.js';

it('a call ends with the connection, and does not wait for its member to return', async () => {
  const closed = new Deferred<undefined>();
  const client = { endpoints: ['a:1'], stream: async () => ({ receive: () => closed.promise }) };
  const call = async (
    { path }: { path: string },
    _: unknown,
    { signal }: { signal?: AbortSignal },
  ): Promise<unknown> =>
    path.endsWith('UserList') ? {} : new Promise((_, reject) => signal?.addEventListener('abort', reject));
  const connection = await new ClusterSource({ client, call } as never).connect(new AbortController().signal);
  const status = connection.status();
  closed.resolve(undefined);
  await expect(status).rejects.toThrow('the connection to a:1 has ended');
});
