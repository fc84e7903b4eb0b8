import { rpc } from '@kontiki/proto';
import { Deferred } from '@kontiki/std';
import { expect, it } from 'vitest';
import { WatchSession, type WatchStream } from './watch-session.js';

it.each([
  ['while the permission is checked', true],
  ['before its request is taken', false],
])('opens no watcher for a stream that ends %s', async (_when, enabled) => {
  let open = 0;
  const store = { watchers: { open: () => open++, cancel: () => void open-- } };
  const source = { store, auth: { enabled }, revision: () => 1, term: () => 1, memberId: 1n, clusterId: 1n };
  const options = { watchIds: { add() {} }, clock: { monotonic: () => 0 } };
  const [admitted, cancelled] = [new Deferred<void>(), new Deferred<void>()];
  let handled: unknown;
  const stream: WatchStream = {
    onCancel: (callback) => void cancelled.promise.then(callback),
    receive(take) {
      const value = { key: Uint8Array.of(1) };
      const request = rpc.WatchRequest.create({ requestUnion: { $case: 'createRequest', value } });
      handled = enabled ? take(request) : admitted.promise.then(() => take(request));
      return new Promise(() => {});
    },
    admission: { admit: () => admitted.promise, mustStill() {} },
    write: () => true,
    drained: async () => {},
  };
  const running = new WatchSession(source as never, options as never, stream).run();
  cancelled.resolve();
  await running;
  admitted.resolve();
  await handled;
  expect(open).toBe(0);
});
