import { type Client, isEtcdError, type KeyValue } from '@kontiki/client';
import { type DeepPartial, rpc } from '@kontiki/proto';
import { between, chance, pick } from '@kontiki/sim/internal';
import type { Random } from '@kontiki/std';
import type { Version } from '../checks/key-model.js';
import { Watcher } from '../checks/watcher.js';
import { drawSpan } from './keys.js';
import { attempt, type User } from './workload.js';

const { watch } = rpc.WatchDefinition.methods;

/**
 * Streams on which watchers of the past, the present and the future come and go, with requests for progress. Some are
 * read slowly. The checks on the wire judge them; the last one stays open, and must get everything.
 */
export async function watchRequests(user: User): Promise<void> {
  const { random, cluster } = user;
  const client = user.connect();
  const { keys } = cluster.checks.model;
  const create = (random: Random): DeepPartial<rpc.WatchCreateRequest> => ({
    ...(chance(random, 300) ? { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) } : drawSpan(random)),
    ...(chance(random, 600) && { startRevision: Math.max(1, keys.revision + between(random, -40, 8)) }),
    ...(chance(random, 150) && { filters: [random.int(2) as rpc.WatchCreateRequest_FilterType] }),
    prevKv: chance(random, 400),
    progressNotify: chance(random, 400),
  });
  const usual = create(cluster.world.randomFor('usual watcher'));
  /** Equal watchers share their work, in a member and in the proxy. */
  const again = (): typeof usual => ({
    ...usual,
    startRevision: pick(random, [0, 0, 1, Math.max(0, keys.compactedRevision), keys.revision + 1]),
  });
  await user.repeat(300, async () => {
    const isPinned = chance(random, 500) && !cluster.settings.hasProxy;
    const stream = await client.stream(watch.path, isPinned ? user.anyVoter() : {});
    const send = (requestUnion: DeepPartial<rpc.WatchRequest>['requestUnion']): boolean =>
      stream.send(rpc.WatchRequest.encode(rpc.WatchRequest.create({ requestUnion } as never)).finish());
    const isSlow = chance(random, 300);
    // After its first request for progress, a stream of the proxy shares no watchers.
    const progressAfter = random.int(4);
    let [isOpen, created] = [true, 0];
    const read = async (): Promise<void> => {
      while ((await stream.receive()) !== undefined) if (isSlow) await user.think(2500);
    };
    void attempt(read()).then(() => (isOpen = false));
    if (cluster.settings.hasProxy && chance(random, 600)) {
      for (; created < 3; created++) {
        send({ $case: 'createRequest', value: created === 1 ? again() : { ...usual, startRevision: 0 } });
      }
      await user.think(2000);
    }
    while (isOpen && !user.signal.aborted) {
      if (created > 0 && chance(random, 600)) await user.think(1200);
      const kind = created === 0 ? 0 : random.int(12);
      if (kind < 4 && ++created)
        send({ $case: 'createRequest', value: chance(random, 500) ? create(random) : again() });
      else if (kind < 6) send({ $case: 'cancelRequest', value: { watchId: BigInt(random.int(created)) } });
      else if (kind === 11) stream.cancel();
      else if (created > progressAfter) send({ $case: 'progressRequest', value: {} });
    }
  });
}

/** A watch of the typed client, which resumes by itself. Its reader must not notice that. */
export async function typedWatch(user: User): Promise<void> {
  const { cluster } = user;
  let client = user.connect();
  let watcher: Watcher | undefined;
  user.expectations.push(() => watcher?.missing);
  const isRemoved = (url: string): boolean =>
    cluster.hosts.some((host) => host.clientUrl === url) &&
    cluster.members.every((member) => cluster.hostOf(member).clientUrl !== url);
  // A program whose members were all removed is started again, with the addresses of the new ones.
  user.process.clock.every(1000, () => {
    if (!client.endpoints.every(isRemoved)) return;
    void client.close();
    client = user.connect();
  });
  const follow = async (): Promise<void> => {
    while (!user.signal.aborted) {
      await attempt(watchOnce(user, client, (created) => (watcher = created)));
      watcher = undefined;
      await user.think(300);
    }
  };
  // It ends with the client.
  void follow();
}

async function watchOnce(user: User, client: Client, onWatcher: (watcher: Watcher) => void): Promise<void> {
  const { world, checks } = user.cluster;
  const [start, end] = pick(user.random, [
    ['k/', 'k0'],
    ['t/', 't0'],
    ['a', 'z'],
  ] as const);
  const from = chance(user.random, 500) ? Math.max(1, checks.model.keys.revision - user.random.int(20)) : undefined;
  const events = client.watch({ start, end }, { from, prevKv: true });
  let watcher: Watcher | undefined;
  try {
    const revision = await events.ready();
    const options = { name: user.name, span: { start, end }, from: from ?? revision + 1, hasPrevious: true };
    watcher = new Watcher(world, checks.model.keys, options);
    onWatcher(watcher);
    for await (const batch of events.batches()) {
      const changes = batch.events.map((event) => ({
        now: versionOf(event.type === 'put' ? event.kv : { ...DELETED, key: event.key, modRevision: event.revision }),
        before: event.prev && versionOf(event.prev),
      }));
      if (changes.length > 0) watcher.received(changes.at(-1)!.now.modRevision, changes);
    }
  } catch (error) {
    if (isEtcdError(error, 'COMPACTED')) watcher?.compacted(error.compactRevision!);
    throw error;
  }
}

const DELETED = { value: '', createRevision: 0, version: 0, lease: undefined };

function versionOf({ key, value, createRevision, modRevision, version, lease = 0n as never }: KeyValue): Version {
  return { key, value, createRevision, modRevision, version, lease };
}
