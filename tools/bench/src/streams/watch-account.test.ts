import { rpc } from '@kontiki/proto';
import { describe, expect, it } from 'vitest';
import { WatchAccount } from './watch-account.js';

const header = { clusterId: 2n ** 63n, memberId: 5n, revision: 300, raftTerm: 2 };

function events(watchId: bigint, ...revisions: number[]): Buffer {
  const kv = (modRevision: number) => ({ key: Buffer.from('k'), createRevision: 2, modRevision, version: 3 });
  const response = rpc.WatchResponse.fromPartial({
    header,
    watchId,
    events: revisions.map((revision, i) => ({ type: i % 2 === 0 ? 0 : 1, kv: kv(revision) })),
  });
  return Buffer.from(rpc.WatchResponse.encode(response).finish());
}

describe('the check of watch events', () => {
  it('counts the events of all watchers', () => {
    const received: number[] = [];
    const account = new WatchAccount(400, (revision) => received.push(revision));
    for (const message of [events(0n, 5, 6), events(300n, 5), events(0n, 200, 70_000)]) {
      expect(account.take(0, message, 0, message.length)).toBe(true);
    }
    expect(received).toEqual([5, 6, 5, 200, 70_000]);
    expect([account.events, account.allHeard]).toEqual([5, false]);
  });

  it('rejects duplicate and decreasing revisions', () => {
    for (const second of [5, 4]) {
      const account = new WatchAccount(10, () => {});
      const [first, again] = [events(3n, 5), events(3n, second)];
      account.take(0, first, 0, first.length);
      expect(() => account.take(0, again, 0, again.length)).toThrow(`revision ${second} after 5`);
      // Another watcher may receive it.
      account.take(1, again, 0, again.length);
    }
  });

  it('ignores responses without events', () => {
    const created = rpc.WatchResponse.encode(rpc.WatchResponse.fromPartial({ header, created: true })).finish();
    expect(new WatchAccount(1, () => {}).take(0, Buffer.from(created), 0, created.length)).toBe(false);
  });
});
