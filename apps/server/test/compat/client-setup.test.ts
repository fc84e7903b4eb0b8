import { type Client, createClient } from '@kontiki/client';
import { Authority, findEtcd, ServerProcess, type ServerTls } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

/** Servers that the client cannot use as it is set up: it says so at its first call, whichever server it is. */
describe.each(['kontiki', 'etcd'] as const)('a client that is set up wrong, at %s', (kind) => {
  const isThere = kind === 'kontiki' || findEtcd() !== undefined;
  const servers: ServerProcess[] = [];
  let tls: ServerTls;
  const start = async (options: { readonly tls?: ServerTls }): Promise<string> => {
    const server = await ServerProcess.start({ kind, ...options });
    servers.push(server);
    return new URL(server.clientUrl).host;
  };
  const say = async (client: Client): Promise<string> => {
    const error = await client.put('a', '1').then(String, (reason: unknown) => reason);
    await client.close();
    expect(error).toMatchObject({ code: 'MISCONFIGURED', attempts: 1 });
    return (error as Error).message;
  };

  beforeAll(async () => {
    const authority = await Authority.create('ours');
    const { cert, key } = await authority.issue({ addresses: ['127.0.0.1'] });
    tls = { cert, key, ca: authority.certificate };
  });
  afterAll(async () => {
    for (const server of servers) await server.dispose();
  });

  const works = it.skipIf(!isThere);

  works('is told whether there is TLS', async () => {
    const [secure, plain] = [await start({ tls }), await start({})];
    expect(await say(createClient({ endpoints: `http://${secure}` }))).toContain('write https://');
    expect(await say(createClient({ endpoints: `https://${plain}`, tls: { ca: tls.ca } }))).toContain('write http://');
    await using client = createClient({ endpoints: secure, tls: { ca: tls.ca } });
    await client.put('a', '1');
  });

  works('is told that it needs a certificate', async () => {
    const secure = await start({ tls: { ...tls, clients: tls } });
    expect(await say(createClient({ endpoints: secure, tls: { ca: tls.ca } }))).toContain('`tls.cert`');
    await using client = createClient({ endpoints: secure, tls });
    await client.put('a', '1');
  });
});
