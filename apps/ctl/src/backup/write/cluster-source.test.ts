import { Deferred } from '@kontiki/std';
import { expect, it, onTestFinished, vi } from 'vitest';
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

it('asks for many leases at once without a warning about a leak', async () => {
  const warn = vi.spyOn(process, 'emitWarning');
  onTestFinished(() => warn.mockRestore());
  const client = { endpoints: ['a:1'], stream: async () => ({ receive: () => new Deferred().promise }) };
  const call = async (_method: unknown, _request: unknown, { signal }: { signal: AbortSignal }): Promise<unknown> => {
    signal.addEventListener('abort', () => {});
    return {};
  };
  const connection = await new ClusterSource({ client, call } as never).connect(new AbortController().signal);
  await Promise.all(Array.from({ length: 50 }, (_, i) => connection.leaseTtl(BigInt(i))));
  expect(warn).not.toHaveBeenCalled();
});

it('connects past a joining member, and does not wait for it again', async () => {
  const client = { endpoints: ['joining:1', 'b:1'], stream: async () => ({ receive: () => new Deferred().promise }) };
  const called: string[] = [];
  const call = async (_method: unknown, _request: unknown, { endpoint }: { endpoint: string }): Promise<unknown> => {
    called.push(endpoint);
    if (endpoint === 'joining:1') throw new Error('context deadline exceeded');
    return { header: { memberId: 1n } };
  };
  const metrics = async (endpoint: string) =>
    new Map([['kontiki_server_client_gate{state="serving"}', Number(endpoint === 'b:1')]]);
  const connection = await new ClusterSource({ client, call, metrics } as never).connect(new AbortController().signal);
  await connection.processes();
  expect(called).toEqual(['joining:1', 'b:1', 'b:1']);
});
