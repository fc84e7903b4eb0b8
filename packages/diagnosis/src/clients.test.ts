import { expect, it } from 'vitest';
import { type ClientsPage, type ClientsReport, compareClients, listClients } from './clients.js';

const WATCHER = { ID: '1', watchCount: '1', watches: [{ key: btoa('k'), delivery: 'SENT' }] } as const;

function pageOf(revision: number, key: string, clients: ClientsPage['clients'] = []): ClientsPage {
  return { header: { revision: `${revision}` }, key: { key: btoa(key), changeRevision: `${revision}` }, clients };
}

function ask(answers: Readonly<Record<string, (key: string) => ClientsPage[]>>): Promise<ClientsReport> {
  const members = Object.keys(answers).map((name) => ({ name }));
  return listClients(members, btoa('k'), async ({ name }, key) => answers[name!]!(atob(key)));
}

it('joins the pages of a client, and names a member that does not answer', async () => {
  const silent = (): never => {
    throw new Error('refused');
  };
  const { members } = await ask({ b: silent, a: () => [pageOf(5, 'k', [WATCHER]), pageOf(5, 'k', [WATCHER])] });
  expect(members).toMatchObject([
    { name: 'a', clients: [{ watchCount: 2, watches: [{ kind: 'key' }, { kind: 'key' }] }] },
    { name: 'b', problem: 'refused', clients: [] },
  ]);
});

it('does not count an earlier change as the last one on a member that is behind', async () => {
  const { key, members } = await ask({ a: () => [pageOf(4, 'k', [WATCHER])], b: () => [pageOf(5, 'k', [WATCHER])] });
  expect(key?.changeRevision).toBe(5);
  expect(members.map(({ clients }) => clients[0])).toMatchObject([
    { pendingCount: 1, watches: [{ delivery: 'NOT_SENT' }] },
    { pendingCount: 0, watches: [{ delivery: 'SENT' }] },
  ]);
});

it('adds up the traffic of pages, and sorts by its rate, with a member that does not count last', async () => {
  const counted = (ID: string, requests: string, sentBytes: string, windowMs: string) =>
    ({ ...WATCHER, ID, recent: { requests, sentBytes, windowMs } }) as const;
  const proxy = pageOf(5, 'k', [counted('2', '60', '900', '20000')]);
  const { members } = await ask({
    a: () => [pageOf(5, 'k', [WATCHER])],
    b: () => [proxy, proxy],
    c: () => [pageOf(5, 'k', [counted('3', '100', '5', '10000'), counted('4', '0', '0', '10000')])],
  });
  const all = members.flatMap(({ clients }) => clients);
  expect(all[0]).not.toHaveProperty('recent');
  expect(all[1]!.recent).toEqual({ requests: 120, receivedBytes: 0, sentBytes: 1800, windowMs: 20_000 });
  expect(all.toSorted(compareClients('requests')).map(({ id }) => id)).toEqual([3, 2, 4, 1]);
  expect(all.toSorted(compareClients('bytes')).map(({ id }) => id)).toEqual([2, 3, 4, 1]);
});

it('asks a member again that has another holder of a lock', async () => {
  const behind = (key: string): ClientsPage[] => [key === 'k' ? pageOf(4, 'k/old', [WATCHER]) : pageOf(4, key)];
  const report = await ask({ a: behind, b: () => [pageOf(5, 'k/new')] });
  expect(report).toMatchObject({ key: { key: 'k/new' }, members: [{ clients: [] }, { clients: [] }] });
});

it('has only the latest renewer of a lease that was renewed through two members', async () => {
  const renewed = (agoMs: string) => () => [
    pageOf(5, 'k', [{ ID: '1', leaseCount: '1', renewals: [{ lease: '255', agoMs }] }]),
  ];
  const { members } = await ask({ a: renewed('30'), b: renewed('9000') });
  expect(members).toMatchObject([{ clients: [{ renewals: [{ lease: '00000000000000ff' }] }] }, { clients: [] }]);
});
