import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { TestEnvironment } from '../../../test/support/environment.js';
import type { Client } from '../../client.js';
import { election, openSession } from '../index.js';

let environment: TestEnvironment;
let client: Client;
beforeEach(() => {
  environment = new TestEnvironment();
  client = environment.client();
});
afterEach(() => environment.close());

describe('an election', () => {
  it('is won in the order of the requests, and observers see the leader', async () => {
    const race = election(client, 'leader');
    const seen: (string | undefined)[] = [];
    const observer = new AbortController();
    const observing = (async () => {
      for await (const leader of race.observe({ signal: observer.signal })) seen.push(leader?.value);
    })();
    await environment.clock.advance(0);
    const ann = await race.campaign('ann');
    expect(await client.get(ann.key)).toMatchObject({ value: 'ann', createRevision: ann.fencingToken });
    const bob = election(environment.client(), 'leader').campaign('bob');
    await environment.clock.advance(1_000);
    expect((await race.leader())?.value).toBe('ann');
    await ann.proclaim('ann is ready');
    await environment.clock.advance(0);
    await ann.resign();
    const term = await bob;
    expect((await race.leader())?.value).toBe('bob');
    await environment.clock.advance(0);
    await term.resign();
    await environment.clock.advance(0);
    expect(await race.leader()).toBeUndefined();
    observer.abort();
    await expect(observing).rejects.toMatchObject({ code: 'CANCELED' });
    expect(seen).toEqual([undefined, 'ann', 'ann is ready', 'bob', undefined]);
  });

  it('continues if the leader fails, and the former leader cannot proclaim', async () => {
    const ann = await election(client, 'leader').campaign('ann', { ttl: '5s' });
    const bob = election(environment.client(), 'leader').campaign('bob');
    await environment.clock.advance(0);
    await client.leases.revoke(ann.queuedKey.session.lease.id);
    await bob;
    await expect(ann.proclaim('me')).rejects.toMatchObject({ code: 'LEASE_LOST' });
  });

  it('can be resumed after a restart with the lease id', async () => {
    const before = await openSession(client, { ttl: '10s' });
    const ann = await election(client, 'leader').campaign('ann', { session: before });
    await client.close();

    const again = environment.client();
    await using session = await openSession(again, await again.leases.adopt(before.lease.id));
    const race = election(again, 'leader');
    const resumed = await race.resume(session);
    expect(resumed?.fencingToken).toBe(ann.fencingToken);
    await using stranger = await openSession(again);
    expect(await race.resume(stranger)).toBeUndefined();
    await resumed?.proclaim('ann again');
    expect((await race.leader())?.value).toBe('ann again');
    await resumed?.resign();
    expect(await race.leader()).toBeUndefined();
  });

  it('gives a slow observer the latest state', async () => {
    await using ann = await election(client, 'leader').campaign('1');
    const leaders = election(client, 'leader').observe();
    expect((await leaders.next()).value).toMatchObject({ value: '1' });
    for (const value of ['2', '3', '4']) await ann.proclaim(value);
    await environment.clock.advance(0);
    expect((await leaders.next()).value).toMatchObject({ value: '4' });
    await leaders.return();
  });
});
