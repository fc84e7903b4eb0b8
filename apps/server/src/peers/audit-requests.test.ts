import type { HttpRequest, HttpResponse } from '@kontiki/daemon/http';
import { expect, it } from 'vitest';
import { AuditRequests } from './audit-requests.js';

it('accepts a ticket once, and only on the member that it was made for', async () => {
  const statuses: number[] = [];
  const get = async (member: number, url: string): Promise<HttpResponse> => {
    const [path, query] = url.split('?');
    const request = { method: 'GET', query: new URLSearchParams(query) } as HttpRequest;
    return (await members[member]!.routes.get(path!)!(request)) as HttpResponse;
  };
  const text = async ([member]: readonly string[], url: string): Promise<string | undefined> => {
    if (member === '0') return String((await get(0, url)).body);
    for (const each of [2, 1, 1]) statuses.push((await get(each, url)).status);
    return undefined;
  };
  const ids = [0n, 1n, 2n];
  const members: readonly AuditRequests[] = ids.map(
    (memberId) =>
      new AuditRequests({
        memberId,
        remote: { text },
        searchOwn: async () => ({ problem: 'off' }),
        members: () => ids.map((id) => ({ id, peerUrls: [String(id)] })),
        createTicket: () => 'ticket',
      }),
  );
  expect(await members[0]!.search(new URLSearchParams('member=1'))).toBe('{"problem":"unsupported"}');
  expect(statuses).toEqual([403, 200, 403]);
});
