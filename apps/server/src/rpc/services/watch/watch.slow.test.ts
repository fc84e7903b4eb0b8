import { AuthState } from '@kontiki/auth';
import { MvccStore } from '@kontiki/mvcc';
import { openMemoryBackend } from '@kontiki/mvcc/testing';
import { rpc } from '@kontiki/proto';
import { EncodedParts } from '@kontiki/rules';
import { concat, SeededRandom } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { MemberParts } from '../../../member-parts.js';
import { immediatePlans } from '../../../testing/immediate-scheduler.js';
import type { StreamCall, StreamHandler } from '../../service.js';
import { watchService } from './watch.js';

const VALUE_BYTES = 10_000;
const PUTS = 800;
const PROGRESS_MS = 600_000;
/** What may wait for the watchers of one range, with what an event weighs besides. */
const WAITING_MAX_BYTES = 4.5 * 2 ** 20;

type Stream = StreamCall<rpc.WatchRequest, rpc.WatchResponse>;

/** A client that watches all keys, and reads when the test calls it. */
class Watching {
  readonly revisions: number[] = [];
  /** Responses without events. */
  notifications = 0;
  /** Responses that are sent but not read. */
  unread = 0;
  #reads: boolean;
  #drained: (() => void)[] = [];
  #leave: (() => void)[] = [];

  constructor(handler: StreamHandler<rpc.WatchRequest, rpc.WatchResponse>, reads: boolean) {
    this.#reads = reads;
    const value = rpc.WatchCreateRequest.fromPartial({
      key: Uint8Array.of(0),
      rangeEnd: Uint8Array.of(0),
      progressNotify: true,
    });
    const stream: Partial<Stream> = {
      receive: async (take) => take({ requestUnion: { $case: 'createRequest', value } }),
      onCancel: (callback) => void this.#leave.push(callback),
      write: (response) => {
        this.#hear(response instanceof EncodedParts ? rpc.WatchResponse.decode(concat(response.parts)) : response);
        if (!this.#reads) this.unread++;
        return this.#reads;
      },
      drained: () => new Promise((resolve) => (this.#reads ? resolve() : this.#drained.push(resolve))),
    };
    void handler(stream as Stream);
  }

  readAll(): void {
    this.#reads = true;
    this.unread = 0;
    for (const resolve of this.#drained.splice(0)) resolve();
  }

  leave(): void {
    for (const callback of this.#leave) callback();
  }

  #hear({ events, created }: rpc.WatchResponse): void {
    if (!created && events.length === 0) this.notifications++;
    for (const { kv } of events) this.revisions.push(kv!.modRevision);
  }
}

let clock: ManualClock;
let store: MvccStore;
let open: (reads: boolean) => Watching;

beforeEach(async () => {
  clock = new ManualClock();
  store = await MvccStore.open({ backend: await openMemoryBackend({ clock }), clock });
  const member = {
    consensus: {
      clusterId: 5n,
      memberId: 6n,
      term: () => 3,
      revision: () => store.revision,
    },
    store,
    auth: new AuthState(),
  } as unknown as MemberParts;
  const { handlers } = watchService(member, {
    plans: immediatePlans(),
    progressNotifyMs: PROGRESS_MS,
    fragmentBytes: 1_500_000,
    clock,
    random: new SeededRandom(1),
    streams: { add: () => {} },
    events: { add: () => {} },
  });
  open = (reads) => new Watching(handlers.watch as StreamHandler<rpc.WatchRequest, rpc.WatchResponse>, reads);
});
afterEach(() => store.close());

/** Resolves when the work of this event-loop iteration is done. */
const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

it('a client that does not read uses bounded memory, and does not delay others', async () => {
  const slow = open(false);
  const quick = open(true);
  await turn();
  const revisions: number[] = [];
  for (let i = 0; i < PUTS; i++) {
    revisions.push(store.put(`k${i % 100}`, new Uint8Array(VALUE_BYTES)).revision);
    await turn();
    expect(quick.revisions.length).toBe(i + 1);
    expect(slow.unread).toBeLessThanOrEqual(1);
    expect(store.watchStatus.pendingBytes).toBeLessThan(WAITING_MAX_BYTES);
  }
  expect(store.watchStatus).toMatchObject({ watchers: 2, lagging: 1 });

  slow.readAll();
  while (slow.revisions.length < PUTS) await turn();
  expect(slow.revisions).toEqual(revisions);
  expect(quick.revisions).toEqual(revisions);
  for (const client of [slow, quick]) client.leave();
  await turn();
  expect(store.watchStatus).toMatchObject({ watchers: 0, pendingBytes: 0 });
});

it('an idle watcher gets its first progress notification after one interval, and none in an interval with events', async () => {
  const watching = open(true);
  // With the jitter, which is at most a tenth.
  const interval = PROGRESS_MS * 1.1;
  await clock.advance(interval);
  expect(watching.notifications).toBe(1);
  store.put('k', new Uint8Array(1));
  await clock.advance(interval);
  expect(watching.notifications).toBe(1);
  await clock.advance(interval);
  expect(watching.notifications).toBe(2);
  watching.leave();
});
