import { StatusCode } from '@kontiki/grpc/client';
import { SeededRandom } from '@kontiki/std';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { CheckingClient, type WatchOptions } from '../testing/checking-client.js';
import { type FakeStream, fakeCluster, LOST, NO_LEADER, settled } from '../testing/fake-servers.js';
import { History, WatchModel } from '../testing/watch-model.js';
import { Watches } from './watches.js';

/** A proxy in front of three servers with one history. */
class World {
  readonly cluster = fakeCluster();
  readonly history = new History();
  readonly watches = new Watches(this.cluster);
  readonly clients: CheckingClient[] = [];
  isPermitted = true;
  readonly #models = new WeakMap<FakeStream, WatchModel>();
  readonly #value: Uint8Array;

  constructor(valueBytes = 0) {
    this.#value = new Uint8Array(valueBytes);
  }

  /** One for each open stream. */
  get models(): WatchModel[] {
    return this.cluster.servers
      .flatMap(({ streams }) => streams)
      .map((stream) => {
        if (!this.#models.has(stream)) this.#models.set(stream, new WatchModel(this.history, stream, this.#value));
        return this.#models.get(stream)!;
      });
  }

  get serverWatchers(): number {
    return this.models.reduce((sum, { watchers }) => sum + watchers.size, 0);
  }

  connect(headers?: Readonly<Record<string, string>>): CheckingClient {
    const client = new CheckingClient(this.history, headers);
    client.stream.servedBy(this.watches.serve(client.stream.call));
    this.clients.push(client);
    return client;
  }

  /** Clients that watch a range, and share a watcher. */
  async sharing(count: number, range: string, options?: WatchOptions): Promise<CheckingClient[]> {
    const clients = Array.from({ length: count }, () => this.connect());
    for (const client of clients) client.watch(range, options);
    await this.settle();
    return clients;
  }

  /** Each text is a revision, which the servers send at once. */
  async write(...revisions: readonly string[]): Promise<void> {
    for (const keys of revisions) this.history.changes.push([...keys]);
    await this.settle();
  }

  loseServers(): void {
    for (const server of this.cluster.servers) server.fail(LOST, 'serves');
  }

  /** Lets a second pass, in which the servers keep up. */
  async settle(): Promise<void> {
    await settled();
    for (let round = 0; round < 10; round++) {
      for (const model of this.models) {
        for (let i = 0; i < 100; i++) model.handleRequest(this.isPermitted);
        for (const id of model.watchers.keys()) model.sendEvents(id);
        model.transmit();
      }
      await this.cluster.clock.advance(100);
    }
  }

  /** Checks that all open watchers are up to date. */
  expectComplete(): void {
    for (const client of this.clients.filter(({ stream }) => stream.outcome === undefined)) {
      for (const [id, { isOpen }] of client.watched) if (isOpen) client.checkComplete(id, this.history.revision + 1);
    }
    expect(this.clients.flatMap(({ violations }) => violations)).toEqual([]);
  }
}

const revisionsOf = ({ watched }: CheckingClient): number[] => watched.get(0n)!.events.map(({ revision }) => revision);
const progressOf = ({ responses }: CheckingClient): number[] =>
  responses.flatMap(({ created, canceled, events, header }) =>
    created || canceled || events.length > 0 ? [] : [header!.revision],
  );

describe('equal watchers', () => {
  it('are one on one stream, also with one from the past and one of the future, until their clients leave', async () => {
    const world = new World();
    const clients = await world.sharing(3, 'a');
    await world.write('a', 'a');
    clients.push(...(await world.sharing(1, 'a', { startRevision: 1 })));
    clients.push(...(await world.sharing(1, 'a', { startRevision: 5 })));
    await world.write('a', 'a');
    expect(clients.map(revisionsOf)).toEqual([...Array(4).fill([2, 3, 4, 5]), [5]]);
    expect([world.models.length, world.serverWatchers, world.watches.shared.watchers]).toEqual([1, 1, 4]);
    for (const { stream } of clients) stream.cancel();
    await world.settle();
    expect([world.models.length, world.watches.shared.watchers]).toEqual([0, 0]);
  });

  it('of different users are not shared', async () => {
    const world = new World();
    for (const token of ['x', 'y']) world.connect({ token }).watch('a');
    await world.settle();
    expect(world.serverWatchers).toBe(2);
  });

  it('are each checked by the server: a token that has expired gets no further one', async () => {
    const world = new World();
    await world.sharing(2, 'a');
    world.isPermitted = false;
    const [late] = await world.sharing(1, 'a');
    await world.write('a');
    expect(late!.responses).toMatchObject([{ watchId: -1n, canceled: true, cancelReason: 'denied' }]);
    world.expectComplete();
  });

  it('are all cancelled with the shared one', async () => {
    const world = new World();
    const clients = await world.sharing(2, 'a');
    const [model] = world.models;
    model!.respond({ watchId: [...model!.watchers.keys()][0]!, canceled: true, cancelReason: 'revoked' });
    await world.settle();
    for (const { responses } of clients) expect(responses[1]).toMatchObject({ watchId: 0n, cancelReason: 'revoked' });
    for (const { stream } of clients) expect(String(stream.outcome)).toContain('lost its permission');
  });

  it('do not suffer from one that asks for a compacted revision', async () => {
    const world = new World();
    await world.write('a', 'a', 'a');
    world.history.compacted = 4;
    const [stale, fresh] = [world.connect(), world.connect()];
    stale.watch('a', { startRevision: 2 });
    fresh.watch('a');
    await world.settle();
    await world.write('a');
    expect(stale.responses).toMatchObject([{ created: true }, { watchId: 0n, canceled: true, compactRevision: 4 }]);
    expect(revisionsOf(fresh)).toEqual([5]);
  });

  it('do not wait for a client that does not read, and the proxy keeps little for it', async () => {
    const world = new World(300_000);
    const [slow, fast] = (await world.sharing(2, 'a')) as [CheckingClient, CheckingClient];
    slow.stream.stopReading();
    for (let i = 0; i < 10; i++) await world.write('a');
    expect([revisionsOf(slow).length, revisionsOf(fast).length]).toEqual([1, 10]);
    // It has left the shared watcher, and gets no stream of its own before it reads.
    expect([world.watches.shared.watchers, world.serverWatchers]).toEqual([0, 1]);
    slow.stream.resumeReading();
    await world.write('a');
    await world.write('a');
    world.expectComplete();
    expect([world.watches.shared.watchers, world.serverWatchers]).toEqual([1, 1]);
  });

  it('that have stalled get no progress before their events, and none of these after a cancellation', async () => {
    const world = new World(300_000);
    const clients = await world.sharing(3, 'a');
    const [asking, cancelling] = clients as [CheckingClient, CheckingClient];
    for (const { stream } of [asking, cancelling]) stream.stopReading();
    for (let i = 0; i < 10; i++) await world.write('a');
    asking.requestProgress();
    cancelling.cancel(0n);
    await world.settle();
    for (const { stream } of clients) stream.resumeReading();
    await world.settle();
    world.expectComplete();
    expect([progressOf(asking), cancelling.responses.at(-1)!.canceled, world.serverWatchers]).toEqual([[11], true, 2]);
  });
});

describe.each([1, 2])('before the proxy stops (%i clients)', (count) => {
  it('watchers that have asked for progress get the present revision once, after their events', async () => {
    const world = new World();
    const clients = await world.sharing(count, 'a', { progressNotify: true });
    for (const client of clients) client.watch('c');
    const others = await world.sharing(count, 'a');
    world.history.changes.push(['a'], ['b'], ['b']);
    world.watches.notifyProgress();
    await world.settle();
    for (const { responses } of clients) expect(responses.at(-1)).toMatchObject({ watchId: 0n });
    expect([clients.map(progressOf), others.map(progressOf)]).toEqual([Array(count).fill([4]), Array(count).fill([])]);
    world.expectComplete();
  });

  it('a watcher of a future revision gets nothing', async () => {
    const world = new World();
    const clients = await world.sharing(count, 'a', { progressNotify: true, startRevision: 9 });
    world.watches.notifyProgress();
    await world.settle();
    expect(clients.flatMap(progressOf)).toEqual([]);
  });

  it('the last notification of a server that stops reaches the clients', async () => {
    const world = new World();
    const clients = await world.sharing(count, 'a', { progressNotify: true });
    await world.write('b');
    for (const model of world.models) {
      model.notifyProgress();
      model.transmit();
    }
    world.loseServers();
    await world.settle();
    expect(clients.map(progressOf)).toEqual(Array(count).fill([2]));
  });
});

describe('progress', () => {
  it('does not overtake the events that a lost server still owed', async () => {
    const world = new World();
    const [client] = await world.sharing(2, 'a');
    world.loseServers();
    world.history.changes.push(['a'], ['b']);
    world.connect().watch('c');
    client!.requestProgress();
    await world.settle();
    expect([revisionsOf(client!), progressOf(client!)]).toEqual([[2], [3]]);
    world.expectComplete();
  });

  it('is not held up by the watchers of others, nor by a compaction since the last event', async () => {
    const world = new World();
    const [client] = await world.sharing(2, 'a');
    await world.sharing(1, 'b', { startRevision: 1000 });
    await world.write('b', 'b', 'b');
    world.history.compacted = 4;
    client!.requestProgress();
    await world.settle();
    expect(progressOf(client!)).toEqual([4]);
  });

  it.each([1, 2])('is sent periodically on an idle cluster, also by the next server (%i clients)', async (count) => {
    const world = new World();
    const [client] = await world.sharing(count, 'a', { progressNotify: true });
    for (let round = 0; round < 4; round++) {
      if (round === 2) world.loseServers();
      await world.settle();
      for (const model of world.models) model.notifyProgress();
      await world.settle();
    }
    expect(progressOf(client!)).toEqual([1, 1, 1, 1]);
  });

  it('is dropped while a watcher is created again, which the server did not know when it responded', async () => {
    const world = new World();
    const [client] = await world.sharing(1, 'a');
    world.loseServers();
    world.history.changes.push(['a']);
    world.history.compacted = 2;
    await world.cluster.clock.advance(100);
    const [model] = world.models;
    model!.handleRequest();
    for (const id of model!.watchers.keys()) model!.sendEvents(id);
    // Unlike etcd, Kontiki does not count a compacted watcher.
    model!.respond({ watchId: -1n });
    await world.settle();
    expect([revisionsOf(client!), progressOf(client!)]).toEqual([[2], []]);
  });

  it('lets a watcher continue after a compaction up to the revision that it needs next', async () => {
    const world = new World();
    const [client] = await world.sharing(1, 'a');
    await world.write('b', 'b');
    client!.requestProgress();
    await world.settle();
    world.loseServers();
    world.history.compacted = 4;
    await world.write('a');
    expect(revisionsOf(client!)).toEqual([4]);
  });
});

describe('ids', () => {
  it('are given as by a server: not to rejected watchers, not twice, and not that of a compacted one', async () => {
    const world = new World();
    await world.write('a', 'a');
    world.history.compacted = 3;
    const client = world.connect();
    world.isPermitted = false;
    client.watch('a');
    await world.settle();
    world.isPermitted = true;
    client.watch('a', { watchId: 1n, startRevision: 1 });
    await world.settle();
    for (const watchId of [0n, 0n, 1n, 7n]) client.watch('b', { watchId });
    client.cancel(7n);
    client.watch('c', { watchId: 7n });
    await world.settle();
    const created = client.responses.filter((response) => response.created);
    expect(created.map(({ watchId }) => watchId)).toEqual([-1n, 1n, 0n, 2n, -1n, 7n, 7n]);
  });
});

describe.each([1, 2])('the stream of a client ends (%i clients)', (count) => {
  it('like a lost connection if the next server rejects a watcher, so that the client logs in again', async () => {
    const world = new World();
    const [client] = await world.sharing(count, 'a');
    world.isPermitted = false;
    world.loseServers();
    await world.settle();
    expect(client!.stream.outcome).toMatchObject({ grpcCode: StatusCode.Unavailable });
    expect(client!.responses).toHaveLength(1);
  });

  it('with "no leader" if it requires one and no server has one', async () => {
    const world = new World();
    const clients = Array.from({ length: count }, () => world.connect({ hasleader: 'true' }));
    for (const client of clients) client.watch('a');
    await world.settle();
    world.cluster.servers[0].fail(NO_LEADER);
    await world.write('a');
    expect(clients.map(revisionsOf)).toEqual(clients.map(() => [2]));
    for (const server of world.cluster.servers) server.fail(NO_LEADER);
    await world.settle();
    expect(clients.map(({ stream }) => stream.outcome)).toEqual(clients.map(() => NO_LEADER));
  });
});

it('in any order of steps, clients get each event once, true progress, and no needless compaction', async () => {
  const run = async (seed: number): Promise<void> => {
    const random = new SeededRandom(seed);
    const pick = <T>(all: readonly T[]): T | undefined => all[random.int(Math.max(1, all.length))];
    const world = new World(random.int(10) === 0 ? 200_000 : 0);
    const { history, cluster } = world;
    const options = { progressNotify: random.int(2) === 0, fragment: random.int(2) === 0 };
    const clients = Array.from({ length: 4 }, () => world.connect());
    for (let step = 0; step < 400; step++) {
      const [client, model, choice] = [pick(clients)!, pick(world.models), random.int(200)];
      if (choice < 10) {
        const startRevision = random.int(2) * (1 + random.int(history.revision + 3));
        client.watch(pick(['a', 'ac'])!, { ...options, startRevision });
      } else if (choice < 13) client.cancel(BigInt(random.int(6)));
      else if (choice < 17) clients[random.int(2)]!.requestProgress();
      else if (choice < 35) history.changes.push([...pick(['a', 'b', 'c', 'ab'])!]);
      else if (choice < 36) history.compacted = Math.max(history.compacted, history.revision - random.int(4));
      else if (choice < 38) world.loseServers();
      else if (choice < 40) client.stream.stopReading();
      else if (choice < 44) client.stream.resumeReading();
      else if (choice < 50) model?.notifyProgress();
      else if (choice < 70) await cluster.clock.advance(random.int(150));
      else if (choice < 115) for (let i = random.int(4); i >= 0; i--) model?.handleRequest();
      else if (choice < 160) model?.transmit(1 + random.int(8));
      else
        for (const id of model?.watchers.keys() ?? []) if (random.int(4) > 0) model!.sendEvents(id, 1 + random.int(9));
      await settled();
    }
    for (const { stream } of clients) stream.resumeReading();
    // Watchers of the future get no progress.
    await world.write('c', 'c', 'c', 'a');
    await world.settle();
    world.expectComplete();
    const watching = clients.filter(({ watched }) => [...watched.values()].some(({ isOpen }) => isOpen));
    for (const client of watching) client.requestProgress();
    await world.settle();
    expect(watching.map(({ awaitedProgress }) => awaitedProgress)).toEqual(watching.map(() => 0));
    expect(clients.map(({ stream }) => stream.outcome)).toEqual(clients.map(() => undefined));
    world.expectComplete();
    for (const { stream } of clients) stream.cancel();
    await world.settle();
    expect([world.models.length, world.watches.shared.watchers]).toEqual([0, 0]);
  };
  await fc.assert(fc.property(fc.noShrink(fc.nat()), run), {
    numRuns: Number(process.env['KONTIKI_HISTORIES'] ?? 100),
  });
}, 600_000);
