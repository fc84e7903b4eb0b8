import type { StreamCall } from '@kontiki/grpc';
import type { StreamDependencies } from '../resuming-stream.js';
import { metadataOf } from '../upstream.js';
import { ClientWatchers } from './client-watchers.js';
import { type SharingCounts, WatchHub } from './watch-hub.js';

/** Serves the Watch method: equal watchers of clients with the same headers are one watcher at the server. */
export class Watches {
  readonly shared: SharingCounts = { watchers: 0, events: 0 };
  readonly #dependencies: StreamDependencies;
  readonly #hubs = new Map<string, WatchHub>();
  readonly #clients = new Set<ClientWatchers>();

  constructor(dependencies: StreamDependencies) {
    this.#dependencies = dependencies;
  }

  async serve(call: StreamCall): Promise<void> {
    const { traceparent: _, tracestate: __, ...headers } = metadataOf(call);
    const key = JSON.stringify(headers);
    const hub = this.#hubs.getOrInsertComputed(key, () => new WatchHub(this.#dependencies, headers, this.shared));
    hub.clients++;
    const client = new ClientWatchers(call, hub, this.#dependencies);
    this.#clients.add(client);
    try {
      await client.serve();
    } finally {
      this.#clients.delete(client);
      if (--hub.clients === 0) this.#hubs.delete(key);
    }
  }

  /**
   * Sends a progress notification to the synced watchers that have asked for them, after a round trip to their servers.
   * A client that reconnects then continues from a recent revision, not from one that may be compacted.
   */
  notifyProgress(): void {
    for (const each of [...this.#hubs.values(), ...this.#clients]) each.notifyProgress();
  }
}
