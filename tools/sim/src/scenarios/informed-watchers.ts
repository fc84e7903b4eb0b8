import { rpc } from '@kontiki/proto';
import { chance } from '@kontiki/sim/internal';
import { fromLatin1 } from '@kontiki/std';
import type { Cluster } from '../cluster/cluster.js';
import { attempt, User } from '../workloads/workload.js';

/** A member that is cut off notices the silence, and then waits 30 s for a leader. */
const BOUND_MS = 50_000;

/**
 * A watcher of one key at each voter, for the rule that it gets a committed change or an error in bounded time while a
 * majority serves. It does not resume elsewhere, and opens a new stream after an error until the change is made.
 */
export class InformedWatchers {
  readonly #cluster: Cluster;
  readonly #done = new AbortController();
  readonly #watchers: { readonly name: string; revision: number; failures: number; cancel(): void }[];

  constructor(cluster: Cluster, key: string) {
    this.#cluster = cluster;
    const user = new User(cluster, 'informed', this.#done.signal);
    const createRequest = { key: fromLatin1(key), startRevision: cluster.checks.model.keys.revision + 1 };
    const request = rpc.WatchRequest.create({ requestUnion: { $case: 'createRequest', value: createRequest } });
    this.#watchers = cluster.voters.map((voter) => {
      const { name, clientUrl } = cluster.hostOf(voter);
      const client = cluster.connect(user.process, { endpoints: clientUrl, requireLeader: chance(user.random, 300) });
      const watcher = { name, revision: 0, failures: 0, cancel() {} };
      const watch = async (): Promise<void> => {
        const stream = await client.stream(rpc.WatchDefinition.methods.watch.path);
        watcher.cancel = () => stream.cancel();
        if (user.signal.aborted) return stream.cancel();
        stream.send(rpc.WatchRequest.encode(request).finish());
        for (let messages = await stream.receive(); messages !== undefined; messages = await stream.receive()) {
          for (const { canceled, events } of messages.map((message) => rpc.WatchResponse.decode(message))) {
            if (canceled) return stream.cancel();
            watcher.revision = events.at(-1)?.kv?.modRevision ?? watcher.revision;
          }
        }
      };
      void user.repeat(500, () => attempt(watch()).then(() => void watcher.failures++));
      return watcher;
    });
  }

  /** @param revision  of a change of the key that has just been acknowledged */
  async check(revision: number, hasMajority: () => boolean): Promise<void> {
    const failures = this.#watchers.map((watcher) => watcher.failures);
    await this.#cluster.world.await('informed watchers', BOUND_MS, () => {
      const silent = this.#watchers.find((each, i) => each.revision < revision && each.failures === failures[i]);
      if (silent === undefined || !hasMajority()) return undefined;
      return `the watcher at ${silent.name} gets neither revision ${revision} nor an error`;
    });
  }

  close(): void {
    this.#done.abort();
    for (const watcher of this.#watchers) watcher.cancel();
  }
}
