import { rpc } from '@kontiki/proto';
import { type LogFields, noopLogger } from '@kontiki/std';
import { expect, it } from 'vitest';
import { OwnAddress } from './own-address.js';
import { syncEndpoints } from './sync-endpoints.js';
import { fakeCluster } from './testing/fake-servers.js';

/** @returns the endpoints that the proxy uses afterwards, if they are replaced, and its log */
async function sync(members: readonly Partial<rpc.Member>[], needsTls = false) {
  let used: string[] | undefined;
  const lines: LogFields[] = [];
  const log = (message: string, fields?: LogFields): void => void lines.push({ message, ...fields });
  await syncEndpoints({
    upstream: {
      unary: async () =>
        rpc.MemberListResponse.encode(rpc.MemberListResponse.fromPartial({ members: [...members] })).finish(),
      use: (endpoints) => {
        used = endpoints.map(({ address }) => address);
        return false;
      },
    },
    own: await OwnAddress.of('127.0.0.1:9'),
    needsTls,
    logger: { ...noopLogger, debug: log, warn: log },
  });
  return { used, lines };
}

it('takes the URLs of voters that have started, except for the proxy itself, and logs them', async () => {
  const { used, lines } = await sync([
    { name: 'a', clientURLs: ['http://127.0.0.1:1', 'unix://a.sock:0'] },
    { name: 'b', clientURLs: ['http://127.0.0.1:2', 'http://127.0.0.1:9'] },
    { name: 'learner', clientURLs: ['http://127.0.0.1:3'], isLearner: true },
    { name: '', clientURLs: ['http://127.0.0.1:4'] },
  ]);
  expect(used).toEqual(['127.0.0.1:1', '127.0.0.1:2']);
  const endpoints = ['http://127.0.0.1:1', 'http://127.0.0.1:2'];
  expect(lines).toEqual([{ message: 'set etcd endpoints by autoSync', endpoints }]);
});

it('a proxy that uses TLS does not go over to plain text', async () => {
  const plain = { name: 'a', clientURLs: ['http://127.0.0.1:1'] };
  expect((await sync([plain, { name: 'b', clientURLs: ['https://127.0.0.1:2'] }], true)).used).toEqual(['127.0.0.1:2']);
  expect(await sync([plain], true)).toMatchObject({
    used: undefined,
    lines: [{ message: 'Auto sync endpoints failed.' }],
  });
});

it('logs at level info whenever the set of endpoints changes', async () => {
  const { upstream } = fakeCluster();
  const own = await OwnAddress.of('127.0.0.1:9');
  const levels: string[] = [];
  const logger = { ...noopLogger, info: () => levels.push('info'), debug: () => levels.push('debug') };
  for (const ports of [[1], [1, 2], [2, 1], [2], [1]]) {
    const members = ports.map((port) => ({ name: 'm', clientURLs: [`http://127.0.0.1:${port}`] }));
    const unary = async () => rpc.MemberListResponse.encode(rpc.MemberListResponse.fromPartial({ members })).finish();
    // The address of a fake server is its number.
    const use: typeof upstream.use = (endpoints) =>
      upstream.use(endpoints.map((each) => ({ ...each, address: each.address.at(-1)! })));
    await syncEndpoints({ upstream: { unary, use }, own, needsTls: false, logger });
  }
  expect(levels).toEqual(['info', 'info', 'debug', 'info', 'info']);
});
