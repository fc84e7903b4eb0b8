import { MvccStore } from '@kontiki/mvcc';
import { openMemoryBackend } from '@kontiki/mvcc/testing';
import { rpc } from '@kontiki/proto';
import { concat, Deferred, noopCounter, SeededRandom } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import type { WatchStream } from './watch-ports.js';
import { WatchSession } from './watch-session.js';
import { WatchStreams } from './watch-streams.js';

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

/** Serves one stream, and decodes what is written to it. */
async function served({
  hasWriteWith = false,
  refusal = (): string | undefined => undefined,
  admission = { admit: async () => {}, mustStill() {} } as WatchStream['admission'],
}) {
  const clock = new ManualClock();
  const store = await MvccStore.open({ backend: await openMemoryBackend({ clock }), clock });
  let changed: (concerns: (user: string) => boolean) => void;
  const auth = { enabled: false, onChange: (listener: typeof changed) => (changed = listener) };
  const source = { store, auth, revision: () => store.revision, term: () => 1, memberId: 1n, clusterId: 1n };
  const options = { clock, random: new SeededRandom(1), events: noopCounter, streams: noopCounter, refusal };
  const sent: (rpc.WatchResponse & { copiedItself?: true })[] = [];
  let take: (request: rpc.WatchRequest) => unknown;
  const stream: WatchStream = {
    onCancel() {},
    receive(given) {
      take = given;
      return new Promise(() => {});
    },
    admission,
    write: (response) =>
      sent.push('parts' in response ? rpc.WatchResponse.decode(concat(response.parts)) : response) > 0,
    drained: async () => {},
  };
  if (hasWriteWith) {
    stream.writeWith = (response) => {
      const buffer = new Uint8Array(3 + response.byteLength).fill(0xff);
      response.writeTo(buffer, 3);
      sent.push({ ...rpc.WatchResponse.decode(buffer.subarray(3)), copiedItself: true });
      return false;
    };
  }
  void new WatchStreams(source as never, options as never).serve(stream);
  const create = async (): Promise<void> => {
    await take(
      rpc.WatchRequest.create({ requestUnion: { $case: 'createRequest', value: { key: Uint8Array.of(97) } } }),
    );
    await new Promise(setImmediate);
  };
  const put = async (): Promise<void> => {
    store.put('a', Uint8Array.of(1));
    await new Promise(setImmediate);
  };
  const changeUser = (name: string): void => {
    auth.enabled = true;
    changed((user) => user === name);
  };
  return { sent, create, put, changeUser };
}

it.each([true, false])('sends each event once (the stream has `writeWith`: %s)', async (hasWriteWith) => {
  const { sent, create, put } = await served({ hasWriteWith });
  await create();
  await put();
  await put();
  expect(sent.slice(1).map(({ events, copiedItself = false }) => [events[0]!.kv!.modRevision, copiedItself])).toEqual([
    [2, hasWriteWith],
    [3, hasWriteWith],
  ]);
});

it('refuses further watchers with the reason, and keeps serving the others', async () => {
  let reason: string | undefined;
  const { sent, create, put } = await served({ refusal: () => reason });
  await create();
  reason = 'no memory';
  await create();
  await put();
  expect(sent).toMatchObject([
    { created: true, canceled: false, watchId: 0n },
    { created: true, canceled: true, watchId: -1n, cancelReason: 'no memory' },
    { watchId: 0n, events: { length: 1 } },
  ]);
});

it.each([
  [{ user: 'ann' }, [0, 2]],
  [undefined, [2, 4]],
])('checks the watchers of %o again only after a change that may concern them', async (by, expected) => {
  let checks = 0;
  const { create, changeUser } = await served({
    admission: { by, admit: async () => {}, mustStill: () => void checks++ },
  });
  await create();
  await create();
  const counts = ['bob', 'ann'].map((name) => {
    changeUser(name);
    return checks;
  });
  expect(counts).toEqual(expected);
});
